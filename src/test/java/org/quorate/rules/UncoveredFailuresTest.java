package org.quorate.rules;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.analysis.paths.CabledDesigns.design;
import static org.quorate.rules.Checked.allGoalsAre;
import static org.quorate.rules.Checked.findings;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.quorate.Designs;
import org.quorate.finding.Finding;
import org.quorate.finding.Severity;
import org.quorate.finding.Trait;
import org.quorate.model.Design;
import org.quorate.rules.catalogue.RuleCatalogue;
import org.quorate.simulate.goal.GoalCell;
import org.quorate.simulate.goal.GoalVerdict;

class UncoveredFailuresTest {

    private static final String RACKS = "rack-not-required";

    private static void assertUncovered(Design design, String rule) {
        assertThat(findings(design, rule)).isNotEmpty().allMatch(each -> each.severity() == Severity.WARNING && each.has(Trait.NO_GOAL));
    }

    private static void assertError(Design design, String rule) {
        assertThat(findings(design, rule)).isNotEmpty().allMatch(each -> each.severity() == Severity.ERROR && !each.has(Trait.NO_GOAL));
    }

    private static Design withGoal(Design design, String kinds) {
        return design.withGoals(design(RACKS, "[crash, host, network, power]", kinds).goals());
    }

    @Test
    void aFailureThatNoGoalCoversIsAWarning() {
        assertUncovered(design(RACKS), "DOM-02");
        assertUncovered(design("virtual-nic"), "DOM-01");
    }

    @Test
    void aGoalOfThatKindKeepsTheError() {
        assertError(withGoal(design(RACKS), "[rack]"), "DOM-02");
        assertError(withGoal(design("virtual-nic"), "[storage]"), "DOM-01");
    }

    @Test
    void aDesignWithoutGoalsKeepsTheError() {
        assertError(design(RACKS).withGoals(List.of()), "DOM-02");
    }

    @Test
    void aStatedSeverityStays() {
        Design strict = design(RACKS, "topology:", "settings: {severities: {DOM-02: error}}\ntopology:");
        assertThat(findings(strict, "DOM-02")).extracting(Finding::severity).containsOnly(Severity.ERROR);
    }

    @Test
    void failedFencingAfterAHostFailureStaysAnError() {
        assertError(withGoal(design("fence-through-dead-esxi"), "[crash]"), "DOM-02");
    }

    @Test
    void aBmcWithoutPowerConcernsThePowerGoal() {
        Design oneFeed = design("base", "{source: feed-a}, {source: feed-b}", "{source: feed-a}", "controller, watchdog",
                "controller", "  properties: {stonith-watchdog-timeout: 10s}\n", "");
        assertUncovered(withGoal(oneFeed, "[host]"), "FEN-25");
        assertError(withGoal(oneFeed, "[power]"), "FEN-25");
    }

    @Test
    void anIntentionCoversASiteWithItsOnlyRack() {
        Designs sites = Designs.cluster().site("east").site("west").rack("A", "east").rack("B", "west").hosts(3).place("host1", "A")
                .place("host2", "A").place("host3", "B").resource("app");
        assertUncovered(withGoal(sites.design(), "[host]"), "DOM-01");
        assertError(withGoal(sites.siteFailOver().design(), "[host]"), "DOM-01");
    }

    @Test
    void itMakesNoOtherVerdictUnknown() {
        Design design = design(RACKS);
        Finding doubt = new Finding("FEN-66", Severity.ERROR, "", List.of(), List.of(), List.of());

        assertThat(allGoalsAre(GoalVerdict.MET, design)).isTrue();
        assertThat(cellsWith(doubt, design)).anyMatch(cell -> cell.is(GoalVerdict.UNKNOWN));
        assertThat(cellsWith(doubt.with(Trait.NO_GOAL), design)).noneMatch(cell -> cell.is(GoalVerdict.UNKNOWN));
    }

    private static List<GoalCell> cellsWith(Finding doubt, Design design) {
        DesignCheck check = DesignCheck.of(new Checker(RuleCatalogue.standard()), design);
        List<GoalDoubts.Known> known = GoalDoubts.Known.in(new CheckResult(List.of(doubt), List.of(), List.of()));
        return new GoalDoubts(check.facts(), RuleCatalogue.standard(), known, List.of())
                .apply(check.goals(), check.verdicts().search(), _ -> check.goals()).cells();
    }
}
