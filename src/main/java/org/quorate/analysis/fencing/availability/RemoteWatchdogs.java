package org.quorate.analysis.fencing.availability;

import java.util.List;
import java.util.Optional;
import org.quorate.analysis.Facts;
import org.quorate.analysis.fencing.SbdFacts;
import org.quorate.analysis.nodes.Node;
import org.quorate.analysis.unknown.Gap;
import org.quorate.text.Ranges;

/// Finds the remote nodes whose fencing relies on their own watchdog. Pacemaker cannot tell whether sbd runs on them.
public final class RemoteWatchdogs {
    public static final String LIMIT = "Diskless SBD resets a remote node that hangs, but not one that is only unreachable (FEN-66).";
    /// Source: Pacemaker lib/common/watchdog.c, which the controller calls when a program on the remote node first connects
    public static final String SYMPTOM = "pacemaker-remoted can exit with \"SBD not active\"";

    private RemoteWatchdogs() {
    }

    public static List<Node> of(Facts facts) {
        return facts.nodes().of(Node.Kind.REMOTE).filter(node -> facts.fencing().isEnabled() && facts.fencing().waitsForWatchdog(node))
                .toList();
    }

    /// Whether a node is a remote node that needs sbd, for a disk or for its watchdog alone.
    public static boolean needsSbd(Facts facts, Node node) {
        return node.kind() == Node.Kind.REMOTE && (facts.fencing().isByWatchdog(node) || facts.fencing().isByDisk(node));
    }

    /// The timeout to configure on these nodes: that of the cluster nodes or, if that is unknown, half of Pacemaker's wait.
    public static long timeoutSeconds(Facts facts) {
        SbdFacts sbd = facts.sbd();
        return Math.max(1, (sbd.isTimeoutUnknown() ? sbd.waitMillis() / 2 : sbd.watchdogTimeout()) / 1000);
    }

    public static String timeoutSetting(Facts facts) {
        return "SBD_WATCHDOG_TIMEOUT=" + timeoutSeconds(facts);
    }

    /// The assumption of a prediction in which sbd fences these remote nodes.
    public static Optional<Gap> assumption(Facts facts, List<String> nodes) {
        if (nodes.isEmpty()) {
            return Optional.empty();
        }
        String names = Ranges.of(nodes);
        String symptom = facts.sbd().waits() ? ", and " + SYMPTOM : "";
        return Optional.of(new Gap("whether sbd and a watchdog run on " + names, "yes; otherwise resources can run twice",
                "Pacemaker cannot verify sbd and the watchdog on %s: assuming that both work. Otherwise, resources can run twice"
                        .formatted(names) + symptom));
    }

    /// Whether fencing by these devices succeeds without resetting a running node.
    public static boolean leavesRunning(Facts facts, Node node, List<String> devices) {
        return WatchdogWait.isWatchdog(devices) && facts.sbd().isBlindOn(node);
    }

    /// Whether sbd may reset a remote node that loses its connection. Where it sees the cluster, it reads the CIB through that connection.
    /// Its request to a lost cluster node can hang beyond the next connection, so no watchdog timeout is known to be long enough.
    ///
    /// Source: ClusterLabs/sbd pull request 14, src/sbd-pacemaker.c (`mon_timer_notify`), src/sbd-inquisitor.c (`inquisitor_child`)
    public static boolean mayResetWithoutConnection(Facts facts, Node node) {
        return node.kind() == Node.Kind.REMOTE && !facts.version().isAtLeast(SbdFacts.BLIND_SINCE) && facts.fencing().isEnabled()
                && facts.fencing().isByWatchdog(node) && facts.sbd().asksPacemaker();
    }
}
