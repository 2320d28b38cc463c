package org.quorate.advice;

import java.util.Map;
import java.util.function.ToLongFunction;
import org.quorate.analysis.preparation.HardwareKind;
import org.quorate.export.change.HardwareChanges;
import org.quorate.model.ClusterElement;
import org.quorate.model.Element;
import org.quorate.model.Host;
import org.quorate.model.QuorumDevice;
import org.quorate.model.Topology;

/// Estimates what the hardware of a change costs. The search asks for each candidate, so it compares only totals.
final class NeededHardware {

    private static final int MIB_PER_WEIGHT = 8 * 1024;
    private static final int SBD_DISK_WEIGHT = 5;

    /// Rough costs. Only the order of the sums matters.
    private static final Map<HardwareKind, Integer> WEIGHTS = Map.ofEntries(Map.entry(HardwareKind.SITE, 300),
            Map.entry(HardwareKind.RACK, 40), Map.entry(HardwareKind.HOST, 80), Map.entry(HardwareKind.ARRAY, 200),
            Map.entry(HardwareKind.SWITCH, 40), Map.entry(HardwareKind.SITE_LINK, 80), Map.entry(HardwareKind.GATEWAY, 30),
            Map.entry(HardwareKind.POWER_FEED, 80), Map.entry(HardwareKind.PDU, 10), Map.entry(HardwareKind.PORT, 3),
            Map.entry(HardwareKind.UPLINK, 3), Map.entry(HardwareKind.POWER_CONNECTION, 3), Map.entry(HardwareKind.WATCHDOG, 2),
            Map.entry(HardwareKind.QNETD_HOST, 20));

    private final Topology before;
    private final Topology after;

    private NeededHardware(Topology before, Topology after) {
        this.before = before;
        this.after = after;
    }

    static long weight(Topology before, Topology after) {
        NeededHardware needed = new NeededHardware(before, after);
        return WEIGHTS.entrySet().stream().mapToLong(each -> each.getValue() * needed.added(each.getKey())).sum()
                + SBD_DISK_WEIGHT * needed.added(NeededHardware::sbdDisks) + needed.addedMemory() / MIB_PER_WEIGHT;
    }

    /// A server that only runs qnetd is small.
    private long added(HardwareKind kind) {
        return switch (kind) {
            case HOST -> Math.max(0, added(kind::count) - qnetdServers(before, after));
            case QNETD_HOST -> added(kind::count) + qnetdServers(before, after);
            default -> added(kind::count);
        };
    }

    /// Counts the new hosts that are the place of a quorum device.
    static long qnetdServers(Topology before, Topology after) {
        return after.all(QuorumDevice.class).flatMap(device -> after.find(device.place(), Host.class).stream())
                .filter(host -> before.find(host.id()).isEmpty()).count();
    }

    private long added(ToLongFunction<Topology> count) {
        return Math.max(0, count.applyAsLong(after) - count.applyAsLong(before));
    }

    static long sbdDisks(Topology topology) {
        return topology.cluster().sbd().map(sbd -> sbd.disks().size()).orElse(0);
    }

    /// A design states memory for its hosts, or in the utilization of their nodes.
    private long addedMemory() {
        long ofHosts = 0;
        for (Host host : before.all(Host.class).filter(each -> each.memory().isPresent()).toList()) {
            ofHosts += after.find(host.id(), Host.class).flatMap(Host::memory).orElse(0) - host.memory().orElseThrow();
        }
        long ofNodes = 0;
        for (Element node : before.all(ClusterElement.class).toList()) {
            // A node's first utilization only states the memory that it has.
            int stated = HardwareChanges.offeredMemory(before, node);
            int offered = after.find(node.id()).map(now -> HardwareChanges.offeredMemory(after, now)).orElse(0);
            ofNodes += stated == 0 ? 0 : Math.max(0, offered - stated);
        }
        return Math.max(ofHosts, ofNodes);
    }
}
