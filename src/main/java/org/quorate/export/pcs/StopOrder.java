package org.quorate.export.pcs;

import java.util.List;
import java.util.Optional;
import org.quorate.export.change.Differences;
import org.quorate.export.change.ObjectChange;
import org.quorate.export.pcs.CorosyncCommands.Command;

/// Whether the push of a change comes before or after a stop of the whole cluster.
///
/// @param reason the end of a sentence
record StopOrder(boolean pushFirst, String reason) {

    private static final String TIE_BREAKER = "Corosync decides at its start whether the number of nodes allows auto_tie_breaker";

    /// Empty where nothing needs a stop.
    ///
    /// @param joins whether cluster nodes join, which they do before the push
    static Optional<StopOrder> of(List<Command> corosync, List<ObjectChange> changes, boolean joins) {
        List<Command> stopped = corosync.stream().filter(command -> !command.live()).toList();
        Optional<ObjectChange> sbd = changes.stream().filter(Differences::isOfSbd).findFirst();
        if (sbd.isPresent()) {
            return Optional.of(new StopOrder(sbd.get().kind() == ObjectChange.Kind.REMOVED,
                    "Pacemaker shuts down if watchdog fencing is configured but SBD is not running"));
        }
        boolean setsOnlyQuorum = stopped.stream().allMatch(command -> command.calls("quorum", "update"));
        boolean setsTieBreaker = stopped.stream().anyMatch(command -> command.words().contains(TieBreakerState.OPTION + "=1"));
        if (joins && setsOnlyQuorum && setsTieBreaker) {
            return Optional.of(new StopOrder(true, TIE_BREAKER));
        }
        if (joins && stopped.stream().anyMatch(command -> !command.byHand())) {
            String restart = setsTieBreaker ? ". Restart the cluster again after the push, because " + TIE_BREAKER : "";
            return Optional.of(new StopOrder(false, "new nodes join before the push, and need the new corosync.conf" + restart));
        }
        if (stopped.stream().anyMatch(command -> command.setsTwoNode("1"))) {
            return Optional.of(new StopOrder(true,
                    "with two_node each node may fence the other, so the new fence devices and delays must be in place first"));
        }
        if (joins && !stopped.isEmpty()) {
            return Optional
                    .of(new StopOrder(true, "pcs rewrites corosync.conf when nodes join, and they run no resources until the push"));
        }
        if (stopped.stream().anyMatch(command -> command.setsTwoNode("0"))) {
            return Optional.of(new StopOrder(false,
                    "with two_node each node may fence the other, so fence devices and delays must not change until two_node is disabled"));
        }
        return stopped.isEmpty() ? Optional.empty()
                : Optional.of(new StopOrder(false, "the new configuration must not run with the old corosync.conf"));
    }

    String sentence() {
        return (pushFirst ? "Build and push first, and stop the cluster after that: "
                : "Stop the cluster first, and build and push when it runs again: ") + reason + ".";
    }
}
