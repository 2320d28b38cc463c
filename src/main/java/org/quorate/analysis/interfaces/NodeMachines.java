package org.quorate.analysis.interfaces;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.quorate.analysis.Facts;
import org.quorate.analysis.addresses.Addresses;
import org.quorate.analysis.hardware.Part;
import org.quorate.analysis.nodes.Node;
import org.quorate.analysis.nodes.Remote;
import org.quorate.analysis.paths.Endpoints;
import org.quorate.model.ClusterNode;
import org.quorate.model.Machine;
import org.quorate.model.Port;
import org.quorate.model.Primitive;

/// Finds the nodes whose addresses belong to another machine than the one that the design states for them.
public final class NodeMachines {

    private final Facts facts;
    private final Map<Node, Machine> others = new LinkedHashMap<>();

    private NodeMachines(Facts facts) {
        this.facts = facts;
        facts.nodes().all().forEach(node -> add(node, addresses(node)));
    }

    public static NodeMachines of(Facts facts) {
        return facts.keep(NodeMachines.class, () -> new NodeMachines(facts));
    }

    private List<String> addresses(Node node) {
        return node.isClusterNode() ? facts.topology().find(node.element(), ClusterNode.class).map(ClusterNode::addresses).orElse(List.of())
                : facts.topology().find(node.element(), Primitive.class)
                        .flatMap(resource -> Remote.writtenAddressOf(facts.topology(), resource)).stream().toList();
    }

    /// A host can forward a port to a VM, so only a machine of the same kind counts.
    private void add(Node node, List<String> addresses) {
        facts.topology().find(node.machine(), Machine.class).ifPresent(stated -> {
            List<Part> owners =
                    addresses.stream().flatMap(address -> Endpoints.of(facts).addressBook().owners(address).stream()).distinct().toList();
            if (owners.size() == 1 && owners.getFirst().aspect() == Part.Aspect.WHOLE) {
                facts.topology().find(owners.getFirst().element(), stated.getClass())
                        .filter(owner -> !owner.id().equals(stated.id()) && hasPortWith(owner, addresses))
                        .ifPresent(owner -> others.put(node, owner));
            }
        });
    }

    /// An address that only repeats that of another node does not show which of the two is wrong.
    private static boolean hasPortWith(Machine machine, List<String> addresses) {
        return addresses.stream().anyMatch(machine.name()::equalsIgnoreCase) || machine.ports().stream()
                .flatMap(port -> port.fixedAddress().stream()).map(Addresses::plain)
                .anyMatch(own -> addresses.stream().map(Addresses::plain).anyMatch(own::equals));
    }

    public Optional<Machine> otherThanStated(Node node) {
        return Optional.ofNullable(others.get(node));
    }

    /// Returns the addresses that the stated machine of a misaddressed node has in the networks of the wrong ones.
    public List<String> statedAddresses(Node node) {
        List<Port> ports = otherThanStated(node).map(Machine::ports).orElse(List.of());
        List<String> written = addresses(node).stream().map(Addresses::plain).toList();
        List<Port> used = ports.stream().filter(port -> port.fixedAddress().map(Addresses::plain).filter(written::contains).isPresent())
                .toList();
        return facts.topology().find(node.machine(), Machine.class).stream().flatMap(machine -> machine.ports().stream())
                .filter(port -> used.stream().anyMatch(each -> each.network().equals(port.network())))
                .flatMap(port -> port.fixedAddress().stream()).map(Addresses::plain).toList();
    }

    public List<Node> misaddressed() {
        return List.copyOf(others.keySet());
    }
}
