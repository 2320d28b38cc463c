package org.quorate.app.document;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import javafx.beans.property.ReadOnlyDoubleProperty;
import javafx.beans.property.ReadOnlyDoubleWrapper;
import org.jspecify.annotations.Nullable;
import org.quorate.analysis.work.LongWork;
import org.quorate.app.task.Tasks;
import org.quorate.designfile.FailureText;
import org.quorate.drawing.goals.GoalOverview;
import org.quorate.model.Design;
import org.quorate.model.FailureKind;
import org.quorate.rules.Assessment;
import org.quorate.rules.CheckResult;
import org.quorate.rules.Checker;
import org.quorate.rules.DesignCheck;
import org.quorate.rules.GoalScope;
import org.quorate.rules.GoalSummary;
import org.quorate.simulate.goal.GoalCell;
import org.quorate.simulate.goal.GoalMatrix;

/// Computes the goal matrix of a window in the background. It starts after the other findings, with the verdicts for the required kinds of
/// failure, and then explains them. The remaining kinds follow only while the Goals view is shown, after its first advice.
/// Belongs to the JavaFX thread.
public final class GoalTask {

    private final DesignSession session;
    private final Tasks tasks;
    private final Derived<Meaning, CheckResult> check;
    private final Function<Design, Checker> checkers;
    private final BooleanSupplier isHidden;
    private final UnaryOperator<CheckResult> visible;
    private final List<Runnable> listeners = new CopyOnWriteArrayList<>();
    private final ReadOnlyDoubleWrapper progress = new ReadOnlyDoubleWrapper();
    /// any other run is cancelled
    private volatile @Nullable Run running;
    private Optional<GoalMatrix> required = Optional.empty();
    private Optional<Result> result = Optional.empty();
    private Optional<String> failure = Optional.empty();
    private boolean isShown;
    private boolean isAmending;
    private boolean awaitsAdvice;
    /// Whether the remaining kinds are due, but wait for advice.
    private boolean isPostponed;
    private List<FailureKind> shownKinds = FailureKind.SINGLE;
    /// The findings before those about goals were added.
    private Optional<CheckResult> ofRules = Optional.empty();
    private PendingFindings pending = PendingFindings.NONE;
    private volatile Search search = Search.LIMITED;

    /// An exhaustive search applies to one version of the design.
    private enum Search {
        LIMITED, FINISHING, FINISHED
    }

    /// The matrix for the view.
    public record Result(GoalOverview overview, boolean hasAllKinds) {

        public boolean isExplained() {
            return overview.matrix().isExplained();
        }
    }

    /// @param isHidden whether a lesson hides all findings
    /// @param visible  removes the parts of findings that a lesson hides
    public GoalTask(DesignSession session, Tasks tasks, Derived<Meaning, CheckResult> check, Function<Design, Checker> checkers,
            BooleanSupplier isHidden, UnaryOperator<CheckResult> visible) {
        this.session = session;
        this.tasks = tasks;
        this.check = check;
        this.checkers = checkers;
        this.isHidden = isHidden;
        this.visible = visible;
        check.listen(this::restart);
    }

    public void listen(Runnable listener) {
        listeners.add(listener);
    }

    /// Returns whether the design requires anything, and the window may show the verdict.
    public boolean isExpected() {
        Design design = session.design();
        return isActive() && (design.hasGoals() || !design.scenarios().isEmpty());
    }

    /// Returns whether the verdicts of the present design, or their explanations, are still to come.
    public boolean isPending() {
        return isExpected() && explained().isEmpty() && failure.isEmpty();
    }

    public boolean isBusy() {
        return running != null || isPostponed;
    }

    /// Returns the verdicts of the present design, once they are known. Their conditions may not be identified yet.
    public Optional<GoalMatrix> required() {
        return required;
    }

    /// Returns the same once it is the result of [DesignCheck#goals()].
    public Optional<GoalMatrix> explained() {
        return required.filter(GoalMatrix::isExplained);
    }

