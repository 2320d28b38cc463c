package org.quorate.advice.cure;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.quorate.advice.cure.Candidate.Effort;
import org.quorate.analysis.hardware.Part;
import org.quorate.analysis.nodes.Node;
import org.quorate.analysis.paths.Links;
import org.quorate.compose.cabling.NewRing;
import org.quorate.compose.cabling.SpareRings;
import org.quorate.compose.consequences.NewLinks;
import org.quorate.model.ClusterNode;
import org.quorate.model.Machine;
import org.quorate.model.Network;
import org.quorate.model.PhysicalElement;
import org.quorate.model.Port;
import org.quorate.model.Ports;
import org.quorate.model.Switch;
import org.quorate.model.edit.Edit;

/// Another way between cluster nodes that no longer hear each other: one more corosync link, over a network that they have anyway or over one of
/// its own.
///
/// Source: corosync.conf(5), `linknumber`: up to eight links, with knet only
final class AddLink implements Cure {

    @Override
    public List<Candidate> against(Trouble trouble) {
        boolean parted = trouble.outcomes().stream().anyMatch(outcome -> outcome.partitions().size() > 1);
        return !parted ? List.of() : links(trouble).toList();
    }

    private static Stream<Candidate> links(Trouble trouble) {
        Links links = Links.of(trouble.facts());
        OptionalInt next = SpareRings.nextLink(trouble.facts());
        if (links.count() == 0 || next.isEmpty() || !links.isKnet()) {
            return Stream.of();
        }
        int number = next.getAsInt();
        List<Candidate> candidates = new ArrayList<>();
        trouble.topology().all(Network.class).filter(network -> isShared(network, trouble) && hasAddresses(network, trouble))
                .map(network -> Candidate.of("Add Corosync link %d on network %s".formatted(number, network.name()),
                        Optional.of(network.id()), effort(network), design -> NewLinks.linked(design, number, network)))
                .forEach(candidates::add);
        // The failure of a switch also cuts its other networks, so AddSwitch decides between a link and bonds.
        if (trouble.cutting(Switch.class).findAny().isEmpty()) {
            NewRing.of(trouble.design(), trouble.facts()).ifPresent(ring -> candidates.add(overNewRing(ring, trouble)));
        }
        return candidates.stream();
    }

    private static Candidate overNewRing(NewRing ring, Trouble trouble) {
        EditSequence edits = new EditSequence(trouble);
        edits.apply(Edit.of("", design -> ring.cabled(design, Optional.empty())));
        trouble.topology().all(Switch.class).max(Comparator.comparing(each -> each.place().isPresent()))
                .ifPresent(peer -> installSwitches(edits, peer));
        Edit cabling = edits.edit("Add Corosync link %d on a separate network".formatted(ring.link()));
        return new Candidate(NewLink.over(ring, cabling), Optional.empty(), Effort.EQUIPMENT);
    }

    /// Gives the new switches a location and power, if their peer has them.
    private static void installSwitches(EditSequence edits, Switch peer) {
        for (PhysicalElement added : edits.added()) {
            if (added instanceof Switch device) {
                edits.addSpare(device.withPlace(device.place().or(peer::place)), peer);
            }
        }
    }

    /// Whether each node has an address of its own on a network, or the design states no addresses of nodes.
    private static boolean hasAddresses(Network network, Trouble trouble) {
        List<Node> nodes = trouble.facts().nodes().clusterNodes();
        return trouble.topology().all(ClusterNode.class).allMatch(node -> node.addresses().isEmpty())
                || nodes.stream().flatMap(node -> address(network, node, trouble).stream()).distinct().count() == nodes.size();
    }

    private static Optional<String> address(Network network, Node node, Trouble trouble) {
        return trouble.topology().find(node.machine(), Machine.class).stream().flatMap(machine -> Ports.on(machine, network.id()).stream())
                .flatMap(port -> port.fixedAddress().stream()).findFirst();
    }

    /// Corosync is sensitive to latency, so moving a cable is better than sharing a network with clients or storage.
    private static Effort effort(Network network) {
        return network.purpose() == Network.Purpose.CLUSTER ? Effort.CONFIGURATION : Effort.EQUIPMENT;
    }

    /// every cluster node is on it, and no link uses it
    private static boolean isShared(Network network, Trouble trouble) {
        Links links = Links.of(trouble.facts());
        boolean used = IntStream.range(0, links.count()).anyMatch(number -> links.network(number).equals(Optional.of(network.id())));
        return !used && trouble.facts().nodes().clusterNodes().stream().allMatch(node -> isOn(network, node, trouble));
    }

    private static boolean isOn(Network network, Node node, Trouble trouble) {
        Optional<Machine> machine = Links.of(trouble.facts()).plugged(node.machine());
        List<Port> ports = machine.map(Machine::ports).orElse(List.of());
        return IntStream.range(0, ports.size()).anyMatch(i -> ports.get(i).network().equals(network.id())
                && (!trouble.outage().works(node) || trouble.outage().works(Part.port(machine.orElseThrow().id(), i + 1))));
    }
}
