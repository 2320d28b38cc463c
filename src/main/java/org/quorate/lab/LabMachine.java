package org.quorate.lab;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.quorate.address.IpAddress;
import org.quorate.agents.AgentTrait;
import org.quorate.analysis.Facts;
import org.quorate.analysis.addresses.Addresses;
import org.quorate.analysis.hardware.Part;
import org.quorate.analysis.nodes.Node;
import org.quorate.analysis.nodes.Remote;
import org.quorate.analysis.paths.Outage;
import org.quorate.model.ClusterNode;
import org.quorate.model.ElementId;
import org.quorate.model.Numbers;
import org.quorate.model.Primitive;

/// A machine of the lab: a node, or the qnetd host.
///
/// @param element the node or quorum device
/// @param place   its host, VM or site in the design
/// @param vm      the resource that starts it
/// @param port    the TCP port of pacemaker-remoted or qnetd
record LabMachine(int number, String name, Role role, ElementId element, Optional<ElementId> place, List<Address> addresses,
        Optional<String> vm, int port) {

    private static final int QNETD_PORT = 5403;

    enum Role {
        CLUSTER, REMOTE, GUEST, QNETD
    }

    /// @param written the address or host name in the design
    record Address(int link, String written, String ip) {

        /// A host name gets an address from the range that RFC 2544 reserves for tests.
        static Address of(int machine, int link, String written) {
            return new Address(link, written,
                    Addresses.isNumeric(written) ? written : "198.18.%d.%d".formatted(link + machine / 250 * 8, machine % 250 + 1));
        }

        boolean isIpv6() {
            return IpAddress.isV6(ip);
        }
    }

    /// Lists the machines in the order in which they boot.
    static List<LabMachine> of(Facts facts) {
        List<LabMachine> all = new ArrayList<>();
        facts.topology().quorumDevice().ifPresent(device -> all.add(new LabMachine(0,
                device.name().replaceAll("[^\\w.-]", "-") + (facts.nodes().find(device.name()).isPresent() ? "-qnetd" : ""), Role.QNETD,
                device.id(), device.place(), List.of(Address.of(0, 0, device.host().orElse("qnetd"))), Optional.empty(),
                Numbers.integer(device.net().getOrDefault("port", "")).orElse(QNETD_PORT))));
        for (Remote remote : facts.remotes()) {
            Node node = remote.node();
            boolean isGuest = node.kind() == Node.Kind.GUEST;
            all.add(new LabMachine(all.size(), node.name(), isGuest ? Role.GUEST : Role.REMOTE, node.element(), node.machine(),
                    List.of(Address.of(all.size(), 0, remote.writtenAddress().orElse(node.name()))),
                    isGuest ? Optional.of(remote.resource().name()) : vmResource(facts, node),
                    Numbers.integer(remote.port()).orElseGet(() -> Integer.valueOf(Remote.DEFAULT_PORT))));
        }
        for (Node node : facts.nodes().clusterNodes()) {
            List<String> written = addresses(facts, node, all.size());
            all.add(new LabMachine(all.size(), node.name(), Role.CLUSTER, node.element(), node.machine(),
                    IntStream.range(0, written.size()).filter(link -> !written.get(link).isEmpty())
                            .mapToObj(link -> Address.of(all.size(), link, written.get(link))).toList(), Optional.empty(), 0));
        }
        return List.copyOf(all);
    }

    /// Returns a cluster node's address on each link. A node without any gets test addresses, in the IP version of the other nodes.
    private static List<String> addresses(Facts facts, Node node, int number) {
        List<String> own = facts.topology().find(node.element(), ClusterNode.class).map(ClusterNode::addresses).orElse(List.of());
        if (!own.stream().allMatch(String::isBlank)) {
            return own;
        }
        List<String> model = facts.topology().all(ClusterNode.class).map(ClusterNode::addresses)
                .max(Comparator.comparingInt(List::size)).orElse(List.of());
        int links = Math.max(1, model.isEmpty() ? facts.topology().cluster().corosync().links().size() : model.size());
        return IntStream.range(0, links).mapToObj(link -> link < model.size() && model.get(link).contains(":")
                ? "2001:2:0:%x::%x".formatted(link, number + 1) : Address.of(number, link, "").ip()).toList();
    }

    static Optional<String> vmResource(Facts facts, Node node) {
        return facts.primitives(AgentTrait.MACHINE).filter(each -> node.machine().isPresent() && each.machine().equals(node.machine()))
                .map(Primitive::name).findFirst();
    }

    boolean isClusterNode() {
        return role == Role.CLUSTER;
    }

    boolean hasWatchdog(Facts facts) {
        return facts.sbd().isRunning() && (role == Role.CLUSTER || role == Role.REMOTE);
    }

    boolean is(Part part) {
        return part.equals(Part.of(element)) || place.map(Part::of).equals(Optional.of(part));
    }

    boolean works(Outage outage) {
        return outage.works(element) && place.map(outage::works).orElse(true);
    }
}
