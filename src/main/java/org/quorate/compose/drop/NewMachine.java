package org.quorate.compose.drop;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.quorate.analysis.addresses.Addresses;
import org.quorate.analysis.failover.Reconnection;
import org.quorate.analysis.nodes.MachineRole;
import org.quorate.analysis.nodes.Remote;
import org.quorate.analysis.paths.Endpoints;
import org.quorate.analysis.paths.Links;
import org.quorate.compose.Draft;
import org.quorate.compose.Fresh;
import org.quorate.compose.Offer;
import org.quorate.compose.Verdict;
import org.quorate.compose.Words;
import org.quorate.compose.cabling.BondAddress;
import org.quorate.compose.cabling.ConnectionPorts;
import org.quorate.compose.cabling.PeerPorts;
import org.quorate.fencing.ReconnectDefaults;
import org.quorate.model.AgentName;
import org.quorate.model.ClusterNode;
import org.quorate.model.Components;
import org.quorate.model.Corosync;
import org.quorate.model.Element;
import org.quorate.model.ElementId;
import org.quorate.model.Foreign;
import org.quorate.model.Host;
import org.quorate.model.Machine;
import org.quorate.model.ManagementController;
import org.quorate.model.Nv;
import org.quorate.model.NvSet;
import org.quorate.model.Operation;
import org.quorate.model.Pdu;
import org.quorate.model.Port;
import org.quorate.model.Ports;
import org.quorate.model.PowerSupply;
import org.quorate.model.Primitive;
import org.quorate.model.Switch;
import org.quorate.model.Topology;
import org.quorate.model.VirtualMachine;
import org.quorate.model.edit.Edit;

/// Hosts from the palette and what they are in the cluster. A new host is like the last one of its role (cores, memory,
/// watchdog, hypervisor, whether it has a controller) and draws from the PDUs of the rack that it is dropped on.
public final class NewMachine {

    private final Draft draft;
    private final Fresh fresh;

    NewMachine(Draft draft) {
        this.draft = draft;
        this.fresh = draft.fresh();
    }

    Verdict host(Optional<Element> onto) {
        if (onto.isPresent() && draft.placeOf(onto.get()).isEmpty()) {
            return Verdict.refused("A host cannot be placed in " + Words.a(draft, onto.get()));
        }
        String name = fresh.next(draft.all(Host.class).map(Host::name), "host1");
        Optional<Element> place = onto.flatMap(draft::placeOf);
        return Verdict.of(adding("Add host " + name, name + " becomes a host outside the cluster" + where(place),
                newHost(name, place, MachineRole.OUTSIDE, List.of())));
    }

    /// Returns a host outside the cluster, in the place and on the networks of another host.
    public static Offer beside(Draft draft, Host peer, String wantedName) {
        NewMachine machines = new NewMachine(draft);
        String name = machines.fresh.wanted(wantedName);
        Host host = machines.newHost(name, peer.place().flatMap(draft.topology()::find), MachineRole.OUTSIDE, List.of());
        return adding("Add host " + name, name + " becomes a host beside " + peer.name(),
                host.withPorts(PeerPorts.of(peer, host, draft.topology())));
    }

    Verdict clusterNode(Optional<Element> onto) {
        if (onto.isPresent() && onto.get() instanceof Machine machine) {
            return spare(machine, MachineRole.MEMBER).orElseGet(() -> Verdict.of(named(Offer.adding("Use " + machine.name() + " as cluster node",
                    machine.name() + " becomes a cluster node with 1 vote", List.of(node(fresh.forNode(machine.name()), machine.id(), addresses(machine)))))));
        }
        Optional<Element> place = onto.flatMap(draft::placeOf);
        if (onto.isPresent() && place.isEmpty()) {
            return Verdict.refused("A cluster node cannot be placed in " + Words.a(draft, onto.get()));
        }
        String name = fresh.next(draft.all(ClusterNode.class).filter(node -> !isVm(node.machine())).map(ClusterNode::name), "node1");
        List<String> addresses = addresses();
        Host host = newHost(name, place, MachineRole.MEMBER, addresses);
        return Verdict.of(named(adding("Add cluster node " + name, name + " becomes a cluster node with 1 vote" + where(place),
                host, node(name, host.id(), addresses))));
    }

    /// Nodes in VMs are numbered separately.
    private boolean isVm(Optional<ElementId> machine) {
        return draft.topology().find(machine, VirtualMachine.class).isPresent();
    }

    private static Offer adding(String label, String effect, Host host, Element... onIt) {
        return Offer.adding(label, effect, Stream.concat(Stream.of(host), Stream.of(onIt)).toList());
    }

