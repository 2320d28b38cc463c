package org.quorate.advice;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.quorate.cli.GoalCases;
import org.quorate.diff.Comparison;
import org.quorate.diff.Consequence;
import org.quorate.diff.instructions.Instructions;
import org.quorate.model.Design;
import org.quorate.rules.DesignCheck;

/// A plan is judged against the design that it started from.
class WholePlanTest {

    private static Design draft(String name) throws IOException {
        return GoalCases.parsed(Files.readString(Path.of("src/test/resources/cases/drafts", name + ".yaml")));
    }

    @Test
    void aDraftWithoutAnyFenceDeviceGetsItsFencing() throws IOException {
        Plan plan = Advise.goals(draft("vms-without-fencing"));

        assertThat(plan.advice()).isNotEmpty().hasSameSizeAs(plan.proposals());
        assertThat(plan.advice().getLast().after().goals().misses()).isEmpty();
        assertThat(plan.isUnsafe()).isFalse();
    }

    @Test
    void aMovedSwitchIsToldItsNewPowerSource() {
        String design = """
                quorate: 6
                topology:
                  racks: [{name: left}, {name: right}]
                  feeds: [{name: mains}, {name: ups}]
                  switches: [{name: core, place: %s, supplies: [{source: %s}]}]
                """;

        Instructions move = Instructions.complete(DesignCheck.of(Advise.CHECKER, GoalCases.parsed(design.formatted("left", "mains"))),
                DesignCheck.of(Advise.CHECKER, GoalCases.parsed(design.formatted("right", "ups"))));

        assertThat(move.changes()).containsExactly("Move core to right, powered by ups. Unless the cluster survives a failure of core, "
                + "run pcs cluster stop --all first, and pcs cluster start --all --wait afterwards.");
    }

    @Test
    void aFailureThatWasBlockedAnywayMakesNoStepUnsafe() throws IOException {
        Plan plan = Advise.goals(draft("missing-order-called-unsafe"));

        assertThat(plan.advice()).singleElement().matches(step -> !step.isUnsafe());
    }

    private static List<String> slowerRecoveries(Design design, Plan plan) {
        Comparison comparison = Comparison.of(design, plan.edit().orElseThrow().apply(design), Optional.empty(), Advise.CHECKER);
        return comparison.consequences().stream().map(Consequence::topic).filter(topic -> topic.startsWith("Recovery time")).toList();
    }

    @Test
    void aRecoveryThatOnlyThePlanMakesPossibleIsNotSlower() throws IOException {
        Design design = draft("../chosen-settings/rooms");
        Plan plan = Advise.goals(design);

        assertThat(slowerRecoveries(design, plan)).containsExactly("Recovery time of app (host, network)");
        assertThat(plan.remarks()).filteredOn(line -> line.startsWith("Slower afterwards"))
                .containsExactly("Slower afterwards: app needs 5 s more to recover from the failure of host:elm2.");
    }

    @Test
    void aSlowerRecoveryIsTheOneThatDiffReports() throws IOException {
        Design design = draft("../window-ship/two-buildings-one-array");
        Plan plan = Advise.goals(design);

        assertThat(slowerRecoveries(design, plan)).containsExactly("Recovery time of orthanc (host)");
        assertThat(plan.remarks()).noneMatch(line -> line.contains("more to recover from the failure of klinik"));
    }

    @Test
    void theStepThatSlowsARecoverySaysSo() throws IOException {
        Design design = draft("../advice/switch-before-feed");
        Plan plan = Advise.goals(design);

        assertThat(slowerRecoveries(design, plan)).containsExactly("Recovery time of orthanc (crash, host)");
        assertThat(plan.remarks()).containsOnlyOnce(
                "Slower afterwards: orthanc needs 14 s more to recover from the failure of crash:drbd-pacs.");
    }

    @Test
    void aNewWarningIsNamedOnce() throws IOException {
        Plan plan = Advise.goals(draft("farm-in-one-rack"));

        assertThat(plan.remarks()).filteredOn(line -> line.contains("FEN-51"))
                .containsExactly("New findings afterwards: FEN-51 (Fencing depends on a single power source).");
    }
}
