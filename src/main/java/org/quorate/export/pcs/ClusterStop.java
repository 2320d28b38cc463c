package org.quorate.export.pcs;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.quorate.export.pcs.CorosyncCommands.Command;

/// One stop of the whole cluster during a change. Everything that needs a stopped cluster shares it, unless its order forbids that.
///
/// @param function the function of the script that stops the cluster; empty: the administrator stops it
/// @param edits    the values of corosync.conf for which pcs has no command
/// @param reasons  the ends of sentences
record ClusterStop(Position position, Optional<String> function, List<Command> edits, Optional<SbdChange> sbd, List<String> reasons) {

    /// The place of a stop among the functions of the script. It always follows the changes that a running cluster takes.
    enum Position {
        BEFORE_JOIN, BEFORE_PUSH, AFTER_PUSH
    }

    /// Returns the stops of a change in their order. A second one has neither a function nor edits.
    static List<ClusterStop> of(CorosyncCommands corosync, Optional<SbdChange> sbd) {
        List<Command> edits = corosync.commands().stream().filter(Command::byHand).toList();
        Optional<String> function = corosync.joinsStopped() ? Optional.of(CorosyncChange.JOIN)
                : Optional.of(CorosyncChange.STOPPED).filter(_ -> !corosync.stoppedCommands().isEmpty());
        if (function.isEmpty() && edits.isEmpty() && sbd.isEmpty()) {
            return List.of();
        }
        Position position = position(corosync, sbd);
        // The push must replace the fencing by SBD before SBD is disabled.
        Optional<SbdChange> later = sbd.filter(change -> change.isRemoval() && position != Position.AFTER_PUSH);
        Optional<SbdChange> included = sbd.filter(_ -> later.isEmpty());
        List<String> reasons = new ArrayList<>(included.map(SbdChange::reason).stream().toList());
        reasons.addAll(corosync.reasonsToStop());
        List<ClusterStop> stops = new ArrayList<>(List.of(new ClusterStop(position, function, edits, included, reasons)));
        if (later.isPresent()) {
            stops.add(second(later, "SBD can be disabled only after the push, and the nodes change before it"));
        } else if (position == Position.BEFORE_JOIN && !corosync.joinsStopped() && corosync.setsTieBreaker()) {
            stops.add(second(Optional.empty(), "Corosync decides at its start whether the number of nodes allows auto_tie_breaker"));
        }
        return stops;
    }

    private static ClusterStop second(Optional<SbdChange> sbd, String reason) {
        return new ClusterStop(Position.AFTER_PUSH, Optional.empty(), List.of(), sbd, List.of(reason));
    }

    private static Position position(CorosyncCommands corosync, Optional<SbdChange> sbd) {
        boolean joins = !corosync.joining().isEmpty();
        if (corosync.joinsStopped() || joins && (corosync.isNeededByNewNodes() || sbd.filter(SbdChange::precedesJoin).isPresent())) {
            return Position.BEFORE_JOIN;
        }
        // Pacemaker shuts down if the push configures watchdog fencing without SBD. And a node needs its fence device until it has left.
        boolean removesNodes = corosync.stoppedCommands().stream().anyMatch(Command::removesNodes);
        if (sbd.filter(change -> !change.isRemoval()).isPresent() || removesNodes) {
            return Position.BEFORE_PUSH;
        }
        // pcs rewrites corosync.conf when nodes join. With two_node each node may fence the other, so the delays must be in place.
        boolean enablesTwoNode = corosync.commands().stream().anyMatch(command -> command.setsTwoNode("1"));
        return sbd.isPresent() || joins || enablesTwoNode ? Position.AFTER_PUSH : Position.BEFORE_PUSH;
    }

    /// Whether the administrator works in the stopped cluster, and then starts it.
    boolean isManual() {
        return function.isEmpty() || !edits.isEmpty() || sbd.isPresent();
    }
}
