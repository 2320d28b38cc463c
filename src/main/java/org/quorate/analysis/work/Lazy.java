package org.quorate.analysis.work;

import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// A value that is computed when it is first asked for, once, by whichever thread asks.
public final class Lazy<T> implements Supplier<T> {

    private volatile @Nullable Supplier<T> computation;
    private @Nullable T value;

    public Lazy(Supplier<T> computation) {
        this.computation = computation;
    }

    @Override
    public T get() {
        if (computation != null) {
            compute();
        }
        @SuppressWarnings("NullAway")
        T present = value;
        return present;
    }

    private synchronized void compute() {
        Supplier<T> due = computation;
        if (due != null) {
            value = due.get();
            computation = null;
        }
    }
}
