package org.quorate.advice;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.quorate.analysis.Capacity;
import org.quorate.analysis.hardware.HardwareKind;
import org.quorate.model.ClusterNode;
import org.quorate.model.Host;
import org.quorate.model.Topology;
import org.quorate.simulate.goal.search.MissingCapacity;
import org.quorate.text.MemorySize;

/// Counts the hardware that a change adds to a design, and estimates what it costs.
final class NeededHardware {

    private static final int MIB_PER_WEIGHT = 8 * 1024;

    /// @param weight its rough cost. Only the order of the sums matters
    private record Item(HardwareKind kind, int weight) {

        long added(Topology before, Topology after) {
            return Math.max(0, kind.count(after) - kind.count(before));
        }
    }

    private static final List<Item> ITEMS = List.of(new Item(HardwareKind.SITE, 300), new Item(HardwareKind.RACK, 40),
            new Item(HardwareKind.HOST, 80), new Item(HardwareKind.ARRAY, 200), new Item(HardwareKind.SWITCH, 40),
            new Item(HardwareKind.SITE_LINK, 80), new Item(HardwareKind.GATEWAY, 30), new Item(HardwareKind.POWER_FEED, 80),
            new Item(HardwareKind.PORT, 3), new Item(HardwareKind.UPLINK, 3), new Item(HardwareKind.POWER_CONNECTION, 3),
            new Item(HardwareKind.WATCHDOG, 2), new Item(HardwareKind.QNETD_HOST, 20));

    private NeededHardware() {
    }

    /// Returns phrases such as `1 switch` and `5 ports`.
    static List<String> between(Topology before, Topology after) {
        List<String> needed = new ArrayList<>();
        for (Item item : ITEMS) {
            long added = item.added(before, after);
            if (added > 0) {
                needed.add(item.kind().counted(added));
            }
        }
        long memory = addedMemory(before, after);
        if (memory > 0) {
            needed.add(new MemorySize(memory) + " of memory");
        }
        return List.copyOf(needed);
    }

    static long weight(Topology before, Topology after) {
        return ITEMS.stream().mapToLong(item -> item.weight() * item.added(before, after)).sum()
                + addedMemory(before, after) / MIB_PER_WEIGHT;
    }

    /// A design states memory for its hosts, or in the utilization of their nodes.
    private static long addedMemory(Topology before, Topology after) {
        long ofHosts = 0;
        for (Host host : before.all(Host.class).filter(each -> each.memory().isPresent()).toList()) {
            ofHosts += after.find(host.id(), Host.class).flatMap(Host::memory).orElse(0) - host.memory().orElseThrow();
        }
        return Math.max(0, Math.max(ofHosts, offeredMemory(after) - offeredMemory(before)));
    }

    private static long offeredMemory(Topology topology) {
        long total = 0;
        for (ClusterNode node : topology.all(ClusterNode.class).toList()) {
            Map<String, Integer> offered = Capacity.amounts(node.utilization());
            total += MissingCapacity.IN_MEBIBYTES.stream().mapToInt(name -> offered.getOrDefault(name, 0)).max().orElse(0);
        }
        return total;
    }
}
