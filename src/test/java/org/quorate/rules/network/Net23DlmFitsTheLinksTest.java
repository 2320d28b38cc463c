package org.quorate.rules.network;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.rules.ExpectedProblem.on;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.quorate.Designs;
import org.quorate.analysis.Facts;
import org.quorate.analysis.firewall.ListeningPorts;
import org.quorate.finding.Severity;
import org.quorate.model.ClusterNode;
import org.quorate.model.Components;
import org.quorate.rules.RuleVerdict;

class Net23DlmFitsTheLinksTest {

    private final Net23DlmFitsTheLinks rule = new Net23DlmFitsTheLinks();

    private static Designs dlm(int links) {
        return Designs.cluster().nodes(2).links(links).resource("dlm", "ocf:pacemaker:controld");
    }

    private static List<String> ports(Designs cluster) {
        Facts facts = cluster.facts();
        return new ListeningPorts(facts).of(facts.nodes().clusterNodes().getFirst().element()).keySet().stream()
                .filter(port -> port.startsWith("21064")).toList();
    }

    @Test
    void oneLinkUsesTcpAndShouldBeBonded() {
        RuleVerdict.of(rule, dlm(1)).findsNothing();
        RuleVerdict.of(new Net05TwoLinks(), dlm(1)).finds(on().ofCase("dlm").as(Severity.INFO));
        assertThat(ports(dlm(1))).containsExactly("21064/tcp");
    }

    @Test
    void twoLinksNeedSctp() {
        RuleVerdict.of(rule, dlm(2)).finds(on("dlm").ofCase("unknown").as(Severity.INFO));
        assertThat(ports(dlm(2))).containsExactly("21064/tcp", "21064/sctp");
        RuleVerdict.of(rule, dlm(2).param("dlm", "args", "--protocol=tcp")).finds(on("dlm").ofCase("tcp").at("args"));
    }

    @Test
    void theResourceOrRedundantRingsSelectSctp() {
        for (Designs each : List.of(dlm(2).param("dlm", "args", "-s 0 -r sctp"), dlm(2).transport("udpu").totem("rrp_mode", "passive"))) {
            RuleVerdict.of(rule, each).findsNothing();
            assertThat(ports(each)).containsExactly("21064/sctp");
        }
    }

    @Test
    void rhelSupportsOneLink() {
        Designs cluster = dlm(2);
        for (String name : List.of("node1", "node2")) {
            cluster = cluster.change(ClusterNode.class, name, node -> Components.with(node, "platform", Optional.of("RHEL 9.4")));
        }
        RuleVerdict.of(rule, cluster).finds(on("dlm").ofCase("unsupported"));
    }
}
