package org.quorate.analysis.quorum;

import java.util.Optional;
import org.quorate.analysis.Durations;
import org.quorate.analysis.Facts;
import org.quorate.analysis.Gap;
import org.quorate.model.Numbers;
import org.quorate.model.QuorumDevice;

/// Holds the times that delay the vote of a quorum device, in ms.
///
/// Source: corosync-qdevice(8); corosync-qdevice qdevices/qdevice-net-instance.c, qnetd-client-dpd-timer.c
///
/// @param syncTimeout how long Corosync waits for the device after a change of the membership
/// @param heartbeat   the time between two messages of a node to qnetd
public record QdeviceTimes(long syncTimeout, long heartbeat) {

    private static final int DEFAULT_SYNC_TIMEOUT = 30_000;
    private static final int DEFAULT_TIMEOUT = 10_000;
    private static final long LONGEST_HEARTBEAT = 120_000;

    public static QdeviceTimes of(QuorumDevice device) {
        long timeout = Numbers.integer(device.options().get("timeout")).orElse(DEFAULT_TIMEOUT);
        return new QdeviceTimes(Numbers.integer(device.options().get("sync_timeout")).orElse(DEFAULT_SYNC_TIMEOUT),
                Math.min(timeout * 4 / 5, LONGEST_HEARTBEAT));
    }

    /// qnetd votes only after it has dropped a lost node, 1.5 heartbeats after the node's last message.
    public long longestSilence() {
        return heartbeat * 3 / 2;
    }

    /// Returns the limit of the predictions if the vote can come after Corosync has stopped waiting for it.
    public static Optional<Gap> lateVote(Facts facts) {
        return facts.topology().quorumDevice().map(QdeviceTimes::of)
                .filter(times -> times.longestSilence() > facts.totem().detection() + times.syncTimeout())
                .map(times -> new Gap("whether qnetd votes within sync_timeout", "yes; otherwise quorum is lost until it votes",
                        ("qnetd can take %s to notice a lost node, which outlasts sync_timeout: assuming that it votes in time. Otherwise, "
                                + "nodes that need the vote lose quorum until it comes. Lower the timeout of the quorum device")
                                .formatted(Durations.seconds(times.longestSilence()))));
    }

    /// On average, the last message is half a heartbeat older than the loss.
    public long typicalSilence() {
        return longestSilence() - heartbeat / 2;
    }
}
