package org.quorate.simulate.work;

import com.sun.management.ThreadMXBean;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;

/// The work that all threads did during a job.
public record CountedWork(long predictions, long schedulerRuns, long fencingPlans, long allocatedBytes) {

    private static final Duration LONGEST_WAIT = Duration.ofMinutes(2);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(5);

    /// First waits for the work that earlier tests left running. The job must wait for its own results.
    public static CountedWork of(Runnable job) {
        awaitIdleThreads();
        CountedWork before = total();
        job.run();
        awaitIdleThreads();
        CountedWork after = total();
        return new CountedWork(after.predictions - before.predictions, after.schedulerRuns - before.schedulerRuns,
                after.fencingPlans - before.fencingPlans, after.allocatedBytes - before.allocatedBytes);
    }

    private static CountedWork total() {
        return new CountedWork(WorkCounter.PREDICTIONS.total(), WorkCounter.SCHEDULER_RUNS.total(), WorkCounter.FENCING_PLANS.total(),
                ((ThreadMXBean) ManagementFactory.getThreadMXBean()).getTotalThreadAllocatedBytes());
    }

    private static void awaitIdleThreads() {
        Instant deadline = Instant.now().plus(LONGEST_WAIT);
        for (Optional<Thread> busy = busyThread(); busy.isPresent(); busy = busyThread()) {
            if (Instant.now().isAfter(deadline)) {
                throw new AssertionError(
                        "The work cannot be counted, because the thread %s keeps running.".formatted(busy.get().getName()));
            }
            LockSupport.parkNanos(POLL_INTERVAL.toNanos());
        }
    }

    private static Optional<Thread> busyThread() {
        for (Map.Entry<Thread, StackTraceElement[]> thread : Thread.getAllStackTraces().entrySet()) {
            for (StackTraceElement frame : thread.getValue()) {
                if (thread.getKey() != Thread.currentThread() && canCauseWork(frame.getClassName())) {
                    return Optional.of(thread.getKey());
                }
            }
        }
        return Optional.empty();
    }

    private static boolean canCauseWork(String className) {
        return className.matches("org\\.quorate\\.(analysis|simulate|rules|diff)\\..*") && !className.contains("Test");
    }
}
