package org.quorate.compose.cabling;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.quorate.model.Element;
import org.quorate.model.ElementId;
import org.quorate.model.Host;
import org.quorate.model.Network;
import org.quorate.model.Port;
import org.quorate.model.Ports;
import org.quorate.model.Site;
import org.quorate.model.Switch;
import org.quorate.model.SwitchPairs;
import org.quorate.model.Topology;

/// Chooses the switches for a network in a site or rack. It creates a switch only if no existing one fits.
final class SwitchChoice {

    private static final int CORES = 2;

    private record Group(ElementId network, DevicePlace place) {}

    private final CablingDraft draft;
    private final Topology topology;
    private final CabledDevices devices;
    private final Map<Group, List<ElementId>> chosen = new HashMap<>();
    /// The number of cables of each switch, by network.
    private final Map<ElementId, Map<ElementId, Integer>> cables = new HashMap<>();
    private final Map<ElementId, Set<ElementId>> servedSites = new HashMap<>();
    private final boolean hasSeveralSites;

    SwitchChoice(CablingDraft draft, CabledDevices devices) {
        this.draft = draft;
        this.devices = devices;
        topology = draft.original();
        for (Element element : draft.all(Element.class)) {
            Ports.all(element)
                    .forEach(port -> port.through().ifPresent(id -> count(id, port.network(), DevicePlace.of(topology, element))));
        }
        hasSeveralSites = topology.all(Host.class).flatMap(host -> DevicePlace.of(topology, host).site().stream()).distinct().count() > 1;
    }

    /// Returns the first or second switch for a device, which then carries the network.
    ElementId get(CableRow row, Element device, int index) {
        DevicePlace own = DevicePlace.of(topology, device);
        Optional<Switch> borrowed = CablePattern.GENERAL.contains(row.pattern()) ? Optional.empty() : ofAnotherNetwork(row, device, own);
        if (borrowed.isPresent()) {
            draft.carry(borrowed.get().id(), row.id());
            return borrowed.get().id();
        }
        DevicePlace place = row.pattern() == CablePattern.TOP_OF_RACK ? own : own.wholeSite();
        List<ElementId> group = chosen.computeIfAbsent(new Group(row.id(), place), _ -> new ArrayList<>());
        while (group.size() <= index) {
            Switch next = existing(row, place, group).orElseGet(() -> create(row, place));
            group.add(next.id());
            serve(next.id(), place);
            if (place.rack().isPresent() && next.uplinks().isEmpty() && load(next) == 0 && !isUplink(next)) {
                draft.put(
                        new Switch(next.id(), next.name(), next.place(), next.networks(), next.supplies(), cores(row, place.wholeSite())));
            }
            draft.carry(next.id(), row.id());
        }
        return group.get(index);
    }

    /// Prefers a switch that the host does not use, so that the host can be fenced when one of its own fails.
    private Optional<Switch> ofAnotherNetwork(CableRow row, Element device, DevicePlace place) {
        List<ElementId> own = Ports.of(device).stream().flatMap(port -> port.through().stream()).toList();
        Comparator<Switch> best = Comparator.<Switch, Boolean>comparing(each -> own.contains(each.id()))
                .thenComparing(each -> !DevicePlace.of(topology, each).equals(place)).thenComparing(each -> !each.carries(row.id()));
        return draft.all(Switch.class).stream().filter(each -> serves(each, place.wholeSite()))
                .filter(each -> each.carries(row.id()) || draft.isForData(each)).min(best);
    }

    /// Records a cable.
    void count(ElementId device, ElementId network, DevicePlace from) {
        cables.computeIfAbsent(device, _ -> new HashMap<>()).merge(network, 1, Integer::sum);
        serve(device, from);
    }

    private void serve(ElementId device, DevicePlace place) {
        place.site().ifPresent(servedSites.computeIfAbsent(device, _ -> new HashSet<>())::add);
    }

    private Optional<Switch> existing(CableRow row, DevicePlace place, List<ElementId> taken) {
        Set<ElementId> avoided = avoided(row);
        Comparator<Switch> best = Comparator.<Switch>comparingInt(device -> -load(device, row.id()))
                .thenComparing(device -> !device.networks().contains(row.id())).thenComparing(device -> !device.carries(row.id()))
                .thenComparing(device -> !uplinks(device).isEmpty()).thenComparingInt(this::load);
        return draft.all(Switch.class).stream().filter(device -> !taken.contains(device.id()) && serves(device, place))
                .filter(device -> device.carries(row.id()) || mayAlsoCarry(device, row))
                .filter(device -> !avoided.contains(device.id()) || load(device, row.id()) > 0).min(best);
    }

