package org.quorate.export.pcs;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.quorate.analysis.Facts;
import org.quorate.analysis.fencing.FenceAgent;
import org.quorate.analysis.fencing.FenceDevice;
import org.quorate.analysis.nodes.Node;
import org.quorate.analysis.nodes.NodeIds;
import org.quorate.cib.XmlElement;
import org.quorate.export.change.HardwareMatch;
import org.quorate.fencing.FenceEndpoint;
import org.quorate.model.ClusterNode;
import org.quorate.model.Host;
import org.quorate.model.Machine;
import org.quorate.model.Port;
import org.quorate.model.Topology;
import org.quorate.simulate.Status;
import org.quorate.simulate.schedule.ClusterState;
import org.quorate.simulate.schedule.FreshStart;
import org.quorate.simulate.schedule.LiveClusterState;
import org.quorate.simulate.schedule.NodeState;
import org.quorate.simulate.schedule.Startup;
import org.quorate.text.Names;

/// The cluster nodes that a change removes: what new nodes take over from them, and what stops if they leave before the push.
///
/// @param names of the nodes that leave
record Departure(Facts before, Facts after, List<String> names) {

    /// A design that lists no cluster nodes leaves them as they are.
    static Departure between(Facts before, Facts after) {
        List<String> staying = after.topology().all(ClusterNode.class).map(ClusterNode::name).toList();
        return new Departure(before, after, before.nodes().clusterNodes().stream().map(Node::name)
                .filter(name -> !staying.isEmpty() && !staying.contains(name)).toList());
    }

    /// Says why the nodes cannot stay until the push, as the end of a sentence; empty if nothing of theirs is needed before.
    Optional<String> reuse() {
        for (ClusterNode old : nodes()) {
            for (ClusterNode node : newNodes()) {
                Optional<String> reason = sharedHardware(old, node).map(what -> "%s reuses the %s of %s".formatted(node.name(), what,
                        old.name()));
                if (reason.isPresent()) {
                    return reason;
                }
            }
        }
        return reusedDevice().or(this::reusedId);
    }

    /// A new node that gets addresses of a leaving one.
    record Takeover(String old, String heir, List<String> addresses) {

        ManualStep step() {
            return ManualStep.before("Unless they are the same machine, shut down %s and keep it off. Then give %s to %s."
                    .formatted(old, Names.listed(addresses, addresses.size()), heir));
        }
    }

    /// Omits the nodes that are known to be on the same machine.
    List<Takeover> takeovers() {
        List<Takeover> takeovers = new ArrayList<>();
        for (ClusterNode old : nodes()) {
            for (ClusterNode node : newNodes()) {
                List<String> shared = sharedAddresses(old, node);
                if (!shared.isEmpty() && !isSameMachine(old, node)) {
                    takeovers.add(new Takeover(old.name(), node.name(), shared));
                }
            }
        }
        return takeovers;
    }

    /// Whether a new node has the machine or an address of one that leaves, so that it cannot be checked before.
    boolean isTakenOverBy(String name) {
        Optional<ClusterNode> node = after.topology().named(ClusterNode.class, name);
        return node.isPresent() && nodes().stream().anyMatch(old -> sharedHardware(old, node.get()).isPresent());
    }

    /// Returns the services that run before and after the change, but that the earlier configuration cannot place without the nodes.
    ///
    /// @param start the earlier design, with its status if there is one
    List<String> strandedServices(Facts start) {
        if (names.isEmpty()) {
            return List.of();
        }
        Optional<Startup> reported = start.observed().orElse(null) instanceof Status(XmlElement cib, _, _)
                ? Optional.of(LiveClusterState.asReported(start, cib).start()) : Optional.empty();
        Startup initial = reported.orElseGet(() -> FreshStart.unblocked(start).startup());
        Map<String, UnaryOperator<NodeState>> standby = new HashMap<>();
        names.forEach(name -> standby.put(name, node -> node.resting(true, false)));
        ClusterState draining = initial.state().with(standby);
        Set<String> stranded = running(initial);
        stranded.removeAll(running(reported.isPresent() ? Startup.asReported(draining) : Startup.from(draining)));
        before.topology().fenceDevices().forEach(device -> stranded.remove(device.name()));
        stranded.removeIf(name -> !after.resources().exists(name));
        if (!stranded.isEmpty()) {
            stranded.retainAll(running(FreshStart.unblocked(after).startup()));
        }
        return List.copyOf(stranded);
    }

