package org.quorate.simulate.schedule;

import java.util.Locale;

/// An action of a transition. Clone instances have no number here, because the scheduler renumbers them in every transition.
///
/// @param resource empty for fencing
/// @param node     the target of a fencing or migration, or else the node that executes the action
public record Action(Task task, String resource, String node) {

    public enum Task {
        FENCE, DEMOTE, STOP, MIGRATE, START, PROMOTE
    }

    /// Whether an action waits for fencing, directly or through other actions.
    public enum Wait {
        FOR_FENCING, NOT_FOR_FENCING, UNSPECIFIED;

        public static Wait of(boolean waits) {
            return waits ? FOR_FENCING : NOT_FOR_FENCING;
        }
    }

    public static Action fence(String node) {
        return new Action(Task.FENCE, "", node);
    }

    public Action as(Task other) {
        return new Action(other, resource, node);
    }

    public String text() {
        return switch (task) {
            case FENCE -> "fence " + node;
            case MIGRATE -> "migrate %s to %s".formatted(resource, node);
            case DEMOTE, STOP, START, PROMOTE -> "%s %s on %s".formatted(task.name().toLowerCase(Locale.ROOT), resource, node);
        };
    }
}
