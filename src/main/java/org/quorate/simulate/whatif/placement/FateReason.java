package org.quorate.simulate.whatif.placement;

import java.util.List;
import java.util.Optional;
import org.quorate.simulate.schedule.Reason;
import org.quorate.simulate.whatif.event.Prose;
import org.quorate.simulate.whatif.membership.QuorumLoss;
import org.quorate.text.Names;

/// Why it goes for a resource as it does. Resources that share a reason have equal ones.
public sealed interface FateReason {

    /// The scheduler does not run it, or does not promote it.
    record Unplaced(Reason reason) implements FateReason {
    }

    /// A path that it needs is cut.
    ///
    /// @param chain from the resource to the failed part
    /// @param seen  the reason as the cluster sees it
    record NoPath(String chain, Optional<FateReason> seen) implements FateReason {
    }

    /// It fits nowhere, and the scheduler does not say why.
    record NowhereLeft() implements FateReason {
    }

    /// No cluster node is left that could do anything.
    record NoClusterNode() implements FateReason {
    }

    /// @param policy what the cluster does then
    record QuorumLost(QuorumLoss policy) implements FateReason {
    }

    /// The node that it ran on, or that held its connection, was reset by sbd.
    record NodeReset(String node) implements FateReason {
    }

    /// It cannot be stopped without quorum, which gets its node fenced.
    record StopFails(String node) implements FateReason {
    }

    /// It may still run on a node that nobody may fence, since there is no quorum.
    record NobodyMayFence(String node) implements FateReason {
    }

    /// It may still run on a node that is not fenced.
    ///
    /// @param waits whether the node's devices work, and another node's fencing has to come first
    record MayStillRun(String node, boolean waits) implements FateReason {
    }

    /// All starts wait for nodes that cannot be fenced.
    ///
    /// @param cutOff the resource's remote node, if that has lost the holder of its connection and waits for a new one
    record StartsWait(List<String> nodes, Optional<String> cutOff) implements FateReason {

        public StartsWait {
            nodes = List.copyOf(nodes);
        }
    }

    /// The resource itself has failed, and stays so.
    record Failed() implements FateReason {
    }

    /// Its start fails on a node, where it is tried for ever.
    record StartedInVain(String node) implements FateReason {
    }

    /// An operation outlasts its timeout.
    ///
    /// @param operation  as a noun
    /// @param comparison of its duration with the timeout
    record TimedOut(String operation, String comparison) implements FateReason {
    }

    /// It was the primary on a node, where its agent does not start it again.
    ///
    /// @param until what has to happen first
    record NotRejoined(String node, String until) implements FateReason {
    }

    /// The resource itself has failed, and is started again.
    record Recovered() implements FateReason {
    }

    /// It is dead, and nobody notices: no recurring monitor asks for it.
    ///
    /// @param remote the remote node that is gone with it; empty: it has failed itself
    record Unnoticed(Optional<String> remote) implements FateReason {
    }

    /// It is dead, and blocked since its stop has failed.
    record LeftBlocked() implements FateReason {
    }

    /// Its remote node is lost, and the `on-fail` of the connection's monitor prevents any recovery.
    record LossIgnored(String remote, String onFail) implements FateReason {
    }

    /// The machine behind a connection or a VM is dead.
    record MachineDead() implements FateReason {
    }

    /// That machine works, and nobody reaches it.
    record MachineUnreachable() implements FateReason {
    }

    /// The guest or remote node that it runs on, or connects to, is started again.
    record MachineRestarted(String node) implements FateReason {
    }

    /// A requested move takes it to a node, and it returns when the move's constraint is cleared.
    record MovedBack(String node) implements FateReason {
    }

    /// Something that it is ordered after starts anew.
    record NeededStartsAnew(String resource) implements FateReason {
    }

    /// It is well, and moves with something that has failed: a group or a colocation ties them.
    record TakenAlong(String resource) implements FateReason {
    }

    /// It runs on a remote node, and the node that held the connection has stopped it for want of quorum.
    record StoppedByHolder(String holder) implements FateReason {
    }

    /// Why a node runs nothing any more.
    enum Absence {
        GONE("down"), STANDBY("in standby"), UNMOVABLE("fenced because its connection cannot move"),
        /// it lives in another partition, unless it is fenced
        APART("unreachable");

        private final String words;

        Absence(String words) {
            this.words = words;
        }
    }

    /// The node that it ran on is gone, or taken for it.
    record NodeGone(String node, Absence absence) implements FateReason {
    }

    /// The scheduler prefers another node, although its own is available. `FateReasons` names the scores.
    record Outscored() implements FateReason {
    }

    /// Its node is gone or in standby, and other instances of its clone are enough.
    ///
    /// @param others how many
    /// @param only   the one instance that is left; empty: there are several
    record CloneRunsOn(String node, Absence absence, int others, Optional<String> only) implements FateReason {
    }

    /// It is promoted in place of another instance.
    record TakesOver(String instance, String node) implements FateReason {
    }

    /// It is demoted, and another instance is promoted.
    record PromotedElsewhere(String instance, String node) implements FateReason {
    }