    /// Returns the verdict for the header of a script.
    public List<String> header() {
        return explained().map(matrix -> GoalSummary.lines(matrix, check.value().orElseThrow()))
                .orElse(isExpected() ? List.of("The goals have not been checked.") : List.of());
    }

    /// Returns the reason why the search has no result.
    public Optional<String> failure() {
        return failure;
    }

    public Optional<Result> result() {
        return result;
    }

    public ReadOnlyDoubleProperty progressProperty() {
        return progress.getReadOnlyProperty();
    }

    public void setShown(boolean shown) {
        isShown = shown;
        if (!shown && !isPending() && !isFinishing()) {
            running = null;
        }
        advance();
    }

    /// While the view waits for its first advice, no search for the remaining kinds starts. A listener may call this.
    public void setAwaitsAdvice(boolean awaits) {
        awaitsAdvice = awaits;
        if (!awaits && isPostponed) {
            tasks.foreground().execute(this::advance);
        }
    }

    /// Returns the computation of all kinds for the present design, for any thread.
    public Supplier<GoalOverview> allKinds() {
        Meaning meaning = session.meaning();
        List<FailureKind> kinds = shownKinds;
        return () -> overview(checkOf(checker(meaning.design()), meaning), kinds);
    }

    public boolean includesRestarts() {
        return shownKinds.containsAll(FailureKind.RESTARTS);
    }

    /// Adds or removes the columns for returns and cold starts that no goal requires.
    public void setIncludesRestarts(boolean includes) {
        shownKinds = includes ? FailureKind.OF_GOALS : FailureKind.SINGLE;
        result = result.map(present -> new Result(present.overview(), false));
        if (search == Search.FINISHING) {
            search = Search.LIMITED;
        }
        if (!isPending()) {
            running = null;
        }
        advance();
    }

    /// Returns the checker that gives the verdicts which the window shows. Any thread may call it.
    public Checker checker(Design design) {
        Checker checker = checkers.apply(design);
        return search == Search.FINISHED ? checker.exhaustive() : checker;
    }

    /// Returns whether a limit has ended the search for a cell of the present result.
    public boolean canFinish() {
        return result.filter(each -> each.overview().matrix().cells().stream().anyMatch(GoalCell::isCutShort)).isPresent();
    }

    public boolean isFinishing() {
        return search == Search.FINISHING && running != null;
    }

    /// Searches without a limit. The present result stays until that ends.
    public void finishSearch() {
        Meaning meaning = session.meaning();
        CheckResult others = findingsOfRules();
        List<FailureKind> kinds = shownKinds;
        search = Search.FINISHING;
        start(() -> {
            DesignCheck exhaustive = checkOf(checkers.apply(meaning.design()).exhaustive(), meaning).reporting(others);
            GoalOverview all = overview(exhaustive, kinds);
            return Map.entry(visiblePart(exhaustive.assess(GoalScope.REQUIRED)), all);
        }, finished -> {
            search = Search.FINISHED;
            result = Optional.of(new Result(finished.getValue(), true));
            if (isExpected()) {
                publish(finished.getKey());
            }
        });
        listeners.forEach(Runnable::run);
    }

    public void stopFinishing() {
        search = Search.LIMITED;
        running = null;
        advance();
    }

    private boolean isActive() {
        return !isHidden.getAsBoolean();
    }

    private void restart() {
        if (!isAmending) {
            running = null;
            search = Search.LIMITED;
            ofRules = Optional.empty();
            required = Optional.empty();
            result = Optional.empty();
            if (session.isUntouched()) {
                pending = PendingFindings.NONE;
            }
            failure = check.failure().filter(_ -> !check.isStale()).map(Throwable::toString);
            advance();
        }
    }

