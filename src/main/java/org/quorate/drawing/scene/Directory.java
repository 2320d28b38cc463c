package org.quorate.drawing.scene;

import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.quorate.analysis.Facts;
import org.quorate.analysis.nodes.MachineRole;
import org.quorate.analysis.nodes.Node;
import org.quorate.layout.Box;
import org.quorate.layout.Box.Kind;
import org.quorate.model.Bundle;
import org.quorate.model.ClusterNode;
import org.quorate.model.Corosync;
import org.quorate.model.ElementId;
import org.quorate.model.Host;
import org.quorate.model.LocationConstraint;
import org.quorate.model.Machine;
import org.quorate.model.Network;
import org.quorate.model.Note;
import org.quorate.model.Pdu;
import org.quorate.model.Port;
import org.quorate.model.PowerFeed;
import org.quorate.model.Primitive;
import org.quorate.model.Score;
import org.quorate.model.Tag;
import org.quorate.model.TicketConstraint;
import org.quorate.model.Topology;
import org.quorate.text.Count;

/// Quick answers to what the looks ask of a topology again and again.
public final class Directory {

    private final Topology topology;
    private final Topology drawn;
    private final Facts facts;
    private final Map<ElementId, Node> nodes = new HashMap<>();
    private final Map<ElementId, Primitive> makers = new HashMap<>();
    private final Set<String> absent;
    private final List<ElementId> rings;
    private final NetworkColours colours;
    private final Set<String> pinned = new HashSet<>();
    private final Set<String> confined = new HashSet<>();
    private final Map<String, Set<String>> tickets = new HashMap<>();
    private final Map<String, Set<String>> tags = new HashMap<>();

    public Directory(Facts facts) {
        this(facts, facts.topology(), false, Set.of());
    }

    /// @param drawn has the objects of all boxes, in a comparison also the removed ones
    /// @param coloursNetworks whether each network has its colour
    /// @param absent the cluster nodes whose votes do not count
    public Directory(Facts facts, Topology drawn, boolean coloursNetworks, Set<String> absent) {
        this.absent = absent;
        this.drawn = drawn;
        this.facts = facts;
        this.topology = facts.topology();
        for (Node node : facts.nodes().all()) {
            nodes.putIfAbsent(box(node), node);
        }
        topology.all(Primitive.class).forEach(primitive -> primitive.machine().ifPresent(machine -> makers.putIfAbsent(machine, primitive)));
        topology.all(LocationConstraint.class).forEach(this::note);
        topology.all(TicketConstraint.class).forEach(constraint -> constraint.resources().stream().flatMap(name -> facts.resources().meant(name).stream())
                .forEach(resource -> tickets.computeIfAbsent(resource, _ -> new LinkedHashSet<>()).add(constraint.ticket())));
        topology.all(Tag.class).forEach(tag -> tag.references().forEach(name -> tags.computeIfAbsent(name, _ -> new LinkedHashSet<>()).add(tag.name())));
        rings = rings(topology);
        colours = new NetworkColours(topology, coloursNetworks);
    }

    public NetworkColours colours() {
        return colours;
    }

    private void note(LocationConstraint constraint) {
        if (constraint.subject() instanceof LocationConstraint.Named(String resource)
                && constraint.place() instanceof LocationConstraint.OnNode(String _, Score score) && score.orZero() >= Score.LIMIT) {
            pinned.add(resource);
            if (constraint.discovery().filter("exclusive"::equals).isPresent()) {
                confined.add(resource);
            }
        }
    }

    private static List<ElementId> rings(Topology topology) {
        Set<ElementId> rings = new LinkedHashSet<>();
        topology.cluster().corosync().links().stream().map(Corosync.Link::network).flatMap(Optional::stream).forEach(rings::add);
        topology.all(Network.class).filter(network -> network.purpose() == Network.Purpose.CLUSTER).map(Network::id).forEach(rings::add);
        return List.copyOf(rings);
    }

    /// The node on a machine, or the one that an element makes.
    public Optional<Node> node(ElementId machineOrNode) {
        return Optional.ofNullable(nodes.get(machineOrNode));
    }

    /// The name of the box's node or bundle replica, else of its object.
    public String name(Box box) {
        boolean isMachine = box.kind() == Kind.HOST || box.kind() == Kind.VM;
        return box.id().element().filter(_ -> isMachine).flatMap(this::node).map(Node::name)
                .or(() -> box.id().element().flatMap(drawn::find)
                        .map(element -> element instanceof Bundle ? box.id().part() : element.name()))
                .orElse("");
    }

    String noteText(Box note) {
        return drawn.find(note.id().element(), Note.class).map(Note::shownText).orElse("");
    }

    /// What a machine is; for a node without a known machine what the node is.
    public MachineRole role(ElementId machineOrNode) {
        return node(machineOrNode).map(node -> switch (node.kind()) {
            case CLUSTER -> MachineRole.MEMBER;
            case REMOTE -> MachineRole.REMOTE;
            case GUEST -> MachineRole.GUEST;
        }).orElseGet(() -> facts.nodes().role(machineOrNode));
    }

