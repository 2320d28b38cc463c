package org.quorate.simulate.schedule;

import java.util.List;
import java.util.Optional;

/// What the scheduler decides for one resource instance.
///
/// @param node    where it is assigned; empty: nowhere
/// @param role    what it will be there
/// @param before  where it runs now
/// @param reason  why it does not run, or why its start is blocked; empty: it runs
/// @param stuck   it stays where it is because it cannot be stopped there
/// @param tie     other nodes were as good, and only their names decided
/// @param uncertain the scheduler itself depends here on the order inside its hash tables
/// @param obstacle what in the configuration keeps it from running, or has it started again where it runs
/// @param starts  whether the plan starts or restarts it; a live migration is no start
public record Placed(Optional<String> node, Role role, List<String> before, Optional<Reason> reason, boolean stuck, boolean tie,
                     boolean uncertain, Obstacle obstacle, boolean starts) {

    public Placed {
        before = List.copyOf(before);
    }

    public Placed(Optional<String> node, Role role, List<String> before, Optional<Reason> reason, boolean stuck, boolean tie, boolean uncertain) {
        this(node, role, before, reason, stuck, tie, uncertain, Obstacle.NONE);
    }

    public Placed(Optional<String> node, Role role, List<String> before, Optional<Reason> reason, boolean stuck, boolean tie,
                  boolean uncertain, Obstacle obstacle) {
        this(node, role, before, reason, stuck, tie, uncertain, obstacle, false);
    }

    /// Whether it runs once the plan has been carried out.
    public boolean runs() {
        return node.isPresent() && reason.isEmpty();
    }

    /// Where it runs once the plan has been carried out.
    public Optional<String> runsOn() {
        return runs() ? node : Optional.empty();
    }

    /// What starts anew before it, so that it is stopped and started where it runs.
    public Optional<String> restartsAfter() {
        return runs() ? obstacle.needed() : Optional.empty();
    }

    /// Combines this plan with the previous one. An instance keeps the first cause of its stop.
    Placed after(Placed earlier) {
        if (stuck || (!runs() && !earlier.runs() && !earlier.isUndone())) {
            return earlier;
        }
        Obstacle cause = runs() && earlier.restartsAfter().isPresent() ? earlier.obstacle : obstacle;
        return new Placed(node, role, earlier.before, reason, stuck, tie, uncertain || earlier.uncertain, cause, starts || earlier.starts);
    }

    /// The same where its start does not come about, since fencing that comes before it fails.
    public Placed undone() {
        return blocked(Reason.FENCING);
    }

    Placed blocked(Reason cause) {
        return new Placed(node, Role.STOPPED, before, Optional.of(cause), stuck, tie, uncertain);
    }

    public boolean isUndone() {
        return reason.orElse(null) == Reason.FENCING;
    }

    Placed unpromotedOn(String other) {
        return new Placed(Optional.of(other), role == Role.PROMOTED ? Role.UNPROMOTED : role, before, reason, stuck, tie, uncertain,
                obstacle, starts);
    }
}
