package org.quorate.simulate.goal.search;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.quorate.Designs;
import org.quorate.model.Design;
import org.quorate.model.FailureKind;
import org.quorate.model.ServiceGoal;
import org.quorate.simulate.goal.GoalVerdict;
import org.quorate.simulate.goal.search.StepGoals.Line;
import org.quorate.simulate.whatif.Outcome;
import org.quorate.simulate.whatif.Play;
import org.quorate.simulate.whatif.WhatIf;
import org.quorate.simulate.whatif.impact.ServiceImpact;

/// Tests the lines on goals that `simulate` and the what-if view show for a step.
public class StepGoalsTest {

    /// @param events of one instant
    public static List<Line> lines(Design design, String... events) {
        WhatIf whatIf = Play.engine(design);
        Outcome outcome = Play.on(design).then(events);
        return new StepGoals(whatIf, design, LocalDate.EPOCH).of(ServiceImpact.of(whatIf, outcome), List.of(), outcome);
    }

    private static List<GoalVerdict> verdicts(Designs designs, String... events) {
        return lines(designs.design(), events).stream().map(Line::verdict).toList();
    }

    private static Designs web() {
        return Designs.cluster().hosts(3).fenceEach().resource("web").location("web", "node1", "100");
    }

    @Test
    void theFailoverGoalIsComparedWithTheDowntime() {
        assertThat(lines(web().failOver(20).design(), "host1"))
                .containsExactly(new Line(GoalVerdict.NOT_MET, "Failover within 20 s is not met: failover takes about 23 s."));
        assertThat(lines(web().failOver(30).design(), "host1")).singleElement().matches(Line::isMet).extracting(Line::text).asString()
                .contains("not in the worst case");
        assertThat(verdicts(web().confine("web", "node1").failOver(600), "host1")).as("limits only recoveries").isEmpty();
        assertThat(verdicts(web().failOver(1), "host2")).as("no service was there").isEmpty();
        assertThat(verdicts(web().failOver(1), "standby:node1")).as("any event").containsExactly(GoalVerdict.NOT_MET);
    }

    @Test
    void otherIntentionsAreReportedWhenTheyAreMissed() {
        assertThat(verdicts(web().confine("web", "node1").survive(1), "host1")).containsExactly(GoalVerdict.NOT_MET);
        assertThat(verdicts(web().survive(1), "host1")).isEmpty();
        assertThat(verdicts(web().survive(2), "host1", "node2")).containsExactly(GoalVerdict.NOT_MET);
        assertThat(verdicts(web().survive(1), "host1", "host2")).isEmpty();
        Designs guest = Designs.cluster().hosts(3).fenceEach().guest("vm", "guest1").location("vm", "node1", "100").liveMigration();
        assertThat(verdicts(guest.meta("vm", "allow-migrate", "false"), "standby:node1")).containsExactly(GoalVerdict.NOT_MET);
        Designs site = web().site("hall").place("host1", "hall").place("host2", "hall");
        assertThat(verdicts(site, "hall")).isEmpty();
        assertThat(verdicts(site.siteFailOver(), "hall")).containsExactly(GoalVerdict.NOT_MET);
    }

    @Test
    void aFailureGetsAVerdictOnceTheEarlierOneHasEnded() {
        Design design = web().design().withGoals(List.of(new ServiceGoal(List.of(), List.of(FailureKind.HOST), Optional.of(20))));
        StepGoals goals = new StepGoals(Play.engine(design), design, LocalDate.EPOCH);
        Play play = Play.on(design);
        List<Outcome> past = List.of(play.then("host1"), play.then("return:host1"));

        assertThat(goals.results(past, play.then("host1"))).map(StepGoals.Result::verdict).containsExactly(GoalVerdict.NOT_MET);
        assertThat(goals.results(past.subList(0, 1), play.then("host2"))).as("a second failure").isEmpty();
    }

    @Test
    void aGoalForHostsAppliesToTheFailureOfTheirNodes() {
        Design design = web().design().withGoals(List.of(new ServiceGoal(List.of(), List.of(FailureKind.HOST), Optional.of(20))));
        assertThat(lines(design, "node1")).isEqualTo(lines(design, "host1")).map(Line::verdict).containsExactly(GoalVerdict.NOT_MET);
    }
}
