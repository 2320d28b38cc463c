package org.quorate.model;

import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/// A kind of failure that a service can be required to survive.
public enum FailureKind {
    CRASH, HOST, NETWORK, POWER, STORAGE, RACK, SITE,
    /// the loss of up to `intentions.survive` cluster nodes at once
    NODES,
    /// a host fails, and comes back after the cluster has recovered
    RETURN,
    /// everything loses power and starts again, also without any one cluster node
    COLD_START;

    /// The kinds in which one part fails.
    public static final List<FailureKind> SINGLE = List.of(CRASH, HOST, NETWORK, POWER, STORAGE, RACK, SITE);

    /// The kinds in which machines start again. They are simulated only for a goal, or on request.
    public static final List<FailureKind> RESTARTS = List.of(RETURN, COLD_START);

    /// The kinds that a [ServiceGoal] can list.
    public static final List<FailureKind> OF_GOALS = Stream.concat(SINGLE.stream(), RESTARTS.stream()).toList();

    /// Returns the value in design files and JSON.
    public String word() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    public String label() {
        return switch (this) {
            case HOST -> "Any host";
            case NODES -> "Cluster nodes";
            default -> name().charAt(0) + word().substring(1).replace('-', ' ');
        };
    }
}
