package org.quorate.rules.fencing.levels;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.rules.ExpectedFix.adding;
import static org.quorate.rules.ExpectedProblem.on;

import org.junit.jupiter.api.Test;
import org.quorate.Designs;
import org.quorate.FixedDesigns;
import org.quorate.analysis.Facts;
import org.quorate.model.Design;
import org.quorate.model.FencingLevel;
import org.quorate.model.Primitive;
import org.quorate.rules.Remedy;
import org.quorate.rules.ResourceRemedy;
import org.quorate.rules.RuleVerdict;

class Fen23DevicesOutsideLevelsTest {

    private final Fen23DevicesOutsideLevels rule = new Fen23DevicesOutsideLevels();

    @Test
    void aReserveThatIsNone() {
        RuleVerdict.of(rule, Designs.cluster().nodes(1).fenceEach().fence("pdu1", "fence_apc_snmp", "node1")
                .level("node1", 1, "fence-node1"))
                .finds(on("pdu1", "node1")).everyFixRemoves();
    }

    @Test
    void outletsThatNameNobodyStayOutOfTheLevel() {
        Design sample = FixedDesigns.named("stretched-two-site");
        Design design = Remedy.remove(sample.topology().named(FencingLevel.class, "fl-node4-2").orElseThrow())
                .then(ResourceRemedy.removeParameter(sample.topology().named(Primitive.class, "fence-pdu-n11").orElseThrow(), "pcmk_host_map"))
                .apply(sample);

        assertThat(rule.check(Facts.of(design.topology())).flatMap(problem -> problem.fixes().stream())).isNotEmpty()
                .allSatisfy(fix -> adding("node4", "index=2", "[fence-pdu-s21, fence-pdu-s22]").asChoice().verify(design, fix));
    }

    @Test
    void aDeviceThatFindsItsTargetsItself() {
        RuleVerdict.of(rule, Designs.cluster().nodes(1).fenceEach().resource("disk", "stonith:fence_sbd").level("node1", 1, "fence-node1"))
                .finds(on("disk"));
        RuleVerdict.of(rule, Designs.cluster().nodes(2).fenceEach().resource("disk", "stonith:fence_sbd").level("node1", 1, "fence-node1"))
                .findsNothing();
    }

    @Test
    void everyDeviceHasALevel() {
        RuleVerdict.of(rule, Designs.cluster().nodes(1).fenceEach().fence("pdu1", "fence_apc_snmp", "node1")
                .level("node1", 1, "fence-node1").level("node1", 2, "pdu1")).findsNothing();
    }

    @Test
    void withoutLevelsAllAreUsed() {
        RuleVerdict.of(rule, Designs.cluster().nodes(1).fenceEach().fence("pdu1", "fence_apc_snmp", "node1")).findsNothing();
    }
}
