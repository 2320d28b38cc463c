package org.quorate.simulate.goal.search;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.model.FailureKind.HOST;

import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.Designs;
import org.quorate.analysis.Facts;
import org.quorate.model.Design;
import org.quorate.model.Nv;
import org.quorate.model.NvSet;
import org.quorate.model.RemoteNodeEntry;
import org.quorate.model.ServiceGoal;
import org.quorate.model.Settings;
import org.quorate.simulate.goal.GoalCell;
import org.quorate.simulate.goal.GoalMatrix;
import org.quorate.simulate.goal.GoalVerdict;

/// Checks the shortcuts and the limit of the search on designs that are too large to try everything.
class LargeSearchTest {

    private static final SearchLimits FEW_SIMULATIONS = new SearchLimits(0, 30_000);

    private static GoalMatrix matrix(Design design, SearchLimits limits) {
        return GoalSearch.of(Facts.of(design.topology()), limits).required(design, LocalDate.EPOCH);
    }

    /// Two services have a node each, and share a spare that holds only one of them.
    private static Designs sharedSpare(int idleNodes) {
        Designs designs = Designs.cluster().hosts(3).resourceDefault("resource-stickiness", "100")
                .property("placement-strategy", "utilization");
        List.of("w1", "w2", "spare").forEach(node -> designs.remote(node).entry(node, "slots", "1"));
        for (int number = 1; number <= idleNodes; number++) {
            designs.remote("idle" + number);
        }
        return designs.resource("orders").demand("orders", "slots", "1").location("orders", "w1", "10")
                .location("orders", "w2", "-INFINITY")
                .resource("billing").demand("billing", "slots", "1").meta("billing", "priority", "10").location("billing", "w2", "10")
                .location("billing", "w1", "-INFINITY").fenceEach();
    }

