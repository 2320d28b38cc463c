package org.quorate.rules.fencing.devices;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.rules.ExpectedProblem.on;

import org.junit.jupiter.api.Test;
import org.quorate.Designs;
import org.quorate.rules.MissingData;
import org.quorate.rules.RuleVerdict;

class Fen57TargetsByTheirIdTest {

    private final Fen57TargetsByTheirId rule = new Fen57TargetsByTheirId();

    @Test
    void theNamesInACloudAreNotKnown() {
        RuleVerdict.of(rule, by("fence_azure_arm")).lacks(MissingData.OTHER, "f", "pcmk_host_map");
    }

    @Test
    void namesDoNotDo() {
        RuleVerdict.of(rule, by("fence_pve"))
                .finds(on("f").stating("node1", "node2", "fence_pve"));
        assertThat(by("fence_pve").facts().fencingMatrix().byDevice().flatMap(row -> row.ways().stream())).isNotEmpty()
                .noneMatch(way -> way.verdict().isPossible());
    }

    @Test
    void oneIsLeftOutOfTheMap() {
        RuleVerdict.of(rule, by("fence_aws").param("f", "pcmk_host_map", "node1:i-01"))
                .finds(on("f").stating("node2", "fence_aws", "i-").omitting("node1"));
    }

    @Test
    void idsDo() {
        RuleVerdict.of(rule, by("fence_pve").param("f", "pcmk_host_map", "node1:101;node2:102")).findsNothing();
        RuleVerdict.of(rule, by("fence_mpath").param("f", "key", "1a")).findsNothing();
        RuleVerdict.of(rule, by("fence_vmware_rest")).findsNothing();
    }

    private static Designs by(String agent) {
        return Designs.cluster().nodes(2).fence("f", agent, "node1", "node2");
    }
}