    /// The only switch of a ring must not also cut another ring, or the BMCs that fence after its failure.
    private Set<ElementId> avoided(CableRow row) {
        if (row.purpose() == Network.Purpose.MANAGEMENT) {
            return onlySwitchesOfOtherRings(row);
        }
        if (row.link().isEmpty() || row.switches() > 1) {
            return Set.of();
        }
        Set<ElementId> avoided = onlySwitchesOfOtherRings(row);
        draft.all(Host.class)
                .forEach(host -> host.bmcPort().flatMap(Port::through).ifPresent(avoided::add));
        return avoided;
    }

    /// Returns the switches on which another ring depends, or which are reserved for a ring that has no cables yet.
    private Set<ElementId> onlySwitchesOfOtherRings(CableRow row) {
        Set<ElementId> found = new HashSet<>();
        List<Switch> switches = draft.all(Switch.class);
        for (Network ring : draft.all(Network.class)) {
            if (ring.purpose() != Network.Purpose.CLUSTER || ring.id().equals(row.id())) {
                continue;
            }
            draft.all(Host.class).stream().map(host -> CablingDraft.switchesOn(host, ring.id())).filter(own -> own.size() == 1)
                    .forEach(found::addAll);
            switches.stream().filter(device -> device.networks().contains(ring.id()) && !device.carries(row.id()))
                    .filter(device -> load(device, ring.id()) == 0 && !isUplink(device)).map(Switch::id).forEach(found::add);
        }
        return found;
    }

    /// A switch without a site belongs to the site that uses it first.
    private boolean serves(Switch device, DevicePlace place) {
        DevicePlace own = DevicePlace.of(topology, device);
        if (place.rack().isPresent()) {
            return own.equals(place);
        }
        if (own.site().isPresent()) {
            return own.site().equals(place.site()) || (place.site().isEmpty() && topology.all(Site.class).count() == 1);
        }
        return servedSites.getOrDefault(device.id(), Set.of()).stream()
                .allMatch(site -> place.site().map(site::equals).orElse(!hasSeveralSites));
    }

    /// Rings, clients and IP storage share switches. Management and Fibre Channel have their own.
    private boolean mayAlsoCarry(Switch device, CableRow row) {
        if (row.purpose() == Network.Purpose.MANAGEMENT) {
            return draft.has(device, Network.Purpose.MANAGEMENT) && !draft.isForData(device);
        }
        return draft.isForData(device) && !devices.isFibreChannel(row.network());
    }

    private List<ElementId> cores(CableRow row, DevicePlace site) {
        boolean isEthernet = !devices.isFibreChannel(row.network());
        List<ElementId> cores = draft.all(Switch.class).stream().filter(device -> serves(device, site))
                .filter(device -> isUplink(device) || DevicePlace.of(topology, device).rack().isEmpty())
                .filter(device -> device.carries(row.id()) || (isEthernet && draft.isForData(device)))
                .sorted(Comparator.comparing(device -> !isUplink(device))).limit(CORES).map(Switch::id)
                .collect(Collectors.toCollection(ArrayList::new));
        // A new rack gets as many uplinks as the racks that the design has.
        int wanted = topology.all(Switch.class).mapToInt(device -> uplinks(device).size()).filter(count -> count > 0).max().orElse(CORES);
        while (cores.size() < Math.min(wanted, CORES)) {
            cores.add(add("core-1", site.site(), row).id());
        }
        cores.forEach(core -> serve(core, site));
        return cores;
    }

    private boolean isUplink(Switch device) {
        return draft.all(Switch.class).stream().anyMatch(other -> uplinks(other).contains(device.id()));
    }

    private List<ElementId> uplinks(Switch device) {
        return SwitchPairs.uplinks(topology, device);
    }

    private Switch create(CableRow row, DevicePlace place) {
        String kind = row.purpose() == Network.Purpose.MANAGEMENT ? "m" : devices.isFibreChannel(row.network()) ? "fc" : "";
        String where = place.rack().flatMap(topology::find).map(rack -> rack.name() + "-").orElse("");
        return add("sw-" + where + kind + "1", place.rack().or(() -> onlyRack(place)).or(place::site), row);
    }

    /// Returns the rack that contains all hosts of a site.
    private Optional<ElementId> onlyRack(DevicePlace site) {
        List<Optional<ElementId>> racks = topology.all(Host.class).map(host -> DevicePlace.of(topology, host))
                .filter(place -> place.site().equals(site.site())).map(DevicePlace::rack).distinct().toList();
        return racks.size() == 1 ? racks.getFirst() : Optional.empty();
    }

    private Switch add(String firstName, Optional<ElementId> place, CableRow row) {
        String name = draft.fresh().next(firstName);
        Switch device = new Switch(draft.fresh().id(Switch.class, name), name, place, List.of(row.id()), List.of(), List.of());
        draft.put(device);
        return device;
    }

    private int load(Switch device) {
        return cables.getOrDefault(device.id(), Map.of()).values().stream().mapToInt(Integer::intValue).sum();
    }

    private int load(Switch device, ElementId network) {
        return cables.getOrDefault(device.id(), Map.of()).getOrDefault(network, 0);
    }
}
