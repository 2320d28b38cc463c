package org.quorate.compose.cabling;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.analysis.hardware.PortSwitches;
import org.quorate.model.Design;
import org.quorate.model.DirectCable;
import org.quorate.model.ElementId;
import org.quorate.model.Equipment;
import org.quorate.model.Host;
import org.quorate.model.PlaceTree;
import org.quorate.model.Port;
import org.quorate.model.Ports;
import org.quorate.model.PowerFeed;
import org.quorate.model.SiteLink;
import org.quorate.model.Switch;
import org.quorate.model.Topology;
import org.quorate.model.edit.Edit;

/// Installs a device that serves the hosts and has no model of its own, such as a qnetd host or an iSCSI target. It is connected like
/// the nearest host. In a site without switches or feeds, it gets one of each. The links to a site without hosts are left to the caller.
public final class ServingDevice {

    private ServingDevice() {
    }

    /// Adds a device at its own place, with ports on those of some networks that the nearest host is on.
    public static Design add(Design design, Equipment device, List<ElementId> networks) {
        Design placed = Edit.put("", device).apply(design);
        Topology stated = PortSwitches.inferredIn(placed.topology());
        Stream<Host> users = stated.all(Host.class).filter(host -> !ports(host, networks, stated).isEmpty());
        Design cabled = nearest(users, device, stated).map(host -> cabled(placed, device, host, ports(host, networks, stated)))
                .orElse(placed);
        return power(cabled, device.id());
    }

    /// Powers a device of the design like the nearest one that has power. A design that shows no power stays as it is.
    public static Design power(Design design, ElementId id) {
        Topology topology = design.topology();
        Equipment device = topology.find(id, Equipment.class).orElseThrow();
        Stream<Equipment> powered = topology.all(Equipment.class).filter(each -> !each.id().equals(id) && !each.supplies().isEmpty());
        Equipment model = nearest(powered, device, topology).orElse(null);
        if (model == null) {
            return design;
        }
        DevicePlace place = DevicePlace.of(topology, device);
        boolean lacksFeeds = place.isApartFrom(PlaceTree.of(topology).site(model))
                && topology.all(PowerFeed.class).filter(feed -> feed.site().equals(place.site())).count() < model.supplies().size();
        return Installation.power(design, device, lacksFeeds ? model.withSupplies(model.supplies().subList(0, 1)) : model);
    }

    private static List<Port> ports(Host host, List<ElementId> networks, Topology topology) {
        return host.ports().stream().filter(port -> networks.contains(port.network()) && !DirectCable.isIn(topology, port)).toList();
    }

    /// Of equally near models, the one with the most power supplies wins.
    private static <E extends Equipment> Optional<E> nearest(Stream<E> models, Equipment device, Topology topology) {
        PlaceTree places = PlaceTree.of(topology);
        return models.min(Comparator.<E, Boolean>comparing(each -> !places.site(each).equals(places.site(device)))
                .thenComparing(each -> !each.place().equals(device.place())).thenComparingInt(each -> -each.supplies().size()));
    }

    private static Design cabled(Design design, Equipment device, Host host, List<Port> ports) {
        Topology topology = design.topology();
        DevicePlace place = DevicePlace.of(topology, device);
        Port first = ports.getFirst();
        Switch far = topology.find(first.through(), Switch.class).filter(each -> place.isApartFrom(PlaceTree.of(topology).site(each)))
                .orElse(null);
        if (far == null) {
            Equipment beside = (Equipment) Ports.with(device, FreeAddresses.like(ports, topology));
            return Edit.put("", RackCables.followed(beside, host.place(), topology)).apply(design);
        }
        // With another switch, the cables would no longer follow from there being only one.
        CablingDraft draft = new CablingDraft(design.withTopology(PortSwitches.inferredIn(topology)));
        ElementId site = place.site().orElseThrow();
        ElementId own = place.switchesOfSite(topology).stream().min(Comparator.comparing(each -> !each.carries(first.network())))
                .map(Switch::id).orElseGet(() -> addSwitch(draft, device, site, first.network()));
        draft.carry(own, first.network());
        draft.all(SiteLink.class).stream().filter(link -> List.of(link.from(), link.to()).contains(site))
                .forEach(link -> draft.carry(link, first.network()));
        if (PlaceTree.of(topology).site(host).equals(place.site())) {
            SiteLinks.join(draft, PlaceTree.of(topology).site(far).orElseThrow(), site, first.network(), List.of());
        }
        draft.put(Ports.with(device, FreeAddresses.like(List.of(new Port(first.network(), Optional.of(own), first.address())), topology)));
        return draft.isNew(own) ? power(draft.result(), own) : draft.result();
    }

    private static ElementId addSwitch(CablingDraft draft, Equipment device, ElementId site, ElementId network) {
        String name = draft.fresh().wanted("sw-" + draft.original().find(site).orElseThrow().name());
        Switch added = new Switch(draft.fresh().id(Switch.class, name), name, device.place(), List.of(network), List.of(), List.of());
        draft.put(added);
        return added.id();
    }
}
