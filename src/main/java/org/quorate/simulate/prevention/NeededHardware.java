package org.quorate.simulate.prevention;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.ToLongFunction;
import org.quorate.analysis.Endpoints;
import org.quorate.analysis.Facts;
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
import org.quorate.text.Count;

/// Counts the hardware that a change adds to a design.
final class NeededHardware {

    private record Item(String one, String many, ToLongFunction<Topology> count) {

        Item(String one, String many, Class<? extends Element> type) {
            this(one, many, topology -> topology.all(type).count());
        }
    }

    private static final List<Item> ITEMS = List.of(new Item("site", "sites", Site.class), new Item("rack", "racks", Rack.class),
            new Item("host", "hosts", Host.class),
            new Item("array", "arrays", SharedStorage.class), new Item("switch", "switches", Switch.class),
            new Item("site link", "site links", SiteLink.class), new Item("power feed", "power feeds", PowerFeed.class),
            new Item("port", "ports", topology -> topology.all(Equipment.class).mapToLong(each -> Ports.of(each).size()).sum()),
            new Item("uplink", "uplinks", topology -> topology.all(Switch.class).mapToLong(each -> each.uplinks().size()).sum()),
            new Item("power connection", "power connections", NeededHardware::powerConnections),
            new Item("watchdog", "watchdogs", topology -> topology.all(Host.class).filter(host -> host.watchdog().isPresent()).count()));

    private NeededHardware() {
    }

    /// Returns phrases such as `1 switch` and `5 ports`.
    static List<String> between(Topology before, Topology after) {
        List<String> needed = new ArrayList<>();
        for (Item item : ITEMS) {
            long added = item.count().applyAsLong(after) - item.count().applyAsLong(before);
            if (added > 0) {
                needed.add(Count.of(added, item.one(), item.many()));
            }
        }
        if (hasSeparateQnetd(after) && !hasSeparateQnetd(before)) {
            needed.add("1 qnetd host");
        }
        return List.copyOf(needed);
    }

    private static long powerConnections(Topology topology) {
        return topology.all(Equipment.class).mapToLong(each -> each.supplies().size()).sum()
                + topology.all(Host.class).filter(host -> host.controller().flatMap(ManagementController::power).isPresent()).count();
    }

    /// Whether a design has a qnetd host that is not one of its machines. Such a host can be moved.
    private static boolean hasSeparateQnetd(Topology topology) {
        Endpoints endpoints = Facts.withoutFixes(topology, Optional.empty()).endpoints();
        return topology.all(QuorumDevice.class).map(endpoints::place).anyMatch(place -> topology.find(place, Machine.class).isEmpty());
    }
}
