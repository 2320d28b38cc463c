package org.quorate.diff;

import java.util.List;
import java.util.Optional;
import org.quorate.text.Folds;

/// What Pacemaker does to a resource that is affected by a change.
///
/// @param from where it runs before; several nodes for a clone
/// @param to   where it runs afterwards
/// @param why  what is restarted before it; empty: its own parameters, or where it may run
public record ResourceMove(String resource, Kind kind, List<String> from, List<String> to, Optional<String> why) {

    public ResourceMove {
        from = List.copyOf(from);
        to = List.copyOf(to);
    }

    /// As crm_simulate calls it.
    public enum Kind {
        START, STOP, RESTART, MOVE, PROMOTE, DEMOTE, MIGRATE, RELOAD;

        /// `Restart`
        public String word() {
            return name().charAt(0) + name().substring(1).toLowerCase(java.util.Locale.ROOT);
        }
    }

    /// Whether something that runs is interrupted.
    public boolean interrupts() {
        return switch (kind) {
            case STOP, RESTART, MOVE, DEMOTE -> true;
            case START, PROMOTE, MIGRATE, RELOAD -> false;
        };
    }

    /// `node1 -> node2`; many nodes as ranges
    public String places() {
        return places(Folds.names(from, " "), Folds.names(to, " "));
    }

    private String places(String source, String target) {
        return switch (kind) {
            case MOVE, MIGRATE -> source + " -> " + target;
            case STOP, DEMOTE -> source;
            case START, RESTART, PROMOTE, RELOAD -> target;
        };
    }

    public String allPlaces() {
        return places(String.join(" ", from), String.join(" ", to));
    }
}
