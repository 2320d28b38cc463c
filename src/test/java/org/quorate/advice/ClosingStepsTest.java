package org.quorate.advice;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.quorate.advice.cure.DraftCase;
import org.quorate.analysis.capacity.Capacity;
import org.quorate.finding.Finding;
import org.quorate.model.Design;
import org.quorate.model.Host;
import org.quorate.model.SharedStorage;
import org.quorate.simulate.safety.CheckedDesign;

/// One plan also removes the errors that no goal covers.
class ClosingStepsTest {

    private static CheckedDesign finished(Plan plan) {
        String text = plan.proposals().stream().map(Proposal::text).toList().toString();
        CheckedDesign result = plan.advice().getLast().after();
        assertThat(plan.isUnsafe()).as(text).isFalse();
        assertThat(ErrorAim.errorsIn(result)).as(text).isEmpty();
        assertThat(result.goals().required()).as(text).allMatch(cell -> cell.isPromised());
        return result;
    }

    @Test
    void aNewNodeSharesTheWeakFencingOfItsPeersUntilOneStepCuresAll() throws IOException {
        Design draft = DraftCase.read("one-remote-node");
        Plan plan = Advise.goals(draft);
        CheckedDesign result = finished(plan);

        assertThat(plan.steps()).extracting(PlanStep::rules).containsExactly("FEN-04", "GOAL-01", "QUO-22", "FEN-26", "FEN-28");
        assertThat(result.design().topology().all(Host.class)).hasSize(4);
        assertThat(result.design().topology().all(SharedStorage.class)).isEmpty();
        assertThat(plan.edit().orElseThrow().apply(draft).topology().cluster().property("no-quorum-policy")).contains("stop");
    }

    @Test
    void aSkippedStepIsNotOfferedAgain() throws IOException {
        Design draft = DraftCase.read("one-remote-node");
        Advisor advisor = Advise.advisor(draft);
        List<Finding> quorum = Advise.CHECKER.check(draft).findings().stream().filter(each -> each.rule().equals("QUO-22")).toList();

        assertThat(advisor.forGoalsExcept(List.of(Weakness.of(quorum))).steps()).extracting(PlanStep::rules)
                .containsExactly("FEN-04", "GOAL-01", "FEN-26", "FEN-28");
    }

    /// With fencing, the failure of the switch stops the services. Without it, they could have two writers.
    @Test
    void enablingFencingHasNoPriceAndMemoryComesWithAPlacementStrategy() throws IOException {
        Design draft = DraftCase.read("full-hosts-without-fencing");
        Plan plan = Advise.goals(draft);

        assertThat(Capacity.of(finished(plan).facts()).isByUtilization()).isTrue();
        assertThat(plan.edit().orElseThrow().apply(draft).info().outside()).noneMatch(task -> task.startsWith("Risk:"));
        assertThat(plan.advice()).noneMatch(Advice::isUnsafe);
    }
}
