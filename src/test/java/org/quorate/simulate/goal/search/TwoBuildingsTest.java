package org.quorate.simulate.goal.search;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.model.FailureKind.RACK;
import static org.quorate.model.FailureKind.SITE;

import java.time.LocalDate;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.quorate.Designs;
import org.quorate.advice.Advice;
import org.quorate.advice.Advise;
import org.quorate.analysis.Facts;
import org.quorate.analysis.unknown.Gap;
import org.quorate.drawing.goals.GoalOverview;
import org.quorate.model.Design;
import org.quorate.model.FailureKind;
import org.quorate.rules.Checker;
import org.quorate.rules.DesignCheck;
import org.quorate.rules.catalogue.RuleCatalogue;
import org.quorate.simulate.goal.Assumption;
import org.quorate.simulate.goal.ClusterRows;
import org.quorate.simulate.goal.GoalCell;
import org.quorate.simulate.goal.GoalMatrix;
import org.quorate.simulate.goal.GoalVerdict;
import org.quorate.simulate.goal.MissingFact;
import org.quorate.simulate.goal.cause.CauseChain;
import org.quorate.simulate.whatif.WhatIf;
import org.quorate.simulate.whatif.event.UnclearEventException;

/// A guest in two sites with one rack each, mirrored arrays and a quorum device.
class TwoBuildingsTest {

    private static final Checker CHECKER = new Checker(RuleCatalogue.standard());
    private static final String GOAL = "survive: \\[rack, site]";

    private static Design read(String... replacements) {
        return WeakDesigns.read("two-buildings", replacements);
    }

    private static Design withThirdSite(String... replacements) {
        return read(Stream.concat(Stream.of("place: site1", "place: qnetd-site"), Stream.of(replacements)).toArray(String[]::new));
    }

    private static GoalMatrix matrix(Design design) {
        Facts facts = Facts.of(design.topology());
        return DesignCheck.of(CHECKER, design, facts).verdicts().including(List.of(RACK, SITE));
    }

    private static GoalCell cell(Design design, FailureKind kind) {
        return matrix(design).cell("lis-db", kind).orElseThrow();
    }

    private static GoalCell simulatedRack(Design design) {
        return GoalSearch.of(Facts.of(design.topology())).required(design, LocalDate.EPOCH).cell("lis-db", RACK).orElseThrow();
    }

    @Test
    void aQnetdHostWithoutPortsMayNeedTheSwitchesAndPowerOfItsSite() {
        GoalCell cell = cell(read(), RACK);

        assertThat(cell.isConditional()).isTrue();
        assertThat(cell.conditions()).extracting(Assumption::condition)
                .contains("umpire keeps its power when rack-1 fails", "umpire stays connected when rack-1 fails");
        assertThat(cell(withThirdSite(), RACK).verdict()).contains(GoalVerdict.MET);
    }

    @Test
    void aPredictionThatNeedsTheVoteOfAnUncabledQnetdHostSaysSo() throws UnclearEventException {
        String assumption = "whether umpire is reachable";
        Design cabled = read("      place: site1\n", "", "host: umpire", "host: 10.0.0.99", "  hosts:\n",
                "$0    - {name: third, place: rack-2, ports: [{network: ring0, through: sw-4, address: 10.0.0.99}]}\n");

        assertThat(assumed(read(), "rack-1")).contains(assumption);
        assertThat(assumed(withThirdSite(" +- .name: \\w+-qnetd-site.*\n", ""), "rack-1")).contains(assumption);
        assertThat(assumed(withThirdSite(), "rack-1")).as("the goal is met without a condition").doesNotContain(assumption);
        assertThat(assumed(withThirdSite(), "host:kelp1")).doesNotContain(assumption);
        assertThat(assumed(read(), "site1")).doesNotContain(assumption);
        assertThat(assumed(cabled, "rack-1")).doesNotContain(assumption);
    }

    private static List<String> assumed(Design design, String failure) throws UnclearEventException {
        WhatIf whatIf = WhatIf.of(Facts.of(design.topology()));
        return whatIf.gaps(whatIf.play(whatIf.words().instants(List.of(List.of(failure))))).stream().map(Gap::option).toList();
    }

    @Test
    void aRouteThroughASiteNeedsOneOfItsSwitches() {
        assertThat(simulatedRack(withThirdSite(" +- \\{name: Suedbau-qnetd-site.*\n", "")).conditions()).extracting(Assumption::condition)
                .containsExactly("the route through Nordbau stays connected when rack-1 fails");
    }

