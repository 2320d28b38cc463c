package org.quorate.analysis.hardware;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.model.Element;
import org.quorate.model.ElementId;
import org.quorate.model.Host;
import org.quorate.model.Machine;
import org.quorate.model.PlaceTree;
import org.quorate.model.Port;
import org.quorate.model.Ports;
import org.quorate.model.Primitive;
import org.quorate.model.Switch;
import org.quorate.model.Topology;
import org.quorate.model.VirtualMachine;

/// Finds the switches that a port can be connected to. In `Facts.topology()`, a port with only one candidate names it.
public final class PortSwitches {

    private final Topology topology;
    private final Map<ElementId, List<ElementId>> carriers = new HashMap<>();
    private final Set<ElementId> managed;
    /// The switches without a list of networks.
    private final Set<ElementId> unlisted;

    public PortSwitches(Topology topology) {
        this.topology = topology;
        managed = topology.all(Primitive.class).filter(each -> !topology.isRemoteConnection(each)).flatMap(each -> each.machine().stream())
                .collect(Collectors.toSet());
        unlisted = topology.all(Switch.class).filter(device -> device.networks().isEmpty()).map(Switch::id)
                .collect(Collectors.toCollection(LinkedHashSet::new));
        Set<ElementId> plugged = topology.elements().stream().map(Ports::all).flatMap(List::stream)
                .filter(port -> port.through().filter(unlisted::contains).isPresent()).map(Port::network).collect(Collectors.toSet());
        for (Switch device : topology.all(Switch.class).toList()) {
            Set<ElementId> networks = device.networks().isEmpty() ? plugged : Set.copyOf(device.networks());
            networks.forEach(network -> carriers.computeIfAbsent(network, _ -> new ArrayList<>()).add(device.id()));
        }
    }

    /// Returns the switch that a port names, or else the [#carriers] of its network that are not known to be in another site.
    /// Beside a carrier, a switch without a list of networks is a candidate too.
    /// Empty: no such switch is drawn, or the port is virtual and uses the cables of a host.
    ///
    /// @param owner the machine, storage, PDU or fence device that has the port
    public List<ElementId> candidates(ElementId owner, Port port) {
        if (port.through().isPresent()) {
            return List.of(port.through().get());
        }
        if (usesHostCables(owner, port)) {
            return List.of();
        }
        ElementId located = topology.find(owner, Primitive.class).flatMap(Primitive::wiring).flatMap(Primitive.Wiring::unit).orElse(owner);
        Optional<ElementId> site = PlaceTree.of(topology).site(located);
        List<ElementId> near = carriers.getOrDefault(port.network(), List.of()).stream().filter(device -> mayBeIn(device, site)).toList();
        Stream<ElementId> others = unlisted.stream().filter(device -> mayBeIn(device, site));
        return near.isEmpty() ? near : Stream.concat(near.stream(), others).distinct().toList();
    }

    /// Returns the switches that list a network. Those without a list count too, once one of them has a port of that network.
    public List<ElementId> carriers(ElementId network) {
        return List.copyOf(carriers.getOrDefault(network, List.of()));
    }

    /// Whether a host has ports, but none on a network. A VM's port on that network then leaves the host by an unknown cable.
    public static boolean lacksPort(Host host, ElementId network) {
        return !host.ports().isEmpty() && host.ports().stream().noneMatch(port -> port.network().equals(network));
    }

    /// Connects each port that has only one candidate.
    public static Topology inferredIn(Topology topology) {
        List<Element> open = topology.all(Switch.class).findAny().isEmpty() ? List.of()
                : topology.elements().stream().filter(each -> Ports.all(each).stream().anyMatch(port -> port.through().isEmpty())).toList();
        if (open.isEmpty()) {
            return topology;
        }
        PortSwitches switches = new PortSwitches(topology);
        List<Element> changed = new ArrayList<>();
        for (Element owner : open) {
            Element connected = Ports.changeAll(owner, port -> switches.connected(owner.id(), port));
            if (!connected.equals(owner)) {
                changed.add(connected);
            }
        }
        return changed.isEmpty() ? topology : topology.withElements(topology.elements().with(changed));
    }

    private Port connected(ElementId owner, Port port) {
        List<ElementId> found = candidates(owner, port);
        return found.size() == 1 ? new Port(port.network(), Optional.of(found.getFirst()), port.address()) : port;
    }

    private boolean mayBeIn(ElementId device, Optional<ElementId> site) {
        Optional<ElementId> own = PlaceTree.of(topology).site(device);
        return site.isEmpty() || own.isEmpty() || own.equals(site);
    }

    private boolean usesHostCables(ElementId owner, Port port) {
        if (!(topology.find(owner).orElse(null) instanceof VirtualMachine vm)) {
            return false;
        }
        List<Port> ofHost = topology.find(vm.host(), Machine.class).map(Machine::ports).orElse(List.of());
        return managed.contains(owner) || ofHost.stream().anyMatch(each -> each.network().equals(port.network()));
    }
}
