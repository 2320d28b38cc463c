package org.quorate.advice;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;
import org.quorate.analysis.Capacity;
import org.quorate.analysis.hardware.HardwareKind;
import org.quorate.diff.instructions.StorageKind;
import org.quorate.model.ClusterNode;
import org.quorate.model.Element;
import org.quorate.model.Equipment;
import org.quorate.model.Host;
import org.quorate.model.NvSet;
import org.quorate.model.PhysicalElement;
import org.quorate.model.Ports;
import org.quorate.model.Primitive;
import org.quorate.model.RemoteNodeEntry;
import org.quorate.model.SharedStorage;
import org.quorate.model.Topology;
import org.quorate.model.VirtualMachine;
import org.quorate.simulate.goal.search.MissingCapacity;
import org.quorate.text.Count;
import org.quorate.text.MemorySize;

/// Lists the hardware that a change adds to a design in a supplier's words, and estimates what it costs.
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

    /// Returns phrases such as `1 switch` and `5 power supplies`. New equipment includes its own parts.
    static List<String> between(Topology before, Topology after) {
        return new NeededHardware(before, after).shoppingList();
    }

    /// Counts the existing hosts that need a watchdog. Most have one already, so the shopping list omits them.
    static long watchdogs(Topology before, Topology after) {
        return new NeededHardware(before, after).addedParts(Host.class, host -> host.watchdog().isPresent() ? 1 : 0);
    }

    static long weight(Topology before, Topology after) {
        NeededHardware needed = new NeededHardware(before, after);
        return WEIGHTS.entrySet().stream().mapToLong(each -> each.getValue() * needed.added(each.getKey())).sum()
                + SBD_DISK_WEIGHT * needed.added(NeededHardware::sbdDisks) + needed.addedMemory() / MIB_PER_WEIGHT;
    }

    private List<String> shoppingList() {
        List<String> list = new ArrayList<>();
        Stream.of(HardwareKind.SITE, HardwareKind.RACK).forEach(kind -> add(list, kind));
        add(list, added(HardwareKind.HOST), "server", "servers");
        add(list, HardwareKind.QNETD_HOST);
        add(list, added(StorageKind.ARRAY), "storage array", "storage arrays");
        add(list, added(StorageKind.SBD_TARGET), "small iSCSI target for SBD", "small iSCSI targets for SBD");
        add(list, added(StorageKind.LOCAL_DISK), "local disk", "local disks");
        Stream.of(HardwareKind.SWITCH, HardwareKind.SITE_LINK, HardwareKind.GATEWAY, HardwareKind.POWER_FEED, HardwareKind.PDU)
                .forEach(kind -> add(list, kind));
        // Equipment has a power supply even if the design shows none.
        add(list, addedParts(Equipment.class, each -> Math.max(1, each.supplies().size())), "power supply", "power supplies");
        add(list, addedParts(Equipment.class, each -> Ports.of(each).size()), "network port", "network ports");
        add(list, added(NeededHardware::cables), "network cable", "network cables");
        add(list, added(NeededHardware::sbdDisks), "SBD LUN", "SBD LUNs");
        long memory = addedMemory();
        if (memory > 0) {
            list.add(new MemorySize(memory) + " of memory");
        }
        return List.copyOf(list);
    }

    private void add(List<String> list, HardwareKind kind) {
        long count = added(kind);
        if (count > 0) {
            list.add(kind.counted(count));
        }
    }

    private static void add(List<String> list, long count, String one, String many) {
        if (count > 0) {
            list.add(Count.of(count, one, many));
        }
    }

    private long added(HardwareKind kind) {
        return added(kind::count);
    }

    private long added(StorageKind kind) {
        return after.all(SharedStorage.class).filter(each -> before.find(each.id()).isEmpty() && StorageKind.of(each, after) == kind)
                .count();
    }

    private long added(ToLongFunction<Topology> count) {
        return Math.max(0, count.applyAsLong(after) - count.applyAsLong(before));
    }

    /// Counts what the objects that both designs have gain.
    private <E extends Element> long addedParts(Class<E> type, ToLongFunction<E> parts) {
        long total = 0;
        for (E old : before.all(type).toList()) {
            total += Math.max(0, parts.applyAsLong(after.find(old.id(), type).orElse(old)) - parts.applyAsLong(old));
        }
        return total;
    }

    private static long cables(Topology topology) {
        return HardwareKind.UPLINK.count(topology) + topology.all(PhysicalElement.class).filter(each -> !(each instanceof VirtualMachine))
                .mapToLong(each -> Ports.all(each).size()).sum();
    }

    private static long sbdDisks(Topology topology) {
        return topology.cluster().sbd().map(sbd -> sbd.disks().size()).orElse(0);
    }

    /// A design states memory for its hosts, or in the utilization of their nodes.
    private long addedMemory() {
        long ofHosts = 0;
        for (Host host : before.all(Host.class).filter(each -> each.memory().isPresent()).toList()) {
            ofHosts += after.find(host.id(), Host.class).flatMap(Host::memory).orElse(0) - host.memory().orElseThrow();
        }
        long ofNodes = addedMemory(ClusterNode.class, ClusterNode::utilization) + addedMemory(RemoteNodeEntry.class,
                RemoteNodeEntry::utilization)
                + addedMemory(Primitive.class, each -> each.isRemoteConnection() ? each.utilization() : List.of());
        return Math.max(ofHosts, ofNodes);
    }

    /// A node's first utilization only states the memory that it has.
    private <E extends Element> long addedMemory(Class<E> type, Function<E, List<NvSet>> utilization) {
        return addedParts(type, node -> {
            boolean wasStated = before.find(node.id(), type).filter(old -> memory(utilization.apply(old)) > 0).isPresent();
            return wasStated ? memory(utilization.apply(node)) : 0;
        });
    }

    private static long memory(List<NvSet> utilization) {
        return Capacity.amounts(utilization).entrySet().stream().filter(each -> MissingCapacity.isInMebibytes(each.getKey(), each
                .getValue()))
                .mapToInt(Map.Entry::getValue).max().orElse(0);
    }
}
