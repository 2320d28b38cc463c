package org.quorate.advice.cure;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.quorate.analysis.interfaces.PortBond;
import org.quorate.analysis.nodes.Remote;
import org.quorate.analysis.paths.Endpoints;
import org.quorate.analysis.paths.Flow;
import org.quorate.compose.cabling.ConnectionPorts;
import org.quorate.model.ElementId;
import org.quorate.model.Machine;
import org.quorate.model.Network;
import org.quorate.model.Port;
import org.quorate.model.Ports;
import org.quorate.model.Primitive;
import org.quorate.model.VirtualMachine;
import org.quorate.model.edit.Edit;
import org.quorate.text.Count;
import org.quorate.text.Names;
import org.quorate.text.Ranges;

/// Connects to remote and guest nodes through another address that their machines already have, on a network with several ports.
final class UseRedundantAddress implements Cure {

    private static final int NAMED = 3;

    @Override
    public List<Candidate> against(Trouble trouble) {
        Set<ElementId> cut = new HashSet<>();
        trouble.cuts().filter(each -> each.route().flow().purpose() == Flow.Purpose.REMOTE_CONNECTION)
                .flatMap(each -> each.route().paths().stream()).forEach(path -> path.to().network().ifPresent(cut::add));
        List<Candidate> candidates = new ArrayList<>();
        for (Network network : trouble.topology().all(Network.class).filter(each -> !cut.isEmpty() && !cut.contains(each.id())).toList()) {
            moving(cut, network, trouble).ifPresent(candidates::add);
        }
        return candidates;
    }

    /// Changes all connections on the cut networks, because they have the same weakness.
    private static Optional<Candidate> moving(Set<ElementId> cut, Network network, Trouble trouble) {
        List<Primitive> connections = new ArrayList<>();
        List<String> nodes = new ArrayList<>();
        List<String> addresses = new ArrayList<>();
        for (Remote remote : trouble.facts().remotes()) {
            boolean isAffected = remote.writtenAddress().flatMap(Endpoints.of(trouble.facts())::network).filter(cut::contains).isPresent();
            Optional<String> address = trouble.topology().find(remote.node().machine(), Machine.class).filter(_ -> isAffected)
                    .flatMap(machine -> redundantAddress(machine, network));
            if (address.isPresent()) {
                Primitive written = trouble.topology().find(remote.resource().id(), Primitive.class).orElseThrow();
                connections.add(ConnectionPorts.withAddress(trouble.topology(), written, address.get()));
                nodes.add(remote.node().name());
                addresses.add(address.get());
            }
        }
        if (connections.isEmpty()) {
            return Optional.empty();
        }
        String label = "Connect to %s through %s on %s (%s)".formatted(Ranges.of(nodes),
                Count.form(nodes.size(), "its bonded address", "their bonded addresses"), network.name(), Names.listed(addresses, NAMED));
        return Optional.of(new Candidate(Edit.put(label, connections), Optional.of(connections.getFirst().id()), Candidate.Effort.OPTION));
    }

    /// A VM uses the ports of its host.
    private static Optional<String> redundantAddress(Machine machine, Network network) {
        List<Port> ports = Ports.on(machine, network.id());
        boolean isRedundant = PortBond.of(machine, network).exists() || machine instanceof VirtualMachine;
        return ports.stream().filter(port -> isRedundant && !port.isDynamic()).flatMap(port -> port.address().stream()).findFirst();
    }
}