    /// The role of a host's or VM's box. A resource stands for a VM that the design does not list.
    public MachineRole role(Box machine) {
        ElementId id = machine.id().element().orElseThrow();
        return drawn.find(id, Primitive.class).filter(_ -> machine.kind() == Kind.VM)
                .map(primitive -> primitive.guestNode().isPresent() ? MachineRole.GUEST : MachineRole.OPAQUE).orElseGet(() -> role(id));
    }

    /// The cluster node or remote node that a box shows.
    public Optional<Node> fencedNode(Box machine) {
        return machine.id().element().flatMap(this::node).filter(node -> node.kind() != Node.Kind.GUEST);
    }

    /// Returns the line below the name of a host: "cluster node · 1 vote", or in short "cluster · 1 vote".
    String roleLine(Box machine, boolean isShort) {
        MachineRole role = role(machine);
        return fencedNode(machine).map(node -> (isShort ? shortTerm(role) : role.term()) + " · " + voteWords(node))
                .orElse("not in the cluster");
    }

    /// Returns a role in one or two words, for a box that has no room for its term.
    public static String shortTerm(MachineRole role) {
        return switch (role) {
            case MEMBER -> "cluster";
            case REMOTE -> "remote";
            case GUEST -> "guest";
            case OPAQUE -> "managed";
            case OUTSIDE -> "not managed";
        };
    }

    /// The resource that starts a virtual machine, or connects to it; the primitive itself where no machine is known.
    public Optional<Primitive> maker(ElementId machine) {
        return Optional.ofNullable(makers.get(machine)).or(() -> topology.find(machine, Primitive.class));
    }

    public Unplaced unplaced() {
        return new Unplaced(facts, this);
    }

    /// In a comparison, the removed ones count too.
    long fenceDeviceCount() {
        return facts.fencing().devices().size()
                + drawn.all(Primitive.class).filter(each -> drawn.isFenceDevice(each) && topology.find(each.id()).isEmpty()).count();
    }

    public boolean isPinned(String resource) {
        return pinned.contains(resource);
    }

    /// The tickets that a resource needs.
    public Set<String> tickets(String resource) {
        return tickets.getOrDefault(resource, Set.of());
    }

    /// The tags that mark an element.
    public Set<String> tags(String name) {
        return tags.getOrDefault(name, Set.of());
    }

    public boolean isConfined(String resource) {
        return confined.contains(resource);
    }

    public int deviceVotes() {
        return facts.votes().device();
    }

    public int votes(Node node) {
        return absent.contains(node.name()) ? 0 : facts.votes().nodes().getOrDefault(node.name(), 0);
    }

    /// Returns the role and the votes of a node: "cluster node", "1 vote".
    public List<String> roleAndVotes(Node node) {
        return List.of(role(box(node)).term(), voteWords(node));
    }

    /// Returns `4 other hosts` for a rack of which an excerpt omits some; otherwise an empty text.
    public String omittedHosts(Box rack) {
        long all = topology.all(Host.class).filter(host -> host.place().equals(rack.id().element())).count();
        long omitted = rack.kind() == Box.Kind.RACK ? all - rack.count(Box.Kind.HOST) : 0;
        return omitted > 0 ? Count.of(omitted, omitted < all ? "other host" : "host") : "";
    }

    /// A node whose votes do not count now still differs from one that never has a vote.
    public String voteWords(Node node) {
        int configured = facts.votes().nodes().getOrDefault(node.name(), 0);
        return configured > 0 && absent.contains(node.name()) ? Count.form(configured, "vote lost", "votes lost") : voteWords(configured);
    }

    public static String voteWords(int votes) {
        return votes == 0 ? "no vote" : Count.of(votes, "vote");
    }

    /// The address by which the cluster speaks to a node, else the first one that its machine has.
    public Optional<String> address(ElementId machine) {
        return node(machine).flatMap(this::address).or(() -> topology.find(machine, Machine.class).flatMap(present ->
                present.ports().stream().map(Port::address).flatMap(Optional::stream).findFirst()));
    }

    private Optional<String> address(Node node) {
        return switch (node.kind()) {
            case CLUSTER -> topology.find(node.element(), ClusterNode.class).flatMap(member -> member.addresses().stream().findFirst());
            case REMOTE -> topology.find(node.element(), Primitive.class).flatMap(primitive -> primitive.parameter("server"));
            case GUEST -> topology.find(node.element(), Primitive.class).flatMap(primitive -> primitive.meta("remote-addr"));
        };
    }

    /// The number of a network among corosync's rings.
    public Optional<Integer> ring(ElementId network) {
        return Optional.of(rings.indexOf(network)).filter(ring -> ring >= 0);
    }

    /// The element whose box shows a node.
    public ElementId box(Node node) {
        return node.machine().filter(machine -> topology.find(machine, Machine.class).isPresent()).orElse(node.element());
    }

    /// The feed behind a PDU, or the feed itself.
    public Optional<PowerFeed> feed(Optional<ElementId> source) {
        return topology.find(source, PowerFeed.class)
                .or(() -> topology.find(source, Pdu.class).flatMap(pdu -> topology.find(pdu.feed(), PowerFeed.class)));
    }

    public boolean isStandby(Node node) {
        return facts.nodes().isStandby(node.name());
    }

    public boolean isInMaintenance(Node node) {
        return facts.nodes().isInMaintenance(node.name());
    }
}
