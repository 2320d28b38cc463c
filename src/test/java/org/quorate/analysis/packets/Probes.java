package org.quorate.analysis.packets;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.fencing.FenceDevice;
import org.quorate.analysis.hardware.Part;
import org.quorate.analysis.nodes.Node;
import org.quorate.analysis.nodes.Remote;
import org.quorate.analysis.packets.Bridges.Bridge;
import org.quorate.analysis.packets.Bridges.Packet;
import org.quorate.analysis.paths.Flow;
import org.quorate.analysis.paths.Flow.Purpose;
import org.quorate.analysis.paths.Flows;
import org.quorate.model.ClusterNode;
import org.quorate.model.Network;
import org.quorate.model.Primitive;
import org.quorate.model.QuorumDevice;
import org.quorate.model.SharedStorage;
import org.quorate.model.Topology;

/// Pairs the flows of a [RandomCabling] with packets. The ends of a packet come from the design, not from the flow.
final class Probes {

    /// @param packets alternatives; empty: the flow is routed
    record Probe(Function<Flows, Flow> flow, List<Packet> packets) {}

    private final Facts facts;
    private final Topology topology;
    private final Installation installation;
    private final List<Probe> probes = new ArrayList<>();

    private Probes(Facts facts, Installation installation) {
        this.facts = facts;
        this.installation = installation;
        topology = facts.topology();
    }

    static List<Probe> of(Facts facts, Installation installation, String hostOfGuest) {
        Probes all = new Probes(facts, installation);
        facts.nodes().clusterNodes().forEach(node -> all.addCluster(node, node.name().equals(hostOfGuest)));
        facts.nodes().all().forEach(all::addResources);
        return all.probes;
    }

    private void addCluster(Node node, boolean runsGuest) {
        for (Node peer : facts.nodes().clusterNodes().stream().filter(each -> !each.equals(node)).toList()) {
            List<String> addresses = topology.named(ClusterNode.class, peer.name()).orElseThrow().addresses();
            addresses.forEach(address -> add(flows -> flows.membership(node, peer).get(addresses.indexOf(address)), to(address, node)));
        }
        add(flows -> flows.quorumDevice(node).orElseThrow(), to(topology.quorumDevice().flatMap(QuorumDevice::host).orElseThrow(), node));
        add(flows -> flows.sbd(node, "/dev/sbd"), toVolume("array2", node));
        for (Remote remote : facts.remotes()) {
            if (runsGuest || remote.node().kind() == Node.Kind.REMOTE) {
                add(flows -> flows.remoteConnection(node, remote), to(remote.writtenAddress().orElseThrow(), node));
            }
        }
        Node target = facts.nodes().find("n1").orElseThrow();
        for (FenceDevice device : facts.fencing().devices()) {
            add(flows -> flows.fencing(node, device, target).orElseThrow(), to(parameter(device.name(), "ip"), node));
        }
    }

    private void addResources(Node node) {
        add(flow("mount", Purpose.STORAGE, node), toVolume("array1", node));
        add(flow("nfs", Purpose.STORAGE, node), to(parameter("nfs", "device").replace(":/export", ""), node));
        add(flow("ping", Purpose.CONNECTIVITY_TEST, node), toOutside(parameter("ping", "host_list"), node));
        add(flow("vip", Purpose.CLIENTS, node), toOutside(parameter("vip", "ip"), node).stream().map(Packet::reversed).toList());
    }

    private Function<Flows, Flow> flow(String resource, Purpose purpose, Node node) {
        return flows -> flows.of(resource(resource), node).stream().filter(each -> each.purpose() == purpose).findFirst().orElseThrow();
    }

    private List<Packet> to(String address, Node node) {
        return packet(node, installation.owner(address), network(address)).toList();
    }

    private List<Packet> toOutside(String address, Node node) {
        return installation.outside().stream().flatMap(core -> packet(node, core, network(address))).toList();
    }

    private List<Packet> toVolume(String array, Node node) {
        SharedStorage storage = topology.named(SharedStorage.class, array).orElseThrow();
        List<List<Packet>> byCopy = Stream.concat(Stream.of(storage.id()), storage.luns().getFirst().mirrors().stream())
                .map(copy -> topology.all(Network.class).flatMap(network -> packet(node, Part.of(copy), network)).toList()).toList();
        return byCopy.contains(List.of()) ? List.of() : byCopy.stream().flatMap(List::stream).toList();
    }

    private Stream<Packet> packet(Node node, Part destination, Network network) {
        Bridge from = installation.of(Part.of(node.machine().orElseThrow())).get(network.id());
        Bridge to = installation.of(destination).get(network.id());
        return from == null || to == null ? Stream.empty() : Stream.of(new Packet(from, to));
    }

    private Network network(String address) {
        return topology.named(Network.class, "net" + address.split("\\.", -1)[2]).orElseThrow();
    }

    private String parameter(String resource, String name) {
        return resource(resource).parameter(name).orElseThrow();
    }

    private Primitive resource(String name) {
        return topology.named(Primitive.class, name).orElseThrow();
    }

    private void add(Function<Flows, Flow> flow, List<Packet> packets) {
        probes.add(new Probe(flow, packets));
    }
}
