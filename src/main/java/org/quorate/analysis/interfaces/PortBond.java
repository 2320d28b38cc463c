package org.quorate.analysis.interfaces;

import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import org.quorate.analysis.Facts;
import org.quorate.analysis.nodes.Node;
import org.quorate.analysis.paths.Attachment;
import org.quorate.analysis.paths.Flows;
import org.quorate.model.Element;
import org.quorate.model.ElementId;
import org.quorate.model.Host;
import org.quorate.model.Network;
import org.quorate.model.Port;
import org.quorate.model.Ports;

/// The ports of one device on one network. Several ports form a bond, because a path needs only one of them.
///
/// The `bonded` flag of a network decides only where the design shows no cable, as after an import.
///
/// @param switches   the switch of each port; empty: not known
/// @param isDeclared whether the network is marked as bonded
public record PortBond(List<Optional<ElementId>> switches, boolean isDeclared) {

    public PortBond {
        switches = List.copyOf(switches);
    }

    public static PortBond of(Element device, Network network) {
        return of(Ports.of(device), network);
    }

    /// @param ports those of one device, on any networks
    public static PortBond of(List<Port> ports, Network network) {
        return new PortBond(ports.stream().filter(port -> port.network().equals(network.id())).map(Port::through).toList(),
                network.bonded());
    }

    /// Returns the ports that predictions use for the first Corosync link of a node. Those of a VM include the ports of its host.
    public static PortBond ofFirstLink(Facts facts, Node node, Network network) {
        List<Attachment> ends = Flows.of(facts).membership(node, node).getFirst().source().attachments();
        List<Optional<ElementId>> peers = ends.stream().filter(end -> end.network().equals(network.id())).map(Attachment::through).toList();
        // Direct cables use no switch, and only those to one host can replace each other.
        OptionalInt fewestCables = peers.stream().filter(peer -> facts.topology().find(peer, Host.class).isPresent())
                .mapToInt(peer -> Collections.frequency(peers, peer)).min();
        return fewestCables.isEmpty() ? new PortBond(peers, network.bonded())
                : new PortBond(Collections.nCopies(fewestCables.getAsInt(), Optional.empty()), false);
    }

    public boolean exists() {
        return hasSeveralPorts() || (isDeclared && switches.stream().allMatch(Optional::isEmpty));
    }

    /// Whether cables or the flag show the bond. Two ports without either can also be two interfaces whose details are missing.
    public boolean isCertain() {
        return exists() && (isDeclared || switches.stream().anyMatch(Optional::isPresent));
    }

    public boolean hasSeveralPorts() {
        return switches.size() > 1;
    }

    /// Returns the switch that all ports of a bond are connected to.
    public Optional<ElementId> onlySwitch() {
        return hasSeveralPorts() && switches.stream().allMatch(switches.getFirst()::equals) ? switches.getFirst() : Optional.empty();
    }

    /// Whether the ports are known to be connected to different switches.
    public boolean spansSwitches() {
        return switches.stream().flatMap(Optional::stream).distinct().count() > 1;
    }
}
