package org.quorate.app.document;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import javafx.beans.property.SimpleBooleanProperty;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.quorate.app.TestWindow;
import org.quorate.app.WindowExtension;
import org.quorate.app.task.Tasks;
import org.quorate.compose.GoalEdits;
import org.quorate.finding.Finding;
import org.quorate.finding.Severity;
import org.quorate.finding.Trait;
import org.quorate.model.Design;
import org.quorate.model.FailureKind;
import org.quorate.model.ServiceGoal;
import org.quorate.model.edit.Edit;
import org.quorate.rules.CheckResult;
import org.quorate.rules.Checker;
import org.quorate.rules.DesignCheck;
import org.quorate.rules.catalogue.RuleCatalogue;
import org.quorate.simulate.goal.GoalMiss;
import org.quorate.simulate.goal.GoalVerdict;
import org.quorate.simulate.work.CountedWork;

@ExtendWith(WindowExtension.class)
class GoalTaskTest {

    private final Deque<Runnable> jobs = new ArrayDeque<>();
    private final ServiceGoal goal = new ServiceGoal(List.of(), List.of(FailureKind.NETWORK), Optional.empty());
    private final Design design = GoalEdits.intend(Optional.empty(), Optional.empty(), false, false).then(GoalEdits.add(goal))
            .apply(TestWindow.read(Path.of("src/test/resources/paths/san-one-switch.yaml")));
    private final DesignSession session = new DesignSession(design, InstantSource.system());
    private final Checker checker = new Checker(RuleCatalogue.standard());
    private final Derived<Meaning, CheckResult> check = new Derived<>(session, _ -> session.meaning(),
            meaning -> checker.check(meaning.design()), jobs::add, Runnable::run, Duration.ZERO, new SimpleBooleanProperty(true));
    private boolean isHidden;
    private boolean isAdvising;
    private final GoalTask task =
            new GoalTask(session, new Tasks(jobs::add, Runnable::run), check, _ -> checker, () -> isHidden, result -> result);

    @Test
    void findingsComeFirstThenRequiredKindsThenAllKindsIfShown() {
        jobs.pop().run();
        assertThat(check.isStale()).isFalse();
        assertThat(task.isPending()).isTrue();
        jobs.pop().run();
        assertThat(check.value().orElseThrow().findings()).extracting(Finding::rule).contains(GoalMiss.RULE);
        assertThat(jobs).isEmpty();
        task.setShown(true);
        jobs.pop().run();
        assertThat(task.result().orElseThrow().overview().matrix().columns()).hasSize(1);
        jobs.pop().run();
        assertThat(task.result().orElseThrow().overview().matrix().columns()).hasSize(7);
        assertThat(jobs).isEmpty();
    }

    @Test
    void verdictsAreShownBeforeTheirConditions() {
        runAll();
        TestWindow.load(session, TestWindow.read(Path.of("src/test/resources/conditions/two-rooms.yaml")));
        task.setShown(true);
        jobs.pop().run();
        jobs.pop().run();
        assertThat(task.required().orElseThrow().isConditional()).isTrue();
        assertThat(task.explained()).isEmpty();
        assertThat(task.isPending()).isTrue();
        assertThat(task.header()).containsExactly("The goals have not been checked.");
        jobs.pop().run();
        GoalTask.Result early = task.result().orElseThrow();
        assertThat(early.isExplained()).isFalse();
        jobs.pop().run();
        assertThat(task.explained()).contains(DesignCheck.of(checker, session.design(), session.facts()).goals());
        assertThat(task.header()).anyMatch(line -> line.contains("qnetd is in neither east nor west"));
        assertThat(task.result()).containsSame(early);
        jobs.pop().run();
        assertThat(task.result().orElseThrow().overview().matrix()).isSameAs(task.explained().orElseThrow());
    }

    @Test
    void furtherKindsWaitForTheFirstAdvice() {
        runAll();
        task.setShown(true);
        task.listen(() -> task.setAwaitsAdvice(isAdvising));
        isAdvising = true;
        assertThat(CountedWork.of(this::runAll).predictions()).isZero();
        assertThat(task.result().orElseThrow().hasAllKinds()).isFalse();
        assertThat(task.isBusy()).isTrue();
        isAdvising = false;
        task.setAwaitsAdvice(false);
        runAll();
        assertThat(task.result().orElseThrow().hasAllKinds()).isTrue();
        assertThat(task.isBusy()).isFalse();
    }

    @Test
    void anEditCancelsTheSearch() {
        jobs.pop().run();
        session.commit(GoalEdits.replace(goal, goal.withKinds(List.of(FailureKind.HOST))));
        jobs.pop().run();
        assertThat(task.isPending()).isTrue();
        jobs.pop().run();
        jobs.pop().run();
        assertThat(task.required().orElseThrow().verdict()).contains(GoalVerdict.MET);
    }

    @Test
    void missedGoalsArePendingUntilTheNextSearchEnds() {
        runAll();
        session.commit(GoalEdits.replace(goal, goal.withKinds(List.of(FailureKind.HOST))));
        jobs.pop().run();
        assertThat(missedGoals()).isNotEmpty().allMatch(finding -> finding.has(Trait.PENDING) && finding.severity() == Severity.INFO);
        runAll();
        assertThat(missedGoals()).isEmpty();
        session.undo();
        runAll();
        assertThat(missedGoals()).isNotEmpty().allMatch(finding -> !finding.has(Trait.PENDING));
    }

    @Test
    void nothingIsPendingWithoutGoalsOrInAnotherDesign() {
        runAll();
        session.commit(Edit.of("Remove the goals", each -> each.withGoals(List.of())));
        jobs.pop().run();
        assertThat(missedGoals()).isEmpty();
        TestWindow.load(session, design);
        jobs.pop().run();
        assertThat(task.isPending()).isTrue();
        assertThat(missedGoals()).isEmpty();
    }

    private void runAll() {
        while (!jobs.isEmpty()) {
            jobs.pop().run();
        }
    }

    private List<Finding> missedGoals() {
        return check.value().orElseThrow().findings().stream().filter(finding -> finding.rule().equals(GoalMiss.RULE)).toList();
    }

    @Test
    void aLessonThatHidesFindingsGetsNoVerdict() {
        isHidden = true;
        jobs.pop().run();
        assertThat(jobs).isEmpty();
        assertThat(task.isExpected()).isFalse();
    }
}
