package org.quorate.compose.fencing;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.quorate.Designs;
import org.quorate.analysis.Facts;
import org.quorate.analysis.fencing.availability.FencingMatrix;
import org.quorate.analysis.fencing.availability.Verdict;
import org.quorate.compose.fencing.Coverage.Failure;
import org.quorate.compose.fencing.PlannedLevel.Setting;
import org.quorate.model.Design;
import org.quorate.model.FencingLevel;
import org.quorate.model.Primitive;
import org.quorate.rules.Checker;
import org.quorate.rules.catalogue.RuleCatalogue;

class KdumpLevelTest {

    private final FencingSetup fenced = Setups.of(Setups.fenced());

    @Test
    void becomesTheFirstLevelWithATimeoutThatOutlastsItsWait() {
        Design design = fenced.adding(FencingMethod.KDUMP).result().design();

        assertThat(Setups.levels(design, "node1")).containsExactly("1 fence-kdump", "2 fence-node1", "3 fence-pdu-a1,fence-pdu-a2");
        assertThat(Facts.of(design.topology()).fencing().levels("node1")).as("the only names that pcs 0.11 can create")
                .extracting(FencingLevel::name).containsExactly("fl-node1-1", "fl-node1-2", "fl-node1-3");
        Primitive device = Setups.device(design, "fence-kdump");
        assertThat(device.parameter("pcmk_host_list")).contains("node1,node2,node3");
        assertThat(device.parameter("timeout")).contains("60");
        assertThat(device.parameter("pcmk_off_timeout")).contains("75s");
    }

    @Test
    void isReadBackChangedAndRemoved() {
        FencingSetup read = Setups.of(fenced.adding(FencingMethod.KDUMP).result().design());

        assertThat(read.result().changesDesign()).isFalse();
        assertThat(Setups.device(read.with(0, Setting.TIMEOUT, "120").result().design(), "fence-kdump").parameter("pcmk_off_timeout"))
                .contains("135s");
        assertThat(Setups.levels(read.removing(0).result().design(), "node1")).isEqualTo(Setups.levels(fenced.design(), "node1"));
    }

    @Test
    void anotherLevelThatChangesToKdumpMovesToTheFront() {
        assertThat(fenced.withMethod(1, FencingMethod.KDUMP).levels()).extracting(PlannedLevel::method)
                .containsExactly(FencingMethod.KDUMP, FencingMethod.IPMI);
    }

    @Test
    void addsItsWaitToTheFencingOfAHungNode() {
        assertThat(millisForHungNode(fenced.adding(FencingMethod.KDUMP)) - millisForHungNode(fenced)).isBetween(60_000L, 62_000L);
    }

    @Test
    void isNotTheOnlyLevelOfANode() {
        FencingSetup oneBmc = Setups.paste(Setups.of(Setups.rooms(3).design()), 0, 1, "10.0.9.1");
        Design design = oneBmc.adding(FencingMethod.KDUMP).result().design();

        assertThat(Setups.levels(design, "node1")).containsExactly("1 fence-kdump", "2 fence-node1");
        assertThat(Setups.levels(design, "node2")).isEmpty();
        assertThat(Setups.device(design, "fence-kdump").parameter("pcmk_host_list")).contains("node1");
    }

    @Test
    void doesNotHideWhatIsUnknownAboutTheNextLevel() {
        Design design = Setups.of(Designs.cluster().nodes(3).fenceEach().design()).adding(FencingMethod.KDUMP).result().design();

        assertThat(FencingMatrix.of(Facts.of(design.topology())).rows()).allMatch(row -> row.verdict().kind() == Verdict.Kind.UNKNOWN);
    }

    @Test
    void isNoFallbackThatSharesANetworkWithTheNextLevel() {
        FencingSetup ipmi = Setups.paste(Setups.of(Setups.rooms(3).design()), 0, 1, "10.0.9.1\n10.0.9.2\n10.0.9.3");
        Design design = ipmi.adding(FencingMethod.KDUMP).result().design();

        assertThat(new Checker(RuleCatalogue.standard()).check(design, Facts.of(design.topology())).findings())
                .noneMatch(finding -> finding.rule().equals("DOM-10"));
    }

    private static long millisForHungNode(FencingSetup setup) {
        FencingResult result = setup.result();
        Coverage coverage = Coverage.of(result, Facts.of(result.design().topology()));
        return coverage.cell(setup.nodes().getFirst(), Failure.HANG).flatMap(Coverage.Cell::millis).orElseThrow();
    }
}
