package org.quorate.rules.fencing.devices;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.rules.ExpectedProblem.on;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.Designs;
import org.quorate.analysis.fencing.availability.FencingMatrix;
import org.quorate.finding.Severity;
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
        assertThat(FencingMatrix.of(by("fence_pve").facts()).byDevice().flatMap(row -> row.ways().stream())).isNotEmpty()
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

    @ParameterizedTest
    @ValueSource(strings = {"fence_compute", "fence_evacuate", "fence_virsh"})
    void aRemoteNodeWithAnotherHostNameProbablyNeedsAMap(String agent) {
        Designs design =
                Designs.cluster().nodes(2).remote("rn-cpu1").param("rn-cpu1", "server", "cpu1.example.com").fence("f", agent, "rn-cpu1");
        RuleVerdict.of(rule, design).finds(on("f").ofCase("host-name").at("pcmk_host_map").as(Severity.INFO));
        assertThat(rule.check(design.param("f", "pcmk_host_map", "rn-cpu1:cpu1").facts())).isEmpty();
    }
}
