package org.quorate.rules.resources;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.Designs;
import org.quorate.model.Bundle;
import org.quorate.model.CibRule;
import org.quorate.model.Foreign;
import org.quorate.model.LocationConstraint;
import org.quorate.rules.Problem;
import org.quorate.rules.RuleVerdict;

class Res66StateStaysWithTheHostTest {

    private final Res66StateStaysWithTheHost rule = new Res66StateStaysWithTheHost();

    private static Designs bundled(String agent) {
        Bundle.StorageMapping data =
                new Bundle.StorageMapping(Optional.empty(), Optional.of("/data"), Optional.empty(), Optional.of("/data"),
                        Optional.empty());
        return Designs.cluster().nodes(3).resource("db", agent)
                .with(new Bundle(Designs.id("box"), "box", Optional.empty(), new Bundle.Container("podman", Map.of("image", "db")),
                        Optional.empty(), Optional.of(new Bundle.Storage(Optional.empty(), List.of(data))), Optional.of("db"), List.of(),
                        List.of(), Foreign.NONE));
    }

    @Test
    void theStateMovesWithTheContainer() {
        RuleVerdict.of(rule, bundled("ocf:heartbeat:redis")).about("db", "box").everyFixRemoves();
    }

    @Test
    void theAgentKeepsNoState() {
        RuleVerdict.of(rule, bundled("ocf:heartbeat:apache")).findsNothing();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ocf:ovn:ovndb-servers  | 0 | -v /data:/data                      | state
            ocf:heartbeat:galera   | 1 | --mount=type=bind,src=/data,dst=/db | state
            ocf:heartbeat:galera   | 1 | --volume=/etc/db:/etc/db:ro         |
            ocf:heartbeat:pgsqlms  | 1 | -v /data:/data                      | promotion
            ocf:shop:ledger        | 1 | -v /data:/data                      | promotion
            ocf:heartbeat:pgsql    | 0 | -v /data:/data                      |
            ocf:pacemaker:Stateful | 1 | -v /data:/data                      |
            """)
    void otherAgentsAndVolumes(String agent, String promoted, String options, String expected) {
        Bundle.Container container = new Bundle.Container("podman", Map.of("image", "db", "promoted-max", promoted, "options", options));
        Designs design = Designs.cluster().nodes(3).resource("db", agent).with(new Bundle(Designs.id("box"), "box", Optional.empty(),
                container, Optional.empty(), Optional.empty(), Optional.of("db"), List.of(), List.of(), Foreign.NONE));
        assertThat(rule.check(design.facts()).findFirst().flatMap(Problem::caseId)).isEqualTo(Optional.ofNullable(expected));
    }

    @Test
    void onlyTheNearestValueCountsAndMustBeHost() {
        String target = "container-attribute-target";
        RuleVerdict.of(rule, bundled("ocf:heartbeat:redis").resourceDefault(target, "host")).findsNothing();
        Designs onBundle = bundled("ocf:heartbeat:redis").meta("box", target, "host");
        RuleVerdict.of(rule, onBundle).findsNothing();
        RuleVerdict.of(rule, onBundle.meta("db", target, "container")).about("db", "box").everyFixRemoves();
    }

    @Test
    void aRuleOutsideTheBundleReadsTheAttribute() {
        CibRule disconnected = new CibRule(Optional.empty(), Optional.of("-INFINITY"), Optional.empty(), Optional.empty(), Optional.empty(),
                List.of(CibRule.NodeExpression.of("pingd", "lt", "1")));
        Designs design = bundled("ocf:pacemaker:ping").param("db", "host_list", "10.0.0.1").resource("web");
        RuleVerdict.of(rule, design).findsNothing();
        design.with(new LocationConstraint(Designs.id("connected"), "connected", new LocationConstraint.Named("web"), Optional.empty(),
                new LocationConstraint.ByRules(List.of(disconnected)), Optional.empty(), Foreign.NONE));
        RuleVerdict.of(rule, design).about("db", "box").offersNothing();
    }

    @ParameterizedTest
    @CsvSource({"rabbitmq-cluster, host, name", "rabbitmq-cluster, bridge,", "apache, host,"})
    void theReplicaHasTheNameOfItsHost(String agent, String network, String expected) {
        Bundle.Container container = new Bundle.Container("podman", Map.of("image", "db", "network", network));
        Designs design = Designs.cluster().nodes(3).resource("db", "ocf:heartbeat:" + agent).with(new Bundle(Designs.id("box"), "box",
                Optional.empty(), container, Optional.empty(), Optional.empty(), Optional.of("db"), List.of(), List.of(), Foreign.NONE));
        assertThat(rule.check(design.facts()).findFirst().flatMap(Problem::caseId)).isEqualTo(Optional.ofNullable(expected));
    }
}