    @Test
    void anArrayWithoutPortsMayNeedTheSwitchesOfAnyRack() {
        Design design = withThirdSite("      ports: \\[\\{network: storage, through: sw-4.*\n", "");

        assertThat(simulatedRack(design).conditions()).extracting(Assumption::name).contains("vault-s");
    }

    @Test
    void theClusterRowsShowTheWorstCaseWithoutAGoal() {
        Design design = read().withGoals(List.of());
        GoalMatrix matrix = matrix(design);
        ClusterRows rows = new ClusterRows(Facts.of(design.topology()));

        assertThat(rows.quorum(matrix.columns().getFirst(), matrix)).isEqualTo(new ClusterRows.Entry("Kept", "as assumed"));
        assertThat(rows.fencing(matrix.columns().getLast())).isEqualTo(new ClusterRows.Entry("Not fenced", "no quorum"));
    }

    @Test
    void aFailureThatTakesAllNodesIsNoFaultOfFencing() {
        Design design = Designs.cluster().site("hall").rack("r1", "hall").feed("mains").hosts(3).fenceEach().resource("web")
                .place("host1", "r1").place("host2", "r1").place("host3", "r1")
                .supplies("host1", "mains", "mains").supplies("host2", "mains", "mains").supplies("host3", "mains", "mains").design();
        Facts facts = Facts.of(design.topology());
        GoalMatrix matrix = GoalSearch.of(facts).matrix(design, LocalDate.EPOCH, List.of(FailureKind.POWER, RACK, SITE));

        assertThat(matrix.columns()).map(new ClusterRows(facts)::fencing).allMatch(entry -> entry.value().equals("No node left"))
                .map(ClusterRows.Entry::detail).containsExactly("all need mains", "all in r1", "all in hall");
    }

    @Test
    void anOverloadIsShownWithAnyGoalAndNamesTheMissingMemory() {
        for (String goal : List.of("survive: [crash]", "survive: [rack]", "survive: [rack], within: 10")) {
            Design design = withThirdSite(GOAL, goal, "(rack-2\n +cores: 16\n +memory:) 65536", "$1 24576");
            GoalCell cell = cell(design, RACK);

            assertThat(cell.value()).as(goal).isEqualTo("Does not fit");
            assertThat(CauseChain.of(GoalSearch.of(Facts.of(design.topology())).whatIf(), cell.worst().orElseThrow()).summary())
                    .contains("kelp3 needs 8 GiB more memory for vm-labsys");
        }
    }

    @Test
    void theGuestMustFitOnTheNodeThatPacemakerChooses() {
        Design design = withThirdSite("(?s)(name: kelp3\n.*?memory:) 65536", "$1 24576");
        GoalCell cell = cell(design, SITE);

        assertThat(cell.verdict()).contains(GoalVerdict.NOT_MET);
        assertThat(CauseChain.of(GoalSearch.of(Facts.of(design.topology())).whatIf(), cell.worst().orElseThrow()).summary())
                .contains("no placement strategy", "kelp3 needs 8 GiB more memory");
    }

    @Test
    void anOutageHasOneNameWithAndWithoutAGoal() {
        Design design = withoutWatchdogs();

        assertThat(cell(design.withGoals(List.of()), SITE).worst()).isEqualTo(cell(design, SITE).worst());
    }

    private static Design withoutWatchdogs() {
        return read("  sbd: .*\n", "", "  properties: .*\n", "", "(?s)    - primitive: watchdog.*?(  constraints:)", "$1",
                "(?s)  fencingLevels:.*", "");
    }

    @Test
    void theFixMovesTheQnetdHostAndNamesTheWitness() {
        Design design = read();
        Advice advice = Advise.first(design);

        assertThat(advice.questions()).extracting(Assumption::fact).contains(MissingFact.WITNESS);
        assertThat(advice.price().purchases()).doesNotContain("1 qnetd host");
    }

    @Test
    void aMetGoalStatesItsPremises() {
        Design sized = withThirdSite();
        Design unsized = withThirdSite(" +memory: 65536\n", "", "memory: 32768, ", "");

        assertThat(causes(sized)).contains("is synchronous and fails over automatically").doesNotContain("memory");
        assertThat(causes(unsized)).contains("Assuming that the VMs fit");
        assertThat(causes(withThirdSite(GOAL, "survive: [host]"))).isEmpty();
    }

    private static String causes(Design design) {
        return GoalOverview.of(matrix(design), Facts.of(design.topology())).causes();
    }
}
