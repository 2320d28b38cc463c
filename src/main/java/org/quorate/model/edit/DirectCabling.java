package org.quorate.model.edit;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.quorate.model.Design;
import org.quorate.model.DirectCable;
import org.quorate.model.ElementId;
import org.quorate.model.Host;
import org.quorate.model.Port;

/// Adds and removes [DirectCable]s, always at both ends.
public final class DirectCabling {

    private DirectCabling() {
    }

    /// Cables two hosts to each other. Each host uses its first port in the network that has no cable, or else gets a new port.
    ///
    /// @throws IllegalArgumentException if the hosts are the same
    public static Edit connect(Host one, Host other, ElementId network) {
        if (one.id().equals(other.id())) {
            throw new IllegalArgumentException(one.name() + " cannot be cabled to itself");
        }
        return Edit.of("Cable %s to %s".formatted(one.name(), other.name()),
                design -> plugged(plugged(design, one.id(), other.id(), network), other.id(), one.id(), network));
    }

    /// Removes a cable. Its ports keep their addresses.
    public static Edit disconnect(DirectCable cable) {
        return Edit.of("Remove the cable between %s and %s".formatted(cable.first().host().name(), cable.second().host().name()),
                design -> unplugged(design, cable.ends()));
    }

    /// Removes the rest of each cable of which an edit has removed, moved or copied only one end.
    public static Design withoutLooseEnds(Design design) {
        return unplugged(design, DirectCable.looseEnds(design.topology()));
    }

    private static Design plugged(Design design, ElementId id, ElementId peer, ElementId network) {
        Host host = design.topology().find(id, Host.class).orElseThrow();
        List<Port> ports = new ArrayList<>(host.ports());
        Optional<Port> free = ports.stream().filter(port -> port.network().equals(network) && port.through().isEmpty()).findFirst();
        Port cabled = new Port(network, Optional.of(peer), free.flatMap(Port::address));
        free.ifPresentOrElse(port -> ports.set(ports.indexOf(port), cabled), () -> ports.add(cabled));
        return Edit.put("", host.withPorts(ports)).apply(design);
    }

    private static Design unplugged(Design design, List<DirectCable.End> ends) {
        Design result = design;
        for (DirectCable.End end : ends) {
            Host host = result.topology().find(end.host().id(), Host.class).orElseThrow();
            List<Port> ports = new ArrayList<>(host.ports());
            ports.set(end.number() - 1, new Port(end.port().network(), Optional.empty(), end.port().address()));
            result = Edit.put("", host.withPorts(ports)).apply(result);
        }
        return result;
    }
}