    @Test
    void nodesAndServicesOfDifferentSizesShareTheirSimulations() {
        GoalMatrix matrix = matrix(Fleets.surviving(Fleets.unlike(30, 60), HOST), FEW_SIMULATIONS);

        assertThat(matrix.count(GoalVerdict.MET)).isEqualTo(30);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 20, 60})
    void aMovedServiceCanTakeTheSpareOfAnother(int idleNodes) {
        GoalCell cell = matrix(Fleets.surviving(sharedSpare(idleNodes), HOST), FEW_SIMULATIONS).cell("orders", HOST).orElseThrow();

        assertThat(cell.verdict()).contains(GoalVerdict.NOT_MET);
        assertThat(cell.worst().orElseThrow().replay()).containsExactly("--do", "move:billing@spare", "--then", "w1-host");
    }

    @ParameterizedTest
    @CsvSource({"0, start state only", "120000, failovers only"})
    void aSearchThatEndsEarlySaysWhatHolds(long work, String detail) {
        Design drifting = Fleets.surviving(Fleets.unlike(10, 40).resourceDefault("resource-stickiness", "0").resource("loose"), HOST);

        GoalCell cell = matrix(drifting, new SearchLimits(0, work)).cell("app1", HOST).orElseThrow();

        assertThat(cell.verdict()).contains(GoalVerdict.UNKNOWN);
        assertThat(cell.detail()).isEqualTo(detail);
        assertThat(cell.value()).endsWith(" s");
        assertThat(cell.gap().orElseThrow().text()).startsWith("The goal holds in the start state").contains("--exhaustive");
    }

    @ParameterizedTest
    @ValueSource(strings = {"disabled", "standby", "maintenance"})
    void aNodeThatIsOutOfServiceIsNoSpare(String reason) {
        Designs designs =
                Designs.cluster().hosts(3).resourceDefault("resource-stickiness", "100").property("placement-strategy", "utilization");
        for (int number = 1; number <= 10; number++) {
            String node = "mill" + number;
            designs.remote(node).entry(node, "cpu", number == 10 ? "8" : "64");
            if (number > 2 && number < 10) {
                designs = reason.equals("disabled") ? designs.meta(node, "target-role", "Stopped")
                        : designs.change(RemoteNodeEntry.class, node,
                                entry -> entry.withAttributes(List.of(NvSet.of(Nv.of(reason, "true")))));
            }
        }
        designs.resource("large").demand("large", "cpu", "63").location("large", "mill1", "10").resource("small")
                .demand("small", "cpu", "3")
                .meta("small", "priority", "10").location("small", "mill10", "10").fenceEach();

        GoalCell cell = matrix(Fleets.surviving(designs, HOST), FEW_SIMULATIONS).cell("large", HOST).orElseThrow();

        assertThat(cell.verdict()).contains(GoalVerdict.NOT_MET);
        assertThat(cell.worst().orElseThrow().preparation()).singleElement().asString().startsWith("move:small@");
    }

    @Test
    void aNodeThatOnlySmallServicesFitOnLeavesTheOthersMet() {
        Designs designs = Fleets.unlike(12, 40).remote("unfenced").entry("unfenced", "cpu", "3");

        GoalMatrix matrix = matrix(Fleets.surviving(designs, HOST), new SearchLimits(0, 80_000));

        assertThat(List.of(matrix.count(GoalVerdict.NOT_MET), matrix.count(GoalVerdict.MET))).containsExactly(3, 9);
    }

    @Test
    void theStartStateIsSimulatedWhateverTheLimit() {
        Design pinned = Fleets.surviving(Fleets.unlike(10, 40).confine("app10", "worker10"), HOST);

        assertThat(matrix(pinned, new SearchLimits(0, 0)).cell("app10", HOST).orElseThrow().verdict()).contains(GoalVerdict.NOT_MET);
    }

    @Test
    void eachOfManyAlikeServicesGetsItsOwnCounterexample() {
        Designs designs = Fleets.unlike(8, 40).remote("unfenced").entry("unfenced", "cpu", "20");

        GoalMatrix matrix = matrix(Fleets.surviving(designs, HOST), new SearchLimits(0, 80_000));

        assertThat(matrix.cells()).hasSize(8).allSatisfy(cell -> assertThat(cell.worst().orElseThrow().replay()).containsExactly("--do",
                "move:%s@unfenced".formatted(cell.service().name()), "--then", "unfenced-host"));
    }

    @Test
    void aNodeThatOnlyOneOtherCanFenceIsLikeNoOther() {
        Designs designs = Designs.cluster().hosts(7).fenceEach().resourceDefault("resource-stickiness", "100").resource("app").survive(2);
        for (int number = 1; number <= 7; number++) {
            designs.confine("fence-node" + number, "node" + ((number + 2) % 7 + 1));
        }

        assertThat(matrix(designs.design(), new SearchLimits(0, 400_000)).verdict()).contains(GoalVerdict.NOT_MET);
    }

    @Test
    void anAcceptedRiskNeedsNoSearchWithoutShortcuts() {
        Design design = Fleets.surviving(Fleets.unlike(12, 40).remote("unfenced").entry("unfenced", "cpu", "20"), HOST);
        SearchLimits limits = new SearchLimits(0, 80_000);
        List<Settings.Waiver> waivers =
                matrix(design, limits).misses().stream().map(miss -> miss.acceptance("Test node", "", Optional.empty())).toList();

        assertThat(matrix(design.withSettings(Settings.DEFAULT.withWaivers(waivers)), limits).count(GoalVerdict.ACCEPTED)).isEqualTo(12);
    }

    @Test
    void aServiceThatACompetitorCanDisplaceMustAlsoStopInTime() {
        Designs designs = Fleets.unlike(12, 40);
        for (int number = 1; number <= 12; number++) {
            designs.operation("app" + number, "stop", "0s", "start-delay", "400s", "timeout", "500s");
        }
        Design design = designs.design().withGoals(List.of(new ServiceGoal(List.of(), List.of(HOST), Optional.of(300))));

        assertThat(matrix(design, FEW_SIMULATIONS).count(GoalVerdict.MET)).isZero();
    }
}
