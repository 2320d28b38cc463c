package org.quorate.advice;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.ToLongFunction;
import org.quorate.analysis.Capacity;
import org.quorate.analysis.Facts;
import org.quorate.model.ClusterNode;
import org.quorate.model.Element;
import org.quorate.model.Equipment;
import org.quorate.model.Host;
import org.quorate.model.Machine;
import org.quorate.model.ManagementController;
import org.quorate.model.Ports;
import org.quorate.model.PowerFeed;
import org.quorate.model.QuorumDevice;
import org.quorate.model.Rack;
import org.quorate.model.SharedStorage;
import org.quorate.model.Site;
import org.quorate.model.SiteLink;
import org.quorate.model.Switch;
import org.quorate.model.Topology;
import org.quorate.simulate.goal.search.MissingCapacity;
import org.quorate.text.Count;
import org.quorate.text.MemorySize;

/// Counts the hardware that a change adds to a design, and estimates what it costs.
final class NeededHardware {

    private static final int MIB_PER_WEIGHT = 8 * 1024;

    /// @param weight its rough cost. Only the order of the sums matters
    private record Item(String one, String many, int weight, ToLongFunction<Topology> count) {

        Item(String one, String many, int weight, Class<? extends Element> type) {
            this(one, many, weight, topology -> topology.all(type).count());
        }

        long added(Topology before, Topology after) {
            return Math.max(0, count.applyAsLong(after) - count.applyAsLong(before));
        }
    }

    private static final List<Item> ITEMS = List.of(new Item("site", "sites", 300, Site.class), new Item("rack", "racks", 40, Rack.class),
            new Item("host", "hosts", 80, Host.class), new Item("array", "arrays", 200, SharedStorage.class),
            new Item("switch", "switches", 40, Switch.class), new Item("site link", "site links", 80, SiteLink.class),
            new Item("gateway", "gateways", 30, topology -> topology.all(Site.class).filter(site -> site.gateway().orElse(false)).count()),
            new Item("power feed", "power feeds", 80, PowerFeed.class),
            new Item("port", "ports", 3, topology -> topology.all(Equipment.class).mapToLong(each -> Ports.of(each).size()).sum()),
            new Item("uplink", "uplinks", 3, topology -> topology.all(Switch.class).mapToLong(each -> each.uplinks().size()).sum()),
            new Item("power connection", "power connections", 3, NeededHardware::powerConnections),
            new Item("watchdog", "watchdogs", 2, topology -> topology.all(Host.class).filter(host -> host.watchdog().isPresent()).count()),
            new Item("qnetd host", "qnetd hosts", 20, topology -> hasSeparateQnetd(topology) ? 1 : 0));

    private NeededHardware() {
    }

    /// Returns phrases such as `1 switch` and `5 ports`.
    static List<String> between(Topology before, Topology after) {
        List<String> needed = new ArrayList<>();
        for (Item item : ITEMS) {
            long added = item.added(before, after);
            if (added > 0) {
                needed.add(Count.of(added, item.one(), item.many()));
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

    private static long powerConnections(Topology topology) {
        return topology.all(Equipment.class).mapToLong(each -> each.supplies().size()).sum()
                + topology.all(Host.class).filter(host -> host.controller().flatMap(ManagementController::power).isPresent()).count();
    }

    /// Whether a design has a qnetd host that is not one of its machines. Such a host can be moved.
    private static boolean hasSeparateQnetd(Topology topology) {
        return topology.all(QuorumDevice.class).map(device -> Facts.withoutFixes(topology, Optional.empty()).endpoints().place(device))
                .anyMatch(place -> topology.find(place, Machine.class).isEmpty());
    }
}
