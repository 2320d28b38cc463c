package org.quorate.app.mode.compare;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.quorate.app.task.RunningTask;
import org.quorate.app.task.Tasks;
import org.quorate.app.task.Work;
import org.quorate.diff.VariantSummary;

/// Computes a comparison in the background, in stages: the differences, their impact, and the causes of that. The summary is computed
/// only on request. Belongs to the JavaFX thread.
final class ComparisonTask {

    private final Tasks tasks;
    private final Listener listener;
    private final List<RunningTask> running = new ArrayList<>();
    /// Empty until the impact of the latest comparison is known.
    private Optional<Compared> analysed = Optional.empty();
    private boolean wantsSummary;
    private boolean hasStartedSummary;

    /// @param progress  gets the comparison again when it has its impact, and when it has its causes
    /// @param cancelled runs when the user cancels anything but the search for causes
    record Listener(Consumer<Compared> progress, Consumer<VariantSummary> summary, Runnable cancelled, Consumer<Exception> failed) {
    }

    ComparisonTask(Tasks tasks, Listener listener) {
        this.tasks = tasks;
        this.listener = listener;
    }

    boolean isBusy() {
        return !running.isEmpty();
    }

    /// Replaces the present comparison.
    ///
    /// @param onFound gets the differences. It may start another comparison
    void start(Work<Compared> differences, Consumer<Compared> onFound) {
        cancel();
        run("Comparing", differences, found -> {
            run("Analysing the impact", _ -> found.withImpact(), this::explain, listener.cancelled());
            onFound.accept(found);
        }, listener.cancelled());
    }

    void cancel() {
        running.forEach(RunningTask::cancel);
        running.clear();
        analysed = Optional.empty();
        hasStartedSummary = false;
    }

    /// Sets whether the summary is on the screen.
    void setWantsSummary(boolean wants) {
        wantsSummary = wants;
        summariseIfWanted();
    }

    private void explain(Compared result) {
        analysed = Optional.of(result);
        summariseIfWanted();
        run("Finding causes", progress -> result.with(result.comparison().reasons(progress::isCancelled)), listener.progress(), () -> {});
        listener.progress().accept(result);
    }

    private void summariseIfWanted() {
        if (wantsSummary && !hasStartedSummary && analysed.isPresent()) {
            hasStartedSummary = true;
            Compared result = analysed.get();
            run("Summarising", _ -> result.comparison().summary(), summary -> summary.ifPresent(listener.summary()), listener.cancelled());
        }
    }

    private <T> void run(String title, Work<T> work, Consumer<T> onDone, Runnable onCancel) {
        RunningTask task = tasks.run(title, work, result -> {
            end(title);
            onDone.accept(result);
        }, listener.failed());
        running.add(task.onUserCancel(() -> {
            end(title);
            onCancel.run();
        }));
    }

    private void end(String title) {
        running.removeIf(task -> task.title().equals(title));
    }
}
