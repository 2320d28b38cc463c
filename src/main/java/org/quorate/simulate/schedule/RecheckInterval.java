package org.quorate.simulate.schedule;

import org.quorate.analysis.values.Durations;
import org.quorate.model.Cluster;

/// The time after which Pacemaker runs the scheduler although nothing has happened.
public final class RecheckInterval {

    public static final String PROPERTY = "cluster-recheck-interval";
    public static final long DEFAULT_MILLIS = 900_000;

    private RecheckInterval() {
    }

    /// Returns 0 or less if the timer is disabled.
    public static long millis(Cluster cluster) {
        return cluster.property(PROPERTY).flatMap(Durations::millis).orElse(DEFAULT_MILLIS);
    }
}