    /// The name that programs know it by: it stays when the text changes.
    default String word() {
        return switch (this) {
            case Unplaced(Reason reason) -> SchedulerWords.of(reason);
            case NoPath cut -> cut.seen().map(FateReason::word).orElse("no-path");
            case NowhereLeft _ -> "nowhere-left";
            case NoClusterNode _ -> "no-cluster-node";
            case QuorumLost _ -> "no-quorum";
            case NodeReset _ -> "node-reset";
            case StopFails _ -> "stop-fails";
            case NobodyMayFence _ -> "nobody-may-fence";
            case MayStillRun _ -> "may-still-run";
            case StartsWait _ -> "starts-wait";
            case Failed _ -> "failed";
            case StartedInVain _ -> "started-in-vain";
            case TimedOut _ -> "timed-out";
            case NotRejoined _ -> "not-rejoined";
            case Recovered _ -> "recovered";
            case Unnoticed _ -> "unnoticed";
            case LeftBlocked _ -> "left-blocked";
            case LossIgnored _ -> "loss-ignored";
            case MachineDead _ -> "machine-dead";
            case MachineUnreachable _ -> "machine-unreachable";
            case MachineRestarted _ -> "machine-restarted";
            case MovedBack _ -> "moved-back";
            case NeededStartsAnew _ -> "needed-starts-anew";
            case TakenAlong _ -> "taken-along";
            case StoppedByHolder _ -> "stopped-by-holder";
            case NodeGone _ -> "node-gone";
            case Outscored _ -> "score";
            case CloneRunsOn _ -> "clone-runs-on";
            case TakesOver _ -> "takes-over";
            case PromotedElsewhere _ -> "promoted-elsewhere";
        };
    }

    /// Returns a clause for use after a colon. It fits one resource or several.
    default String text() {
        return phrase().clause();
    }

    /// Returns the same for a table cell or a line of its own.
    default String capitalised() {
        return phrase().capitalised();
    }

    /// Returns the text before it is formatted.
    default Phrase phrase() {
        return switch (this) {
            case Unplaced(Reason reason) -> Phrase.of(reason.text());
            case NoPath cut -> Phrase.of("%s", cut.chain());
            case NowhereLeft _ -> Phrase.of("no eligible node remains");
            case NoClusterNode _ -> Phrase.of("all cluster nodes are down");
            case QuorumLost(QuorumLoss policy) -> Phrase.of("the partition has no quorum, so %s", policy.text());
            case NodeReset(String node) -> Phrase.of("SBD has reset %s", node);
            case StopFails(String node) -> Phrase.of("the stop fails without quorum, so %s is fenced", node);
            case NobodyMayFence(String node) -> Phrase.of("%s cannot be fenced without quorum", node);
            case MayStillRun(String node, boolean waits) ->
                    Phrase.of("%s %s fenced and may still be running resources", node, waits ? "is not yet" : "cannot be");
            case StartsWait(List<String> nodes, Optional<String> cutOff) when cutOff.isPresent() ->
                    Phrase.of("%s has lost its connection, and a new one waits for %s, which cannot be fenced", cutOff.get(),
                            Names.listed(nodes, Prose.MOST));
            case StartsWait(List<String> nodes, Optional<String> _) ->
                    Phrase.of("all starts wait for %s, which cannot be fenced", Names.listed(nodes, Prose.MOST));
            case Failed _ -> Phrase.of("the resource has failed permanently");
            case StartedInVain(String node) ->
                    Phrase.of("the start on %s fails and is retried indefinitely (start-failure-is-fatal=false)", node);
            case TimedOut(String operation, String comparison) -> Phrase.of("the %s %s", operation, comparison);
            case NotRejoined(String node, String until) -> Phrase.of("the former primary on %s does not start until %s", node, until);
            case Recovered _ -> Phrase.of("Pacemaker restarts the failed resource");
            case LeftBlocked _ -> Phrase.of("the stop has failed, which blocks recovery until a cleanup");
            case Unnoticed(Optional<String> remote) ->
                    remote.map(node -> Phrase.of("the loss of %s is not detected because its connection has no monitor", node))
                            .orElseGet(() -> Phrase.of("no monitor detects the failure"));
            case LossIgnored(String remote, String onFail) ->
                    Phrase.of("the monitor of the connection to %s has on-fail=%s, so the node is not fenced", remote, onFail);
            case MachineDead _ -> Phrase.of("the host or VM is down");
            case MachineUnreachable _ -> Phrase.of("the host or VM is unreachable");
            case MachineRestarted(String node) -> Phrase.of("%s restarts", node);
            case MovedBack(String node) -> Phrase.of("returns from %s when the move is cleared", node);
            case NeededStartsAnew(String resource) -> Phrase.of("%s restarts and is ordered first", resource);
            case TakenAlong(String resource) -> Phrase.of("colocated with %s, which has failed", resource);
            case StoppedByHolder(String holder) -> Phrase.of("%s held the remote connection and has lost quorum", holder);
            case NodeGone(String node, Absence absence) -> Phrase.of("%s is %s", node, absence.words);
            case CloneRunsOn(String node, Absence absence, int others, Optional<String> only) -> Phrase.of("%s is %s; %s", node,
                    absence.words, only.map(name -> name + " continues").orElseGet(() -> others + " other instances continue"));
            case Outscored _ -> Phrase.of("the scheduler prefers another node");
            case TakesOver(String instance, String node) -> Phrase.of("takes over from %s on %s", instance, node);
            case PromotedElsewhere(String instance, String node) -> Phrase.of("%s is promoted on %s instead", instance, node);
        };
    }
}
