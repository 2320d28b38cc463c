package org.quorate.compose.cabling;

import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import org.quorate.agents.AgentTrait;
import org.quorate.analysis.Facts;
import org.quorate.analysis.addresses.Addresses;
import org.quorate.analysis.paths.Links;
import org.quorate.model.ClusterNode;
import org.quorate.model.ElementId;
import org.quorate.model.Machine;
import org.quorate.model.Network;
import org.quorate.model.Port;
import org.quorate.model.Ports;
import org.quorate.model.Topology;

/// Finds the cluster networks that reach all cluster nodes, but carry no Corosync link.
public final class SpareRings {

    private SpareRings() {
    }

    public static List<Network> in(Topology topology) {
        List<ElementId> used = topology.cluster().corosync().links().stream().flatMap(link -> link.network().stream()).toList();
        return topology.all(Network.class).filter(network -> network.purpose() == Network.Purpose.CLUSTER)
                .filter(network -> !used.contains(network.id()) && reachesAllNodes(topology, network.id())).toList();
    }

    /// Returns the network that would end the dependence on a single link.
    public static Optional<Network> secondLink(Topology topology, Facts facts) {
        return in(topology).stream().filter(ring -> Links.of(facts).count() == 1 && linkFor(ring, facts).equals(OptionalInt.of(1)))
                .findFirst();
    }

    /// Whether there are cluster nodes, and each has a port on a network.
    public static boolean reachesAllNodes(Topology topology, ElementId network) {
        List<ClusterNode> nodes = topology.all(ClusterNode.class).toList();
        return !nodes.isEmpty() && nodes.stream().allMatch(node -> !ports(topology, node, network).isEmpty());
    }

    /// Returns the first link without a network whose addresses can be on a ring, or else the next link.
    /// Empty: Corosync or DLM cannot use another link.
    public static OptionalInt linkFor(Network ring, Facts facts) {
        int count = Links.of(facts).count();
        for (int link = 0; link < count; link++) {
            if (Links.of(facts).network(link).isEmpty() && canCarry(ring, link, facts.topology())) {
                return OptionalInt.of(link);
            }
        }
        return count == 0 ? OptionalInt.of(0) : nextLink(facts);
    }

    /// Returns the number of one more link. Empty: Corosync or DLM cannot use it.
    public static OptionalInt nextLink(Facts facts) {
        int count = Links.of(facts).count();
        boolean takesAnother = count < Links.of(facts).most() && facts.primitives(AgentTrait.LOCK_MANAGER).findAny().isEmpty()
                && !new KnownAddresses(facts.topology(), facts).bindsToNetwork();
        return takesAnother ? OptionalInt.of(count) : OptionalInt.empty();
    }

    private static boolean canCarry(Network ring, int link, Topology topology) {
        for (ClusterNode node : topology.all(ClusterNode.class).toList()) {
            Optional<String> address = KnownAddresses.onLink(node, link).filter(Addresses::isNumeric);
            List<String> own = ports(topology, node, ring.id()).stream().flatMap(port -> port.fixedAddress().stream()).toList();
            if (address.isPresent() && !own.contains(address.get())
                    && (!own.isEmpty() || !ring.subnet().flatMap(subnet -> Addresses.isIn(address.get(), subnet)).orElse(true))) {
                return false;
            }
        }
        return true;
    }

    private static List<Port> ports(Topology topology, ClusterNode node, ElementId network) {
        return topology.find(node.machine(), Machine.class).map(machine -> Ports.on(machine, network)).orElse(List.of());
    }
}
