package org.quorate.model;

import java.util.List;
import java.util.Optional;

/// The failures that some services must survive.
///
/// @param services          resources or tags; empty: all services that no other goal names
/// @param within            the longest typical downtime, in seconds
/// @param instances         the number of instances that a clone needs; empty: one
/// @param duringMaintenance whether the goal also applies while any one other cluster node or remote node is out of service
/// @param loseData          false: a failure that may lose committed data misses the goal
public record ServiceGoal(List<String> services, List<FailureKind> survive, Optional<Integer> within, Optional<Integer> instances,
        boolean duringMaintenance, boolean loseData) {

    public ServiceGoal {
        services = List.copyOf(services);
        survive = List.copyOf(survive);
    }

    public ServiceGoal(List<String> services, List<FailureKind> survive, Optional<Integer> within, Optional<Integer> instances,
            boolean duringMaintenance) {
        this(services, survive, within, instances, duringMaintenance, true);
    }

    public ServiceGoal(List<String> services, List<FailureKind> survive, Optional<Integer> within) {
        this(services, survive, within, Optional.empty(), false);
    }

    public ServiceGoal withServices(List<String> others) {
        return new ServiceGoal(others, survive, within, instances, duringMaintenance, loseData);
    }

    public ServiceGoal withKinds(List<FailureKind> kinds) {
        return new ServiceGoal(services, kinds, within, instances, duringMaintenance, loseData);
    }
}
