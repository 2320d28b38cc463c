package org.quorate.analysis.packets;

import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.quorate.analysis.hardware.Part;
import org.quorate.analysis.packets.Bridges.Bridge;
import org.quorate.analysis.packets.Bridges.Plug;
import org.quorate.model.ElementId;
import org.quorate.model.Equipment;
import org.quorate.model.Host;
import org.quorate.model.Machine;
import org.quorate.model.Network;
import org.quorate.model.Pdu;
import org.quorate.model.Port;
import org.quorate.model.Rack;
import org.quorate.model.SharedStorage;
import org.quorate.model.Site;
import org.quorate.model.SiteLink;
import org.quorate.model.Switch;
import org.quorate.model.Topology;
import org.quorate.model.VirtualMachine;

/// Cables the hardware of a design, without Quorate's paths or fault tree.
///
/// Each switch and endpoint has a bridge for each of its networks. So has each site: its core, which joins the switches without uplinks,
/// the site links, the gateway and the clients.
final class Installation {

    private final Topology topology;
    private final ElementId hostOfGuest;
    private final List<ElementId> sites;
    private final Bridges bridges = new Bridges();
    private final Map<Part, Map<ElementId, Bridge>> byOwner = new HashMap<>();
    private final Map<String, Part> owners = new HashMap<>();

    Installation(Topology topology, ElementId hostOfGuest) {
        this.topology = topology;
        this.hostOfGuest = hostOfGuest;
        sites = topology.all(Site.class).map(Site::id).toList();
        topology.all(Network.class).map(Network::id).forEach(this::addNetwork);
        topology.all(Host.class).forEach(this::addHost);
        topology.all(VirtualMachine.class).forEach(this::addMachine);
        topology.all(Pdu.class).forEach(pdu -> addAppliance(Part.of(pdu.id()), pdu.port(), pdu.address()));
        topology.all(SharedStorage.class).forEach(this::addStorage);
    }

    Bridges bridges() {
        return bridges;
    }

    /// Returns the cores, where clients and gateways are.
    List<Part> outside() {
        return sites.stream().map(Part::of).toList();
    }

    Part owner(String address) {
        return Objects.requireNonNull(owners.get(address), address);
    }

    /// Returns the bridges of an object by network.
    Map<ElementId, Bridge> of(Part owner) {
        return byOwner.computeIfAbsent(owner, _ -> new LinkedHashMap<>());
    }

    private void addNetwork(ElementId network) {
        for (int site = 0; site < sites.size(); site++) {
            Bridge core = bridge(Part.of(sites.get(site)), network);
            if (site > 0 && areLinked(site - 1, site)) {
                lay(core.plug(), sites.get(site), sites.get(site - 1), network, Set.of());
            }
        }
        topology.all(Switch.class).filter(device -> allows(device.networks(), network)).forEach(device -> addUplinks(device, network));
    }

    /// A cable to a site without a link has no direction, so a switch that lists only such a cable belongs to its site's core.
    private void addUplinks(Switch device, ElementId network) {
        Bridge own = bridge(Part.of(device.id()), network);
        int site = site(device.id());
        boolean hasUplink = false;
        for (ElementId next : device.uplinks()) {
            boolean isUplink = areLinked(site, site(next));
            lay(isUplink ? own.bonded() : own.plug(), device.id(), next, network, Set.of());
            hasUplink |= isUplink;
        }
        if (!hasUplink) {
            lay(own.bonded(), device.id(), sites.get(site), network, Set.of());
        }
    }

    /// Whether two sites are the same, or a row of site links joins them. Only the last site can lack links.
    private boolean areLinked(int one, int other) {
        ElementId later = sites.get(Math.max(one, other));
        return one == other || topology.all(SiteLink.class).anyMatch(link -> link.to().equals(later));
    }

    private void addHost(Host host) {
        addMachine(host);
        host.controller().ifPresent(bmc -> addAppliance(Part.controller(host.id()), bmc.port(), bmc.address()));
    }

    private void addMachine(Machine machine) {
        Part whole = Part.of(machine.id());
        int number = 0;
        for (Port port : machine.ports()) {
            Set<Part> own = Set.of(Part.port(machine.id(), ++number));
            port.address().ifPresent(address -> owners.put(address, whole));
            if (machine instanceof VirtualMachine) {
                bridges.connect(bridge(whole, port.network()).bonded(), virtualSwitch(machine.id(), port.network()).plug(), own);
            } else {
                plugIn(whole, port, own);
            }
        }
    }

