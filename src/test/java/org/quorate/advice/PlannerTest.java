package org.quorate.advice;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.simulate.goal.search.WeakDesigns.read;
import static org.quorate.simulate.goal.search.WeakDesigns.requiring;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.quorate.advice.cure.DraftCase;
import org.quorate.model.Design;
import org.quorate.model.FailureKind;
import org.quorate.rules.DesignCheck;
import org.quorate.simulate.safety.CheckedDesign;
import org.quorate.simulate.whatif.event.UnclearEventException;

class PlannerTest {

    private static final Aim GOALS = new GoalAim();

    private static Proposal search(Weakness weakness, CheckedDesign start, CheckedDesign current) {
        return new AdviceSearch(GOALS, weakness, start, current, Advise.CHECKER.rules()).run();
    }

    @Test
    void aCauseWithoutAdviceIsTriedAgainAfterTheOtherSteps() {
        CheckedDesign start = DesignCheck.of(Advise.CHECKER, requiring(read("san-one-switch"), FailureKind.NETWORK, FailureKind.STORAGE));
        Weakness first = GOALS.weaknesses(start, Set.of()).getFirst();
        Planner.Search failsAtFirst = (weakness, current) -> current == start && weakness.overlaps(first)
                ? new NoAdvice(weakness, List.of()) : search(weakness, start, current);

        Plan plan = new Planner(GOALS, start, List.of(), failsAtFirst).plan(_ -> {});

        assertThat(plan.advice()).hasSameSizeAs(plan.proposals()).last().matches(step -> step.weakness().overlaps(first));
        assertThat(plan.advice().getLast().after().goals().misses()).isEmpty();
    }

    @Test
    void aPurchaseThatALaterStepMakesNeedlessIsDropped() throws IOException {
        CheckedDesign start = DesignCheck.of(Advise.CHECKER, DraftCase.read("farm-in-one-rack"));
        List<Advice> found = new ArrayList<>();
        Planner.Search recording = (weakness, current) -> {
            Advice advice = (Advice) search(weakness, start, current);
            found.add(advice);
            return advice;
        };

        Plan plan = new Planner(GOALS, start, List.of(), recording).plan(_ -> {});

        Advice firstFinish = found.stream().filter(step -> step.after().goals().misses().isEmpty()).findFirst().orElseThrow();
        assertThat(plan.advice().getLast().after().goals().misses()).isEmpty();
        assertThat(cost(start, plan.advice().getLast())).isLessThan(cost(start, firstFinish));
    }

    @Test
    void theOnlyStepIsReportedBeforeThePlanIsClosed() {
        List<Plan> parts = new ArrayList<>();

        Plan plan = Advise.advisor(requiring(read("san-one-switch"), FailureKind.STORAGE)).forGoals(parts::add);

        assertThat(parts).singleElement().extracting(Plan::proposals).isEqualTo(plan.proposals().subList(0, 1));
    }

    @Test
    void hardwareForAnUnrelatedFailureNeedsNoPlanForTheGoals() throws UnclearEventException {
        Design design = requiring(read("san-one-switch"), FailureKind.STORAGE);
        Advisor advisor = Advise.advisor(design);

        Plan plan = advisor.forScenario(Advise.instants(design, "sw-san"));

        assertThat(plan.advice()).anyMatch(step -> !step.price().purchases().isEmpty());
        assertThat(advisor.keptPlan()).isEmpty();
    }

    private static long cost(CheckedDesign start, Advice last) {
        return NeededHardware.weight(start.design().topology(), last.after().design().topology());
    }
}
