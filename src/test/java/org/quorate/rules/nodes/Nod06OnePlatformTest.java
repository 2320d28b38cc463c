package org.quorate.rules.nodes;

import static org.quorate.rules.ExpectedProblem.on;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.Designs;
import org.quorate.model.ClusterNode;
import org.quorate.model.Components;
import org.quorate.model.Foreign;
import org.quorate.model.RemoteNodeEntry;
import org.quorate.rules.RuleVerdict;

class Nod06OnePlatformTest {

    private final Nod06OnePlatform rule = new Nod06OnePlatform();

    @Test
    void twoArchitectures() {
        RuleVerdict.of(rule, platforms("x86_64", "x86_64", "ppc64le")).finds(on("node1", "node2", "node3").stating("2")).about("node1",
                "node2", "node3");
    }

    @Test
    void oneArchitecture() {
        RuleVerdict.of(rule, platforms("x86_64", "x86_64 ", "x86_64")).findsNothing();
    }

    @Test
    void whatIsNotSaidIsNoDifference() {
        RuleVerdict.of(rule, platforms("x86_64").node("node2")).findsNothing();
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
            Debian 12,        Debian 13,        protocol
            RHEL 9.4,         RHEL 9.6,         protocol
            Pacemaker 1.1.23, Debian 13,        unsupported
            Pacemaker 1.1.14, Pacemaker 1.1.16, unsupported
            """)
    void aRemoteNodeIsTooNew(String cluster, String remote, String kind) {
        RuleVerdict.of(rule, withRemote(platforms(cluster, cluster), remote)).finds(on("entry").at("platform").ofCase(kind));
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
            Debian 13,     Debian 12
            Debian 11,     Debian 12
            RHEL 9.6,      RHEL 10
            Pacemaker 2.1, Debian 13
            Debian 12,     Pacemaker 2.1
            x86_64,        Debian 13
            Debian 12,     ppc64le
            """)
    void anOlderEqualOrUnknownProtocolIsNoFinding(String cluster, String remote) {
        RuleVerdict.of(rule, withRemote(platforms(cluster, cluster), remote)).findsNothing();
    }

    @Test
    void withoutPlatformsTheVersionOfTheClusterCounts() {
        RuleVerdict.of(rule, withRemote(Designs.cluster().nodes(2).property("dc-version", "2.1.5"), "Debian 13"))
                .finds(on("entry").at("platform").ofCase("protocol").stating("2.1.8"));
    }

    private static Designs withRemote(Designs designs, String platform) {
        return designs.remote("far")
                .with(new RemoteNodeEntry(Designs.id("entry"), "far", List.of(), List.of(), Foreign.NONE, Optional.of(platform)));
    }

    private static Designs platforms(String... platforms) {
        Designs designs = Designs.cluster().nodes(platforms.length);
        for (int i = 0; i < platforms.length; i++) {
            String platform = platforms[i];
            designs.change(ClusterNode.class, "node" + (i + 1), node -> Components.with(node, "platform", Optional.of(platform)));
        }
        return designs;
    }
}
