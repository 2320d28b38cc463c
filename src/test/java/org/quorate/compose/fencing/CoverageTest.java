package org.quorate.compose.fencing;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.quorate.Designs;
import org.quorate.analysis.Facts;
import org.quorate.analysis.hardware.Part;
import org.quorate.compose.fencing.Coverage.Failure;
import org.quorate.designfile.DesignFile;
import org.quorate.model.Design;
import org.quorate.model.Host;
import org.quorate.model.PhysicalElement;
import org.quorate.model.Rack;
import org.quorate.simulate.whatif.FencingPrediction;
import org.quorate.simulate.whatif.WhatIf;
import org.quorate.simulate.whatif.event.Event;

class CoverageTest {

    private static List<String> row(FencingSetup setup, int node) {
        FencingResult result = setup.result();
        Coverage coverage = Coverage.of(result, Facts.of(result.design().topology()));
        return Stream.of(Failure.values()).map(failure -> coverage.cell(setup.nodes().get(node), failure).orElseThrow())
                .map(cell -> cell.status() + cell.level().map(level -> " " + level).orElse("")).toList();
    }

    @Test
    void eachFailureReachesTheFirstLevelThatStillWorks() {
        FencingSetup setup = Setups.of(Setups.fenced());
        assertThat(row(setup, 1)).containsExactly("FENCED 1", "FENCED 2", "NOT_FENCED", "NOT_FENCED");
        assertThat(row(setup.adding(FencingMethod.WATCHDOG), 1)).containsExactly("FENCED 1", "FENCED 2", "FENCED 3", "FENCED 3");
    }

    @Test
    void anIncompleteLevelCountsAsSkippedOnlyWhereItCouldWork() {
        FencingSetup setup = Setups.paste(Setups.of(Setups.fenced()).adding(FencingMethod.WATCHDOG), 1, 3, "");
        assertThat(row(setup, 1)).containsExactly("FENCED 1", "LEVEL_SKIPPED 3", "FENCED 3", "FENCED 3");
    }

    @Test
    void aRackThatHoldsTheMajorityIsNotFenced() {
        assertThat(row(Setups.of(Setups.fenced()).adding(FencingMethod.WATCHDOG), 0)).endsWith("NOT_FENCED");
    }

    @Test
    void aRemoteNodeWithoutDevicesIsNotFenced() {
        assertThat(row(Setups.of(Designs.cluster().nodes(3).remote("r1").design()), 3)).containsOnly("NOT_FENCED");
    }

    @Test
    void missingHardwareIsUnknown() {
        assertThat(row(Setups.of(Designs.cluster().nodes(3).fenceEach().design()), 0)).containsExactly("FENCED 1", "NOT_FENCED", "UNKNOWN",
                "UNKNOWN");
    }

    @Test
    void theQuickPredictionAgreesWithTheWholeSimulation() throws Exception {
        Facts facts =
                Facts.of(DesignFile.read(Path.of("src/test/resources/fixed-designs/three-node-remotes-guests.yaml")).design().topology());
        WhatIf whatIf = WhatIf.of(facts);
        assertThat(facts.topology().all(PhysicalElement.class).filter(element -> element instanceof Host || element instanceof Rack))
                .isNotEmpty().allSatisfy(element -> {
                    List<Event> events = List.of(new Event.Fail(Part.of(element.id())));
                    assertThat(whatIf.fencingAfter(events).targets()).extracting(FencingPrediction.Target::fencing)
                            .isEqualTo(whatIf.next(whatIf.running(), events).fenced());
                });
    }

    @Test
    void anIncompleteLaterLevelLeavesTheFirstUnchanged() {
        FencingSetup ipmi = Setups.paste(Setups.of(Setups.rooms(3).design()), 0, 1, "10.0.9.1\n10.0.9.2\n10.0.9.3");
        assertThat(row(Setups.of(ipmi.result().design()).adding(FencingMethod.PDU), 1)).startsWith("FENCED 1", "NOT_FENCED");
    }

    @Test
    void levelsHaveTheNumbersOfTheDialogWhileANewOneIsIncomplete() {
        Design watched = Setups.of(Designs.cluster().nodes(3).fenceEach().design()).adding(FencingMethod.WATCHDOG).result().design();
        assertThat(row(Setups.of(watched).adding(FencingMethod.PDU), 0)).startsWith("FENCED 1", "LEVEL_SKIPPED 3");
    }
}
