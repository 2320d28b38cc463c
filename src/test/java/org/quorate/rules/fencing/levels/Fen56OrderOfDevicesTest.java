package org.quorate.rules.fencing.levels;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.rules.ExpectedProblem.on;

import org.junit.jupiter.api.Test;
import org.quorate.Designs;
import org.quorate.compose.fencing.Setups;
import org.quorate.rules.Problem;
import org.quorate.rules.RuleVerdict;

class Fen56OrderOfDevicesTest {

    private final Fen56OrderOfDevices rule = new Fen56OrderOfDevices();

    private static Designs both() {
        return Designs.cluster().nodes(2).fence("azure", "fence_azure_arm", "node1", "node2").fence("sbd", "external/sbd", "node1",
                "node2");
    }

    @Test
    void twoKinds() {
        RuleVerdict.of(rule, both()).finds(on("azure", "sbd", "node1", "node2"))
                .about("azure", "sbd", "node1", "node2").everyFixRemoves();
    }

    @Test
    void levelsSayIt() {
        RuleVerdict.of(rule, both().level("node1", 1, "azure").level("node2", 1, "azure")).findsNothing();
    }

    @Test
    void oneKind() {
        RuleVerdict.of(rule, Designs.cluster().nodes(2).fenceEach()).findsNothing();
        RuleVerdict
                .of(rule,
                        Designs.cluster().nodes(2).fence("pdu1", "fence_apc", "node1", "node2").fence("pdu2", "fence_apc", "node1",
                                "node2"))
                .findsNothing();
    }

    /// `fence_compute` moves machines away from nodes, and says at run time which
    @Test
    void whatMayFenceOthers() {
        RuleVerdict.of(rule, Designs.cluster().nodes(2).fenceEach().fence("nova", "fence_compute")).findsNothing();
    }

    @Test
    void whatOnlyLearnsOfDumps() {
        RuleVerdict.of(rule, Designs.cluster().nodes(2).fence("kdump", "fence_kdump", "node1", "node2")).findsNothing();
        RuleVerdict.of(rule, Designs.cluster().nodes(2).fenceEach().fence("kdump", "fence_kdump", "node1").level("node1", 1, "kdump")
                .level("node1", 2, "fence-node1")).findsNothing();
    }

    @Test
    void kdumpWithoutLevelsBecomesTheFirstLevel() {
        Designs dumping = Designs.cluster().nodes(3).fenceEach().fence("kdump", "fence_kdump", "node1");
        Problem problem = rule.check(dumping.facts()).findFirst().orElseThrow();

        assertThat(problem.caseId()).contains("kdump");
        assertThat(Setups.levels(problem.fixes().getFirst().edit().apply(dumping.design()), "node1"))
                .containsExactly("1 kdump", "2 fence-node1");
    }
}
