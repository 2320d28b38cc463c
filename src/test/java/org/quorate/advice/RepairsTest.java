package org.quorate.advice;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.advice.cure.DraftCase;
import org.quorate.simulate.goal.GoalCell;
import org.quorate.simulate.safety.CheckedDesign;

/// A plan corrects a mistake, and does not work around it.
class RepairsTest {

    private static List<String> purchases(Plan plan) {
        return plan.advice().stream().flatMap(step -> step.price().purchases().stream()).toList();
    }

    @ParameterizedTest
    @CsvSource({"missing-outlet, Map r2 to outlet 5 of strip, false", "missing-vlan, Add network bmc to core, true",
            "expected-votes, Remove expected_votes, false"})
    void oneFixIsTheWholePlan(String draft, String fix, boolean isAssumed) throws IOException {
        Plan plan = Advise.goals(DraftCase.read(draft));
        CheckedDesign result = plan.advice().getLast().after();

        assertThat(plan.advice()).flatExtracting(Advice::changes).containsExactly(fix);
        assertThat(purchases(plan)).isEmpty();
        assertThat(plan.edit().orElseThrow().assumed()).hasSize(isAssumed ? 1 : 0);
        assertThat(ErrorAim.errorsIn(result)).isEmpty();
        assertThat(result.goals().required()).allMatch(GoalCell::isPromised);
    }

    @Test
    void aNewEntryOfAHostMapIsNamed() throws IOException {
        assertThat(Advise.first(DraftCase.read("missing-outlet")).text()).contains("Set r2:5 in pcmk_host_map of pdu.");
    }

    @Test
    void theBmcsGetTheirDevicesBeforeAServerIsBought() throws IOException {
        Plan plan = Advise.goals(DraftCase.read("unfenced-and-full"));

        assertThat(plan.steps()).extracting(PlanStep::rules).containsExactly("FEN-04", "GOAL-01");
        assertThat(purchases(plan)).containsExactly("1 server");
    }

    @Test
    void aShortTimeoutIsRaisedWithoutSbd() throws IOException {
        Plan plan = Advise.goals(DraftCase.read("expected-votes", "corosync: {quorum: {expected_votes: 5}}",
                "properties: {stonith-timeout: 1}"));

        assertThat(plan.advice()).flatExtracting(Advice::changes).containsExactly("Set stonith-timeout=64s");
    }

    @Test
    void aSkippedRepairIsNotWorkedAround() throws IOException {
        Advisor advisor = Advise.advisor(DraftCase.read("missing-vlan"));

        assertThat(advisor.forGoalsExcept(List.of(advisor.forGoals().advice().getFirst().weakness())).proposals()).isEmpty();
    }

    @Test
    void anErrorWithoutAFixIsNamedAndNotWorkedAround() throws IOException {
        Plan plan = Advise.goals(DraftCase.read("unfenced-and-full", "lanplus: 1,", "lanplus: 1, power_timeout: soon,",
                "utilization: {cpu: 8}}\n  prop",
                "utilization: {cpu: 16}}\n  prop"));

        assertThat(purchases(plan)).isEmpty();
        assertThat(plan.proposals()).anyMatch(proposal -> proposal.text().contains("First correct the error FEN-58"));
    }
}
