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
import org.quorate.analysis.LongWork;
import org.quorate.app.task.Tasks;
import org.quorate.designfile.FailureText;
import org.quorate.drawing.goals.GoalOverview;
import org.quorate.model.Design;
import org.quorate.model.FailureKind;
import org.quorate.rules.CheckResult;
import org.quorate.rules.Checker;
import org.quorate.rules.GoalSummary;
import org.quorate.simulate.goal.GoalCell;
import org.quorate.simulate.goal.GoalMatrix;

/// Computes the goal matrix of a window in the background. It starts after the other findings, with the required kinds of failure.
/// The remaining kinds follow only while the Goals view is shown. Belongs to the JavaFX thread.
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
    private List<FailureKind> shownKinds = FailureKind.SINGLE;
    /// The findings before those about goals were added.
    private Optional<CheckResult> ofRules = Optional.empty();
    private PendingFindings pending = PendingFindings.NONE;
    private volatile Search search = Search.LIMITED;

    /// An exhaustive search applies to one version of the design.
    private enum Search {
        LIMITED, FINISHING, FINISHED
    }

    private record Checked(GoalMatrix matrix, CheckResult findings) {
    }

    /// The matrix for the view.
    public record Result(GoalOverview overview, boolean hasAllKinds) {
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

    /// Returns whether the verdict of the present design is still to come.
    public boolean isPending() {
        return isExpected() && required.isEmpty() && failure.isEmpty();
    }

    public boolean isBusy() {
        return running != null;
    }

    /// Returns the verdicts of the present design, once they are known.
    public Optional<GoalMatrix> required() {
        return required;
    }

    /// Returns the verdict for the header of a script.
    public List<String> header() {
        return required.map(matrix -> GoalSummary.lines(matrix, check.value().orElseThrow()))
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

    /// Returns the computation of all kinds for the present design, for any thread.
    public Supplier<GoalOverview> allKinds() {
        Meaning meaning = session.meaning();
        List<FailureKind> kinds = shownKinds;
        return () -> GoalOverview.of(checker(meaning.design()).goalsIncluding(meaning.design(), meaning.facts(), kinds), meaning.facts());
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
        return search == Search.FINISHING && isBusy();
    }

    /// Searches without a limit. The present result stays until that ends.
    public void finishSearch() {
        Meaning meaning = session.meaning();
        CheckResult others = ofRules.or(() -> check.value().map(PendingFindings::removedFrom)).orElseThrow();
        List<FailureKind> kinds = shownKinds;
        search = Search.FINISHING;
        start(() -> {
            Checker checker = checkers.apply(meaning.design()).exhaustive();
            GoalOverview all = GoalOverview.of(checker.goalsIncluding(meaning.design(), meaning.facts(), kinds), meaning.facts());
            return Map.entry(checkRequired(checker, meaning, others), all);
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
        PendingFindings shown = isPending() ? pending : PendingFindings.NONE;
        check.value().ifPresent(present -> amend(shown.in(present, session.design().topology())));
        if (running == null && failure.isEmpty() && isActive() && !check.isStale() && check.value().isPresent()) {
            Meaning meaning = session.meaning();
            if (isPending()) {
                searchRequired(meaning, PendingFindings.removedFrom(check.value().orElseThrow()));
            } else if (isShown && result.isEmpty() && required.filter(matrix -> !matrix.cells().isEmpty()).isPresent()) {
                GoalMatrix matrix = required.orElseThrow();
                start(() -> GoalOverview.of(matrix, meaning.facts()), some -> result = Optional.of(new Result(some, false)));
            } else if (isShown && result.filter(Result::hasAllKinds).isEmpty()) {
                start(allKinds(), all -> result = Optional.of(new Result(all, true)));
            }
        }
        listeners.forEach(Runnable::run);
    }

    private void searchRequired(Meaning meaning, CheckResult others) {
        ofRules = Optional.of(others);
        start(() -> checkRequired(checkers.apply(meaning.design()), meaning, others), this::publish);
    }

    private Checked checkRequired(Checker checker, Meaning meaning, CheckResult others) {
        GoalMatrix matrix = checker.goals(meaning.design(), meaning.facts(), others);
        return new Checked(matrix, visible.apply(checker.withGoals(others, meaning.design(), meaning.facts(), matrix)));
    }

    private void publish(Checked checked) {
        required = Optional.of(checked.matrix());
        pending = PendingFindings.of(checked.findings());
        amend(checked.findings());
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

        private static final int STEPS = 20;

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
