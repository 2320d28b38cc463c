package org.quorate.analysis.work;

import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ForkJoinTask;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/// Lets a front end follow and cancel the work on a thread. The monitor is bound to the thread, so that rules and facts need no
/// parameter for it.
public final class LongWork {

    /// Is called from any thread.
    public interface Monitor {

        boolean isCancelled();

        /// A phase ends with `done` equal to `total`.
        default void progress(String phase, int done, int total) {
        }
    }

    private record WithoutProgress(Monitor outer) implements Monitor {

        @Override
        public boolean isCancelled() {
            return outer.isCancelled();
        }
    }

    private static final ThreadLocal<Monitor> MONITOR = ThreadLocal.withInitial(() -> () -> false);

    private LongWork() {
    }

    public interface Job<T, E extends Exception> {
        T run() throws E;
    }

    /// @throws CancellationException if the monitor cancels the job
    public static <T, E extends Exception> T monitored(Monitor monitor, Job<T, E> job) throws E {
        Monitor outer = MONITOR.get();
        MONITOR.set(monitor);
        try {
            checkpoint();
            return job.run();
        } finally {
            MONITOR.set(outer);
        }
    }

    /// @throws CancellationException if the result is no longer wanted
    public static void checkpoint() {
        if (MONITOR.get().isCancelled()) {
            throw new CancellationException();
        }
    }

    /// Starts a job on another thread. It is cancelled with this thread's work, and reports no progress.
    public static <T> ForkJoinTask<T> fork(Supplier<T> job) {
        Monitor monitor = MONITOR.get();
        return ForkJoinTask.adapt(() -> monitored(new WithoutProgress(monitor), job::get)).fork();
    }

    /// Applies a step to each item, and reports the progress. Phases within a step report none.
    public static <T, R> List<R> map(String phase, List<T> items, Function<T, R> step) {
        return map(phase, items.stream(), items.size(), step);
    }

    public static <T, R> List<R> mapInParallel(String phase, List<T> items, Function<T, R> step) {
        return map(phase, items.parallelStream(), items.size(), step);
    }

    private static <T, R> List<R> map(String phase, Stream<T> items, int total, Function<T, R> step) {
        Monitor monitor = MONITOR.get();
        AtomicInteger started = new AtomicInteger();
        try {
            return items.map(item -> {
                monitor.progress(phase, started.getAndIncrement(), total);
                return monitored(new WithoutProgress(monitor), () -> step.apply(item));
            }).toList();
        } finally {
            monitor.progress(phase, total, total);
        }
    }
}
