package org.quorate.simulate.work;

import java.util.concurrent.atomic.LongAdder;

/// Counts the expensive steps of all threads, so that tests notice slower code without measuring time. No result depends on a count.
public enum WorkCounter {
    PREDICTIONS, SCHEDULER_RUNS, FENCING_PLANS;

    private final LongAdder total = new LongAdder();

    public void count() {
        total.increment();
    }

    long total() {
        return total.sum();
    }
}