    /// A cluster without a name cannot be set up, so its first node gives it one.
    private static Offer named(Offer offer) {
        return new Offer(offer.effect(), offer.edit().then(Edit.of("", design -> {
            Topology topology = design.topology();
            return topology.cluster().name().isBlank() ? design.withTopology(topology.withCluster(topology.cluster().withName("cluster"))) : design;
        })), offer.shows());
    }

    Verdict remoteNode(Optional<Element> onto) {
        if (onto.isPresent() && onto.get() instanceof Machine machine) {
            return spare(machine, MachineRole.REMOTE).orElseGet(() -> Verdict.of(Offer.adding("Use " + machine.name() + " as remote node",
                    machine.name() + " becomes a remote node: no vote", List.of(connection(fresh.forNode(machine.name()), machine.id())))));
        }
        Optional<Element> place = onto.flatMap(draft::placeOf);
        if (onto.isPresent() && place.isEmpty()) {
            return Verdict.refused("A remote node cannot be placed in " + Words.a(draft, onto.get()));
        }
        String name = fresh.next(draft.all(Primitive.class)
                .filter(each -> draft.topology().isRemoteConnection(each) && !isVm(each.machine()))
                .map(Primitive::name), "remote1");
        Host host = newHost(name, place, MachineRole.REMOTE, List.of());
        Primitive connection = connection(name, host.id());
        return Verdict.of(adding("Add remote node " + name, name + " becomes a remote node" + where(place) + ": no vote",
                withConnectionPort(withPeerPorts(host), connection), connection));
    }

    /// A remote node needs no Corosync link, so the last remote node shows which networks it needs.
    private Host withPeerPorts(Host host) {
        return lastHost(MachineRole.REMOTE).filter(peer -> !peer.ports().isEmpty())
                .map(peer -> host.withPorts(PeerPorts.of(peer, host, draft.topology()))).orElse(host);
    }

    Optional<Host> lastHost(MachineRole role) {
        return draft.all(Host.class).filter(host -> draft.role(host) == role).reduce((_, last) -> last);
    }

    /// A host that has ports also needs one in the network of its connection address.
    private Host withConnectionPort(Host host, Primitive connection) {
        Optional<String> address = Remote.writtenAddressOf(draft.topology(), connection);
        Optional<ElementId> network = address.flatMap(Endpoints.of(draft.facts())::network);
        if (network.isEmpty() || host.ports().isEmpty()) {
            return host;
        }
        if (!Ports.on(host, network.get()).isEmpty()) {
            return host.withPorts(BondAddress.set(host.ports(), network.get(), Optional.empty(), address.orElseThrow()));
        }
        Port port = new Port(network.get(), onlySwitch(network.get()), address);
        return host.withPorts(Stream.concat(host.ports().stream(), Stream.of(port)).toList());
    }

    /// Refused unless the machine has no role in the cluster yet.
    private Optional<Verdict> spare(Machine machine, MachineRole wanted) {
        MachineRole role = draft.role(machine);
        if (role == MachineRole.OUTSIDE) {
            return Optional.empty();
        }
        String present = Words.aRole(role);
        return Optional.of(Verdict.refused(role == wanted ? machine.name() + " is already " + present
                : machine.name() + " is " + present + "; it cannot be " + Words.aRole(wanted) + " as well"));
    }

    /// The full stack on a machine.
    ClusterNode node(String name, ElementId machine, List<String> addresses) {
        ClusterNode node = new ClusterNode(fresh.id(ClusterNode.class, name), name, Optional.of(fresh.nodeId()), Optional.of(machine),
                addresses, Optional.empty(), List.of(), List.of(), Foreign.NONE);
        return withCommonPlatform(node, draft.design().topology());
    }

    /// Gives a new node the platform that all existing cluster nodes state, unless it has its own.
    public static ClusterNode withCommonPlatform(ClusterNode node, Topology topology) {
        List<Optional<String>> platforms = topology.all(ClusterNode.class).map(ClusterNode::platform).distinct().toList();
        return platforms.size() == 1 && node.platform().isEmpty() ? Components.with(node, "platform", platforms.getFirst()) : node;
    }

    /// `pacemaker_remote` on a machine: the connection resource has the node's name.
    ///
    /// Source: Pacemaker Remote, "Remote Nodes"; the times are what `pcs cluster node add-remote` writes
    Primitive connection(String name, ElementId machine) {
        List<String> row = draft.all(Primitive.class).filter(draft.topology()::isRemoteConnection)
                .flatMap(p -> p.parameter("server").stream()).toList();
        Optional<String> server = portAddress(machine).or(() -> fresh.address(row));
        return connection(fresh.id(Primitive.class, name), name, machine, server, draft.all(ClusterNode.class).count());
    }

