package org.quorate.simulate.goal.search;

import java.util.List;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.fencing.FenceAgent;
import org.quorate.analysis.hardware.Part;
import org.quorate.analysis.nodes.Node;
import org.quorate.analysis.paths.Flow;
import org.quorate.analysis.paths.Flows;
import org.quorate.analysis.paths.Routes;
import org.quorate.model.Primitive;

/// Finds what needs a switch in a design that has none. Only traffic over a direct cable is known to need none.
record SwitchUsers(Facts facts) {

    /// Returns the cluster nodes, unless they have a Corosync link over a direct cable. Otherwise returns the quorum device, the other
    /// nodes and the resources whose traffic needs a switch.
    List<Part> withoutFenceDevices() {
        List<Node> nodes = facts.nodes().clusterNodes();
        boolean staysTogether = nodes.size() == 2
                && Flows.of(facts).membership(nodes.getFirst(), nodes.getLast()).stream().anyMatch(this::isDirect);
        if (!staysTogether) {
            return nodes.stream().map(node -> Part.of(node.element())).toList();
        }
        Stream<Part> others = facts.nodes().of(Node.Kind.REMOTE).map(node -> Part.of(node.element()));
        Stream<Part> resources = facts.topology().all(Primitive.class).filter(this::needsSwitch).map(each -> Part.of(each.id()));
        return Stream.of(facts.topology().quorumDevice().map(device -> Part.of(device.id())).stream(), others, resources)
                .flatMap(parts -> parts).toList();
    }

    /// Returns the fence devices that a node reaches over the network.
    Stream<Part> fenceDevices() {
        return facts.fencing().devices().stream().filter(device -> device.agent() != FenceAgent.WATCHDOG)
                .map(device -> Part.of(device.primitive().id()));
    }

    private boolean needsSwitch(Primitive resource) {
        return !Flows.of(facts).places(resource).stream()
                .flatMap(node -> Stream.concat(Flows.of(facts).of(resource, node).stream(), Flows.of(facts).toPeers(resource, node)
                        .stream()))
                .allMatch(this::isDirect);
    }

    private boolean isDirect(Flow flow) {
        return Routes.of(facts).of(flow).paths().stream().anyMatch(path -> path.isCabled() && path.assumptions().isEmpty());
    }
}