    /// A host that has no port on the network has no address there, but still connects its VMs to each other.
    private Bridge virtualSwitch(ElementId vm, ElementId network) {
        ElementId host = place(vm).orElseThrow();
        return bridge(of(Part.of(host)).containsKey(network) ? Part.of(host) : Part.port(host, 0), network);
    }

    private void addAppliance(Part owner, Optional<Port> port, Optional<String> address) {
        owners.put(address.orElseThrow(), owner);
        plugIn(owner, port.orElseThrow(), Set.of());
    }

    private void addStorage(SharedStorage storage) {
        Part whole = Part.of(storage.id());
        storage.ports().forEach(port -> plugIn(whole, port, Set.of()));
        topology.find(storage.place(), Machine.class).ifPresent(server -> of(Part.of(server.id()))
                .forEach((network, bridge) -> bridges.connect(bridge(whole, network).plug(), bridge.plug(), Set.of())));
    }

    /// A port whose switch is not specified gets the nearest one that lists its network. A path that is said to be cut must still be cut.
    private void plugIn(Part owner, Port port, Set<Part> needs) {
        Plug plug = bridge(owner, port.network()).bonded();
        Optional<ElementId> nearest = topology.all(Switch.class).filter(device -> device.networks().contains(port.network()))
                .map(Switch::id).min(Comparator.comparingInt(device -> Math.abs(site(device) - site(owner.element()))));
        port.through().or(() -> nearest).ifPresent(device -> lay(plug, owner.element(), device, port.network(), needs));
    }

    /// Lays a cable to a switch or core, through the links of all sites between its ends, if they have links.
    private void lay(Plug start, ElementId from, ElementId to, ElementId network, Set<Part> needs) {
        if (topology.find(to, Switch.class).filter(device -> !allows(device.networks(), network)).isPresent()) {
            return;
        }
        Plug end = start;
        int step = Integer.signum(site(to) - site(from));
        boolean usesLinks = areLinked(site(from), site(to));
        for (int site = site(from); usesLinks && site != site(to); site += step) {
            end = cross(end, sites.get(site), sites.get(site + step), network);
        }
        Set<Part> all = new HashSet<>(needs);
        all.add(Part.of(network));
        bridges.connect(end, bridge(Part.of(to), network).plug(), all);
    }

    private Plug cross(Plug start, ElementId here, ElementId there, ElementId network) {
        Bridge near = bridges.add(Set.of(Part.of(here)));
        Bridge far = bridges.add(Set.of(Part.of(there)));
        bridges.connect(start, near.plug(), Set.of());
        topology.all(SiteLink.class)
                .filter(link -> Set.of(link.from(), link.to()).equals(Set.of(here, there)) && allows(link.networks(), network))
                .forEach(link -> bridges.connect(near.bonded(), far.bonded(), Set.of(Part.of(link.id()))));
        return far.plug();
    }

    private static boolean allows(List<ElementId> listed, ElementId network) {
        return listed.isEmpty() || listed.contains(network);
    }

    private Bridge bridge(Part owner, ElementId network) {
        return of(owner).computeIfAbsent(network, _ -> bridges.add(needs(owner)));
    }

    /// A BMC needs the place and the only power supply of its host, but not the host.
    private Set<Part> needs(Part part) {
        Set<Part> needs = new HashSet<>(Set.of(part));
        Stream<ElementId> power = topology.find(part.element(), Host.class).stream().flatMap(host -> host.supplies().stream())
                .flatMap(supply -> supply.source().stream());
        Stream.concat(place(part.element()).stream(), power).forEach(other -> needs.addAll(needs(Part.of(other))));
        return needs;
    }

    private int site(ElementId object) {
        return place(object).map(this::site).orElseGet(() -> sites.indexOf(object));
    }

    private Optional<ElementId> place(ElementId object) {
        return switch (topology.find(object).orElseThrow()) {
            case Rack rack -> rack.site();
            case Pdu pdu -> pdu.rack();
            case VirtualMachine vm -> Optional.of(vm.host().orElse(hostOfGuest));
            case Equipment equipment -> equipment.place();
            default -> Optional.empty();
        };
    }
}
