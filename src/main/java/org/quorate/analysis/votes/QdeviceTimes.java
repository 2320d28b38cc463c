package org.quorate.analysis.votes;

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

    /// On average, the last message is half a heartbeat older than the loss.
    public long typicalSilence() {
        return longestSilence() - heartbeat / 2;
    }
}
