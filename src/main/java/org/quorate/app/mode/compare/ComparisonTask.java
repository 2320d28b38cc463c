package org.quorate.app.mode.compare;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import org.quorate.app.task.RunningTask;
import org.quorate.app.task.Tasks;
import org.quorate.app.task.Work;
import org.quorate.diff.Comparison;

/// Computes a comparison in the background, in stages: the differences, their impact, and the causes of that. Further parts are
/// computed only while they are shown. Belongs to the JavaFX thread.
final class ComparisonTask {

    private final Tasks tasks;
    private final Listener listener;
    private final List<RunningTask> running = new ArrayList<>();
    private final List<Part<?>> parts = new ArrayList<>();
    /// Empty until the impact of the latest comparison is known.
    private Optional<Compared> analysed = Optional.empty();

    /// @param progress  gets the comparison again when it has its impact, and when it has its causes
    /// @param cancelled runs when the user cancels anything but the search for causes
    record Listener(Consumer<Compared> progress, Runnable cancelled, Consumer<Exception> failed) {
    }

    /// A result that is computed once for each comparison, after the impact, and only if it is on the screen.
    final class Part<T> {

        private final String title;
        private final Function<Comparison, T> computation;
        private final Consumer<T> onDone;
        private boolean isShown;
        private boolean hasStarted;

        private Part(String title, Function<Comparison, T> computation, Consumer<T> onDone) {
            this.title = title;
            this.computation = computation;
            this.onDone = onDone;
        }

        void setShown(boolean shown) {
            isShown = shown;
            startIfDue();
        }

        private void startIfDue() {
            if (isShown && !hasStarted && analysed.isPresent()) {
                hasStarted = true;
                Comparison comparison = analysed.get().comparison();
                run(title, _ -> computation.apply(comparison), onDone, listener.cancelled());
            }
        }
    }

    ComparisonTask(Tasks tasks, Listener listener) {
        this.tasks = tasks;
        this.listener = listener;
    }

    /// @param title differs from those of the other parts
    <T> Part<T> addPart(String title, Function<Comparison, T> computation, Consumer<T> onDone) {
        Part<T> part = new Part<>(title, computation, onDone);
        parts.add(part);
        return part;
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
        parts.forEach(part -> part.hasStarted = false);
    }

    private void explain(Compared result) {
        analysed = Optional.of(result);
        parts.forEach(Part::startIfDue);
        run("Finding causes", progress -> result.with(result.comparison().reasons(progress::isCancelled)), listener.progress(), () -> {});
        listener.progress().accept(result);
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
