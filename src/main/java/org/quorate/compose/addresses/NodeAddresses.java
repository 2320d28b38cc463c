package org.quorate.compose.addresses;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.quorate.analysis.nodes.Remote;
import org.quorate.compose.cabling.ConnectionPorts;
import org.quorate.model.ClusterNode;
import org.quorate.model.Design;
import org.quorate.model.Element;
import org.quorate.model.Machine;
import org.quorate.model.Port;
import org.quorate.model.Primitive;
import org.quorate.model.Topology;
import org.quorate.model.edit.Edit;

/// Keeps the Corosync address or connection address of a node equal to the address of the port that it uses.
public final class NodeAddresses {

    private NodeAddresses() {
    }

    /// Gives each node the new addresses of its ports. A node that the edit has changed itself stays as it is.
    public static Design followPorts(Design before, Design after) {
        List<Element> changed = new ArrayList<>();
        for (ClusterNode node : before.topology().all(ClusterNode.class).toList()) {
            List<Port> oldPorts = ports(before, node);
            List<Port> newPorts = ports(after, node);
            if (!oldPorts.equals(newPorts) && after.topology().find(node.id()).equals(Optional.of(node))) {
                changed.add(node.withAddresses(node.addresses().stream().map(each -> followed(each, oldPorts, newPorts)).toList()));
            }
        }
        for (Primitive resource : before.topology().all(Primitive.class).toList()) {
            if (before.topology().isRemoteConnection(resource) || resource.guestNode().isPresent()) {
                followConnection(resource, before.topology(), after.topology()).ifPresent(changed::add);
            }
        }
        return changed.isEmpty() ? after : Edit.put("", changed).apply(after);
    }

    /// Returns the resource with the new address of its port, or the machine with the new address of its connection.
    private static Optional<Element> followConnection(Primitive old, Topology before, Topology after) {
        Optional<String> address = Remote.writtenAddressOf(before, old);
        Optional<Primitive> resource = after.find(old.id(), Primitive.class).filter(now -> now.machine().equals(old.machine()));
        Optional<Machine> machine = after.find(old.machine(), Machine.class);
        if (address.isEmpty() || resource.isEmpty() || machine.isEmpty()) {
            return Optional.empty();
        }
        List<Port> oldPorts = before.find(old.machine(), Machine.class).map(Machine::ports).orElse(List.of());
        Optional<String> written = Remote.writtenAddressOf(before, resource.get());
        if (written.equals(address)) {
            String followed = followed(address.get(), oldPorts, machine.get().ports());
            return followed.equals(address.get())
                    ? Optional.empty() : Optional.of(ConnectionPorts.withAddress(after, resource.get(), followed));
        }
        return written.filter(_ -> withAddress(machine.get().ports(), address.get()).isPresent())
                .map(now -> new ConnectionPorts(after).following(machine.get(), address, now));
    }

    private static List<Port> ports(Design design, ClusterNode node) {
        return design.topology().find(node.machine(), Machine.class).map(Machine::ports).orElse(List.of());
    }

    /// The node keeps its address if a port still has it, or if its port is removed, has no fixed address or joins another network.
    private static String followed(String address, List<Port> oldPorts, List<Port> newPorts) {
        Optional<Port> used = withAddress(oldPorts, address);
        if (used.isEmpty() || withAddress(newPorts, address).isPresent()) {
            return address;
        }
        List<Port> oldOnNetwork = onNetworkOf(used.get(), oldPorts);
        List<Port> newOnNetwork = onNetworkOf(used.get(), newPorts);
        if (oldOnNetwork.size() != newOnNetwork.size()) {
            return address;
        }
        return newOnNetwork.get(oldOnNetwork.indexOf(used.get())).fixedAddress().orElse(address);
    }

    private static Optional<Port> withAddress(List<Port> ports, String address) {
        return ports.stream().filter(port -> port.fixedAddress().equals(Optional.of(address))).findFirst();
    }

    private static List<Port> onNetworkOf(Port port, List<Port> ports) {
        return ports.stream().filter(each -> each.network().equals(port.network())).toList();
    }
}
