package org.quorate.app.task;

import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicReference;
import javafx.beans.property.ReadOnlyDoubleProperty;
import javafx.beans.property.ReadOnlyDoubleWrapper;
import org.jspecify.annotations.Nullable;
import org.quorate.analysis.work.LongWork;

/// A piece of work under way.
public final class RunningTask implements Progress, LongWork.Monitor {

    private final String title;
    private final Executor foreground;
    private final ReadOnlyDoubleWrapper share = new ReadOnlyDoubleWrapper(-1);
    /// what the foreground has not shown yet; work that tells much must not fill its queue
    private final AtomicReference<@Nullable Double> pending = new AtomicReference<>();
    private volatile boolean cancelled;
    private Runnable onUserCancel = () -> {};

    RunningTask(String title, Executor foreground) {
        this.title = title;
        this.foreground = foreground;
    }

    public String title() {
        return title;
    }

    /// From 0 to 1; negative: not known.
    public ReadOnlyDoubleProperty shareProperty() {
        return share.getReadOnlyProperty();
    }

    public void cancel() {
        cancelled = true;
    }

    /// Specifies how the owner stops waiting for the result when the user cancels the task. [#cancel] does not run the action.
    public RunningTask onUserCancel(Runnable action) {
        onUserCancel = action;
        return this;
    }

    public void cancelByUser() {
        if (!cancelled) {
            cancel();
            onUserCancel.run();
        }
    }

    @Override
    public void at(double reached) {
        if (pending.getAndSet(reached) == null) {
            foreground.execute(() -> {
                Double latest = pending.getAndSet(null);
                share.set(latest == null ? reached : latest);
            });
        }
    }

    @Override
    public boolean isCancelled() {
        return cancelled;
    }

    @Override
    public void progress(String phase, int done, int total) {
        at(done < total ? (double) done / total : -1);
    }
}