    private void advance() {
        boolean lacksVerdicts = isPending() && required.isEmpty();
        PendingFindings shown = lacksVerdicts ? pending : PendingFindings.NONE;
        isPostponed = false;
        check.value().ifPresent(present -> amend(shown.in(present, session.design().topology())));
        if (running == null && failure.isEmpty() && isActive() && !check.isStale() && check.value().isPresent()) {
            Meaning meaning = session.meaning();
            CheckResult others = findingsOfRules();
            if (lacksVerdicts) {
                ofRules = Optional.of(others);
                assess(meaning, others, GoalScope.VERDICTS);
            } else if (isShown && required.filter(this::lacksOverview).isPresent()) {
                GoalMatrix matrix = required.orElseThrow();
                start(() -> GoalOverview.of(matrix, meaning.facts()), this::showRequired);
            } else if (isPending()) {
                assess(meaning, others, GoalScope.REQUIRED);
            } else if (isShown && result.filter(Result::hasAllKinds).isEmpty()) {
                searchRemainingKinds();
            }
        }
        listeners.forEach(Runnable::run);
    }

    private CheckResult findingsOfRules() {
        return ofRules.or(() -> check.value().map(PendingFindings::removedFrom)).orElseThrow();
    }

    private boolean lacksOverview(GoalMatrix matrix) {
        return !matrix.cells().isEmpty() && result.filter(present -> present.isExplained() || !matrix.isExplained()).isEmpty();
    }

    /// The view hears of the result before the next step is chosen, because it may ask for advice.
    private void showRequired(GoalOverview overview) {
        result = Optional.of(new Result(overview, false));
        listeners.forEach(Runnable::run);
    }

    private void searchRemainingKinds() {
        isPostponed = awaitsAdvice;
        if (!isPostponed) {
            start(allKinds(), all -> result = Optional.of(new Result(all, true)));
        }
    }

    private static DesignCheck checkOf(Checker checker, Meaning meaning) {
        return DesignCheck.of(checker, meaning.design(), meaning.facts());
    }

    private static GoalOverview overview(DesignCheck check, List<FailureKind> kinds) {
        return GoalOverview.of(check.verdicts().including(kinds), check.facts());
    }

    private void assess(Meaning meaning, CheckResult others, GoalScope scope) {
        start(() -> visiblePart(checkOf(checkers.apply(meaning.design()), meaning).reporting(others).assess(scope)), this::publish);
    }

    private Assessment visiblePart(Assessment whole) {
        return new Assessment(whole.check(), whole.goals(), visible.apply(whole.result()));
    }

    private void publish(Assessment checked) {
        required = Optional.of(checked.goals());
        pending = PendingFindings.of(checked.result());
        amend(checked.result());
    }

    private void amend(CheckResult findings) {
        isAmending = true;
        try {
            check.amend(findings);
        } finally {
            isAmending = false;
        }
    }

    private <T> void start(Supplier<T> work, Consumer<T> onDone) {
        Run run = new Run();
        running = run;
        progress.set(0);
        tasks.background().execute(() -> {
            try {
                T value = LongWork.monitored(run, work::get);
                run.finish(() -> onDone.accept(value));
            } catch (RuntimeException | VirtualMachineError failed) {
                run.finish(() -> failure = Optional.of(FailureText.of(failed)));
            }
        });
    }

    private final class Run implements LongWork.Monitor {

        /// Each step paints the bar again, which competes with the search.
        private static final int STEPS = 10;

        private final AtomicInteger reported = new AtomicInteger();

        @Override
        public boolean isCancelled() {
            return !equals(running);
        }

        @Override
        public void progress(String phase, int done, int total) {
            int step = STEPS * done / Math.max(1, total);
            if (reported.getAndSet(step) != step) {
                unlessCancelled(() -> progress.set((double) step / STEPS));
            }
        }

        void finish(Runnable last) {
            unlessCancelled(() -> {
                running = null;
                last.run();
                advance();
            });
        }

        private void unlessCancelled(Runnable action) {
            tasks.foreground().execute(() -> {
                if (!isCancelled()) {
                    action.run();
                }
            });
        }
    }
}