    private static Set<String> running(Startup cluster) {
        Set<String> resources = new LinkedHashSet<>();
        cluster.assignment().places().forEach((instance, placed) -> {
            if (placed.runs()) {
                resources.add(cluster.state().problem().configured(instance));
            }
        });
        return resources;
    }

    List<ClusterNode> nodes() {
        return before.topology().all(ClusterNode.class).filter(node -> names.contains(node.name())).toList();
    }

    /// The fence devices of the earlier design that can fence one of the nodes.
    List<FenceDevice> devices() {
        return before.fencing().devices().stream().filter(device -> !device.listed() || !targets(device).isEmpty()).toList();
    }

    /// The leaving nodes that a device names.
    List<String> targets(FenceDevice device) {
        return names.stream().filter(name -> device.targets().stream().anyMatch(name::equalsIgnoreCase)).toList();
    }

    private List<ClusterNode> newNodes() {
        return after.topology().all(ClusterNode.class).filter(node -> before.topology().named(ClusterNode.class, node.name()).isEmpty())
                .toList();
    }

    private Optional<String> sharedHardware(ClusterNode old, ClusterNode node) {
        if (isSameMachine(old, node)) {
            return Optional.of("machine");
        }
        return sharedAddresses(old, node).isEmpty() ? Optional.empty() : Optional.of("address");
    }

    private boolean isSameMachine(ClusterNode old, ClusterNode node) {
        HardwareMatch match = new HardwareMatch(before.topology(), after.topology());
        return old.machine().isPresent() && old.machine().map(match::successor).equals(node.machine());
    }

    private List<String> sharedAddresses(ClusterNode old, ClusterNode node) {
        return addresses(old, before.topology()).stream().filter(addresses(node, after.topology())::contains).sorted().toList();
    }

    private static Set<String> addresses(ClusterNode node, Topology topology) {
        List<Port> ports = new ArrayList<>();
        topology.find(node.machine(), Machine.class).ifPresent(machine -> ports.addAll(machine.ports()));
        topology.find(node.machine(), Host.class).flatMap(Host::bmcPort).ifPresent(ports::add);
        Set<String> addresses = new HashSet<>(node.addresses());
        ports.forEach(port -> port.fixedAddress().ifPresent(addresses::add));
        addresses.removeIf(String::isBlank);
        return addresses;
    }

    /// A device that keeps its name must still reach the old node, and none may switch that node's power in the name of a new one.
    private Optional<String> reusedDevice() {
        for (FenceDevice old : devices()) {
            for (FenceDevice device : after.fencing().devices()) {
                boolean isSameUnit = unit(old).equals(unit(device));
                if (isSameUnit ? switchesSamePower(old, device) : device.name().equals(old.name())) {
                    return Optional.of("the change reuses the fence device " + old.name());
                }
            }
        }
        return Optional.empty();
    }

    private boolean switchesSamePower(FenceDevice old, FenceDevice device) {
        List<String> ports = targets(old).stream().flatMap(name -> old.ports(name).stream()).toList();
        boolean isSameBmc = old.agent() == FenceAgent.CONTROLLER && old.address().isPresent() && ports.isEmpty();
        return newNodes().stream().map(ClusterNode::name).filter(device.targets()::contains)
                .anyMatch(name -> isSameBmc || !Collections.disjoint(device.ports(name), ports));
    }

    private static List<Object> unit(FenceDevice device) {
        return List.of(device.primitive().agent(), device.address(), FenceEndpoint.bmcSelector(device.primitive()));
    }

    private Optional<String> reusedId() {
        Map<String, String> owners = new HashMap<>();
        nodes().forEach(old -> owners.put(NodeIds.of(before.topology()).get(old.id()), old.name()));
        for (ClusterNode node : newNodes()) {
            String owner = owners.get(NodeIds.of(after.topology()).get(node.id()));
            if (owner != null) {
                return Optional.of("%s reuses the node id of %s. To avoid that, give %1$s an unused nodeId".formatted(node.name(), owner));
            }
        }
        return Optional.empty();
    }
}
