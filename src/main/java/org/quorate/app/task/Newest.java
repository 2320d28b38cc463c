package org.quorate.app.task;

import java.util.function.Consumer;
import java.util.function.Supplier;
import javafx.beans.binding.Bindings;
import javafx.beans.binding.ObjectBinding;
import javafx.beans.value.ObservableValue;
import org.jspecify.annotations.Nullable;
import org.quorate.analysis.work.LongWork;

/// Background work of which only the newest counts: what a later start has overtaken is cancelled.
/// Called from the JavaFX thread; results come back to it.
public final class Newest {

    private static final int NO_DESIGN = -1;

    private final Tasks tasks;
    private final ObjectBinding<Freshness> freshness;
    /// The number of the design whose result the owner shows.
    private int shownFor = NO_DESIGN;
    private volatile @Nullable Object wanted;

    public Newest(Tasks tasks) {
        this.tasks = tasks;
        freshness = Bindings.createObjectBinding(this::presentFreshness, tasks.designNumber());
    }

    /// Whether the last result may still be shown.
    public ObservableValue<Freshness> freshness() {
        return freshness;
    }

    private Freshness presentFreshness() {
        if (shownFor != NO_DESIGN && shownFor != tasks.designNumber().get()) {
            return Freshness.ABSENT;
        }
        return isBusy() ? Freshness.PENDING : Freshness.CURRENT;
    }

    /// Whether a result is still to come.
    public boolean isBusy() {
        return wanted != null;
    }

    /// Starts work in the place of what is under way.
    ///
    /// @param work   computes out of immutable values
    /// @param onDone gets its result, unless it was overtaken
    public <T> void run(Supplier<T> work, Consumer<T> onDone) {
        Object ticket = new Object();
        int design = tasks.designNumber().get();
        wanted = ticket;
        freshness.invalidate();
        tasks.background().execute(() -> {
            if (wanted == ticket) {
                try {
                    T result = LongWork.monitored(() -> wanted != ticket, work::get);
                    tasks.foreground().execute(() -> finish(ticket, () -> {
                        shownFor = design;
                        onDone.accept(result);
                        freshness.invalidate();
                    }));
                } catch (RuntimeException | VirtualMachineError defect) {
                    tasks.foreground().execute(() -> finish(ticket, () -> {
                        throw defect;
                    }));
                }
            }
        });
    }

    /// Nothing is wanted any more.
    public void forget() {
        wanted = null;
        freshness.invalidate();
    }

    /// The same, after the owner has removed the last result.
    public void clear() {
        shownFor = NO_DESIGN;
        forget();
    }

    /// The same, after the owner has computed the result itself.
    public void complete() {
        shownFor = tasks.designNumber().get();
        forget();
    }

    private void finish(Object ticket, Runnable last) {
        if (wanted == ticket) {
            wanted = null;
            last.run();
        }
    }
}