    static Primitive connection(ElementId id, String name, ElementId machine, Optional<String> server, long clusterNodes) {
        List<Nv> parameters = new ArrayList<>();
        server.ifPresent(address -> parameters.add(Nv.of("server", address)));
        parameters.add(Nv.of(Reconnection.INTERVAL, ReconnectDefaults.interval(clusterNodes)));
        return new Primitive(id, name, AgentName.ocf("pacemaker", "remote"), Optional.empty(), List.of(NvSet.of(parameters)), List.of(), List.of(),
                List.of(Operation.of("monitor", "30s", Map.of("timeout", "30s")), Operation.of("start", "0s", Map.of("timeout", "60s")),
                        Operation.of("stop", "0s", Map.of("timeout", "60s"))),
                Optional.of(machine), Optional.empty(), Foreign.NONE);
    }

    /// The address of a machine that suits a connection best; empty if its ports have none.
    Optional<String> portAddress(ElementId machine) {
        return draft.find(machine, Machine.class).flatMap(new ConnectionPorts(draft.topology())::portAddress);
    }

    /// The address that a machine's port has in the network of a corosync link.
    Optional<String> portAddress(Machine machine, int link) {
        return Links.of(draft.facts()).network(link).stream().flatMap(network -> Ports.on(machine, network).stream())
                .flatMap(port -> port.fixedAddress().stream()).map(Addresses::plain).findFirst();
    }

    /// The same as [#addresses()] for a machine that exists. The addresses of its ports come first.
    List<String> addresses(Machine machine) {
        List<String> next = addresses();
        return IntStream.range(0, next.size()).mapToObj(link -> portAddress(machine, link).orElse(next.get(link))).toList();
    }

    /// One for each corosync link, each following those that the nodes have on it.
    List<String> addresses() {
        List<ClusterNode> nodes = draft.all(ClusterNode.class).toList();
        int links = Math.max(draft.cluster().corosync().links().size(), nodes.stream().mapToInt(node -> node.addresses().size()).max().orElse(0));
        List<String> addresses = new ArrayList<>();
        for (int link = 0; link < links; link++) {
            int number = link;
            List<String> row = nodes.stream().filter(node -> node.addresses().size() > number).map(node -> node.addresses().get(number)).toList();
            Optional<String> address = fresh.address(row);
            if (address.isEmpty() && row.stream().allMatch(String::isEmpty)) {
                break;
            }
            // nothing follows a host name: an empty one is still to be said, and none at all is that of a node which has left the cluster
            addresses.add(address.orElse(""));
        }
        return addresses;
    }

    private Host newHost(String name, Optional<Element> place, MachineRole role, List<String> addresses) {
        ElementId id = fresh.id(Host.class, name);
        Host like = lastHost(role).orElseGet(() -> Host.named(id, name));
        return new Host(id, name, place.map(Element::id), supplies(place), ports(addresses), controller(like), like.watchdog(), like.cores(),
                like.memory(), like.hypervisor(), Map.of(), Map.of());
    }

    private List<PowerSupply> supplies(Optional<Element> place) {
        return pdus(place).stream().limit(2).map(pdu -> new PowerSupply(Optional.of(pdu.id()), Optional.empty())).toList();
    }

    private List<Pdu> pdus(Optional<Element> place) {
        return draft.all(Pdu.class).filter(pdu -> place.isPresent() && pdu.rack().equals(place.map(Element::id))).toList();
    }

    /// The address stays unknown, because a guess can belong to another host.
    private static Optional<ManagementController> controller(Host like) {
        return like.controller().map(present -> new ManagementController(Optional.empty(),
                present.port().map(port -> new Port(port.network(), port.through(), Optional.empty())), Optional.empty(),
                        Optional.empty()));
    }

    /// a port for each link whose network is known, through its switch where there is but one
    private List<Port> ports(List<String> addresses) {
        List<Corosync.Link> links = draft.cluster().corosync().links();
        List<Port> ports = new ArrayList<>();
        for (int i = 0; i < links.size(); i++) {
            Optional<String> address = i < addresses.size() ? Optional.of(addresses.get(i)).filter(each -> !each.isEmpty()) : Optional.empty();
            links.get(i).network().ifPresent(network -> ports.add(new Port(network, onlySwitch(network), address)));
        }
        return ports;
    }

    private Optional<ElementId> onlySwitch(ElementId network) {
        List<ElementId> carrying = draft.all(Switch.class).filter(device -> device.networks().contains(network)).map(Switch::id).toList();
        return carrying.size() == 1 ? Optional.of(carrying.getFirst()) : Optional.empty();
    }

    private String where(Optional<Element> place) {
        List<Pdu> pdus = pdus(place).stream().limit(2).toList();
        String power = pdus.isEmpty() ? "" : ", powered by " + pdus.stream().map(Pdu::name).collect(Collectors.joining(" and "));
        return place.map(each -> " in " + each.name()).orElse("") + power;
    }
}
