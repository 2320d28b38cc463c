package org.quorate.compose.drop;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.quorate.analysis.Facts;
import org.quorate.analysis.addresses.Addresses;
import org.quorate.analysis.constraints.Locations;
import org.quorate.analysis.failover.Reconnection;
import org.quorate.analysis.nodes.MachineRole;
import org.quorate.analysis.nodes.Node;
import org.quorate.analysis.paths.Links;
import org.quorate.compose.DesignOrigin;
import org.quorate.compose.Draft;
import org.quorate.compose.Offer;
import org.quorate.compose.RemotePlatforms;
import org.quorate.compose.Verdict;
import org.quorate.compose.Words;
import org.quorate.compose.cabling.BondAddress;
import org.quorate.compose.cabling.PeerPorts;
import org.quorate.compose.services.AllowedNodes;
import org.quorate.compose.services.KindChange;
import org.quorate.compose.services.Location;
import org.quorate.compose.services.ResourceSelection;
import org.quorate.fencing.ReconnectDefaults;
import org.quorate.model.CibRule;
import org.quorate.model.ClusterNode;
import org.quorate.model.Components;
import org.quorate.model.Design;
import org.quorate.model.Element;
import org.quorate.model.ElementId;
import org.quorate.model.Foreign;
import org.quorate.model.Host;
import org.quorate.model.LocationConstraint;
import org.quorate.model.Machine;
import org.quorate.model.Network;
import org.quorate.model.NvSet;
import org.quorate.model.Port;
import org.quorate.model.Ports;
import org.quorate.model.Primitive;
import org.quorate.model.RemoteNodeEntry;
import org.quorate.model.Resource;
import org.quorate.model.Value;
import org.quorate.model.VirtualMachine;
import org.quorate.model.edit.Assumed;
import org.quorate.model.edit.Edit;
import org.quorate.text.Count;
import org.quorate.text.Names;

/// Gives a host or VM another role in the cluster. A node that stays a node keeps its name, and so its attributes, fence devices, levels
/// and constraints.
public final class RoleChange {

    private static final List<String> GUEST_OPTIONS = List.of("remote-node", "remote-addr", "remote-port", "remote-connect-timeout");

    private final Draft before;
    private final Machine machine;
    private final MachineRole role;
    private final Optional<Node> node;
    private final List<Assumed> assumed = new ArrayList<>();
    private Draft draft;

    private RoleChange(Draft before, Machine machine) {
        this.before = before;
        this.machine = machine;
        role = before.role(machine);
        node = before.nodeOn(machine);
        draft = before;
    }

    /// Converts the hosts into VMs if the role needs that. [org.quorate.compose.impact.Impact] completes the offer's edit, and tells what
    /// else it changes.
    ///
    /// @return an offer whose clauses are sentences; the first names the new role
    public static Verdict of(Design design, Facts facts, List<Machine> machines, MachineRole wanted) {
        Draft draft = new Draft(design, facts);
        List<Machine> changing = machines.stream().filter(each -> facts.nodes().role(each.id()) != wanted).toList();
        if (changing.isEmpty()) {
            return Verdict.refused(names(machines) + Count.form(machines.size(), " has", " have") + " this role already");
        }
        List<String> sentences = new ArrayList<>(List.of(effect(changing, wanted)));
        if (wanted.isManaged()) {
            Verdict conversion = MachineConversion.toManagedVms(draft, changing);
            if (!(conversion instanceof Verdict.Offers offers)) {
                return conversion;
            }
            sentences.addAll(offers.best().clauses());
            draft = draft.next(offers.best().edit().apply(design));
        }
        List<Assumed> assumed = new ArrayList<>();
        for (Machine machine : changing) {
            RoleChange change = new RoleChange(draft, draft.find(machine.id(), Machine.class).orElseThrow());
            Optional<String> refusal = change.refusal(wanted);
            if (refusal.isPresent()) {
                return Verdict.refused(refusal.get());
            }
            change.become(wanted);
            draft = change.draft;
            assumed.addAll(change.assumed);
        }
        for (Machine machine : changing) {
            if (wanted.isManaged() && machine instanceof Host host) {
                draft = NearestHost.preferred(draft, host);
            }
        }
        Design result = draft.design();
        String label = wanted == MachineRole.OUTSIDE ? "Remove %s from the cluster".formatted(names(changing))
                : "Convert %s to %s".formatted(names(changing), Count.form(changing.size(), wanted.term(), wanted.term() + "s"));
        return Verdict.of(new Offer(sentences, Edit.of(label, _ -> result).assuming(assumed), machines.stream().map(Machine::id).toList()));
    }

    private Optional<String> refusal(MachineRole wanted) {
        if (role == MachineRole.MEMBER && before.facts().nodes().clusterNodes().size() == 1) {
            return Optional.of(machine.name() + " is the only cluster node left. Add another one first");
        }
        boolean needsResourceName = wanted == MachineRole.REMOTE || wanted == MachineRole.GUEST;
        return node.filter(each -> needsResourceName && role == MachineRole.MEMBER)
                .flatMap(each -> before.facts().resources().find(each.name()))
                .map(resource -> "A resource has the name %s. Rename it first".formatted(resource.name()));
    }

    /// The new object of a node is added before its old one is deleted, so that the references to the node stay.
    private void become(MachineRole wanted) {
        if (role.isManaged() && !wanted.isManaged()) {
            standOnPreferredHost();
        }
        if (role == MachineRole.OPAQUE && !wanted.isManaged()) {
            remove(before.resourceOf(machine).orElseThrow().id());
        }
        switch (wanted) {
            case MEMBER -> {
                addClusterNode();
                addLinkPorts();
                addHypervisor();
            }
            case REMOTE -> addConnection();
            case GUEST -> addGuestNode();
            case OPAQUE -> addManagedVm();
            case OUTSIDE -> {
                // It needs no object.
            }
        }
        if (node.isPresent() && !(role.isManaged() && wanted.isManaged())) {
            remove(node.get().element());
        }
        node.flatMap(old -> draft.facts().nodes().find(old.name())).ifPresent(this::removeUselessPreferences);
        draft.resourceOf(machine).ifPresent(this::admitToClusterNodes);
        assumed.addAll(followClusterSize());
    }

    /// In an opt-in cluster, the new connection or VM resource runs only where a constraint admits it.
    private void admitToClusterNodes(Primitive resource) {
        if (!draft.facts().locations().isSymmetric() && draft.facts().locations().allowed(resource).isEmpty()) {
            CibRule rule = CibRule.of("0", CibRule.NodeExpression.of("#kind", "eq", Node.Kind.CLUSTER.attribute()));
            apply(new AllowedNodes(new ResourceSelection(draft, List.of(resource))).addRule(rule, Optional.empty()));
        }
    }

    /// A VM that the cluster no longer starts needs a host of its own.
    private void standOnPreferredHost() {
        Locations locations = before.facts().locations();
        Primitive resource = before.resourceOf(machine).orElseThrow();
        Optional<Host> host = locations.preferred(resource).stream()
                .max(Comparator.comparingInt(each -> locations.score(resource, each).orElse(0)))
                .flatMap(each -> before.topology().find(each.machine(), Host.class));
        if (host.isPresent() && machine instanceof VirtualMachine vm) {
            put(vm.withHost(host.map(Host::id)));
        }
    }

    /// The default `reconnect_interval` depends on the number of cluster nodes. The connections of an imported cluster keep theirs.
    private List<Assumed> followClusterSize() {
        String old = ReconnectDefaults.interval(before.all(ClusterNode.class).count());
        String now = ReconnectDefaults.interval(draft.all(ClusterNode.class).count());
        List<Primitive> following = draft.all(Primitive.class).filter(before.topology()::isRemoteConnection)
                .filter(each -> !old.equals(now) && each.parameter(Reconnection.INTERVAL).equals(Optional.of(old)))
                .filter(each -> !DesignOrigin.isImported(before.topology()) || each.machine().equals(Optional.of(machine.id()))).toList();
        for (Primitive connection : following) {
            put(connection.withInstanceAttributes(
                    NvSet.with(connection.instanceAttributes(), Reconnection.INTERVAL, Optional.of(Value.of(now)))));
        }
        return following.stream().map(each -> new Assumed(Reconnection.INTERVAL, now + " for " + each.name())).toList();
    }

    /// A VM cannot prefer a node that its new role bans it from. For a service, the user is asked.
    private void removeUselessPreferences(Node changed) {
        Facts facts = draft.facts();
        KindChange change = new KindChange(node.orElseThrow(), changed, facts);
        List<ElementId> useless = new ArrayList<>();
        for (Resource resource : facts.resources().topLevel().filter(each -> !facts.locations().allows(each, changed)).toList()) {
            boolean isAsked = change.suits(resource) && draft.placedWith(resource).isPresent();
            if (!isAsked && before.facts().resources().find(resource.name()).filter(old -> before.facts().locations().allows(old, node
                    .orElseThrow()))
                    .isPresent()) {
                useless.addAll(preferences(resource, changed));
            }
        }
        apply(Edit.remove("", useless));
    }

    private List<ElementId> preferences(Resource resource, Node preferred) {
        return new Location(draft, resource.name(), draft.fresh()).onNode(preferred.name())
                .filter(each -> each.place() instanceof LocationConstraint.OnNode on && on.score().orZero() >= 0).map(Element::id).toList();
    }

    private void addClusterNode() {
        if (node.isEmpty()) {
            apply(new NewMachine(draft).clusterNode(Optional.of(machine)).choices().getFirst().edit());
            return;
        }
        String name = node.get().name();
        NewMachine machines = new NewMachine(draft);
        List<String> addresses = new ArrayList<>(machines.addresses(machine));
        Optional<String> known = address().filter(each -> !each.equals(name));
        if (known.isPresent() && addresses.isEmpty() && before.facts().nodes().clusterNodes().isEmpty()) {
            addresses.add(known.get());
        } else if (known.isPresent() && addresses.isEmpty()) {
            assumed.add(new Assumed("name resolution", "%s to %s, as the other cluster nodes have no addresses".formatted(name, known
                    .get())));
        } else if (known.isPresent() && machines.portAddress(machine, 0).isEmpty()) {
            Optional<Boolean> isOnLink = isOnFirstLink(known.get());
            if (isOnLink.orElse(true)) {
                addresses.set(0, known.get());
            }
            if (isOnLink.isEmpty()) {
                assumed.add(new Assumed("address on link 0", known.get() + " for " + name));
            }
        }
        ClusterNode member = machines.node(name, machine.id(), addresses).withAttributes(before.facts().nodes().attributes(name))
                .withUtilization(before.facts().nodes().utilization(name));
        put(RemotePlatforms.carriedTo(member, before.topology().named(RemoteNodeEntry.class, name)));
        before.all(RemoteNodeEntry.class).filter(entry -> entry.name().equals(name)).forEach(entry -> remove(entry.id()));
    }

    /// Empty if the subnet of the link is unknown.
    private Optional<Boolean> isOnFirstLink(String address) {
        Optional<String> subnet = before.topology().find(Links.of(before.facts()).network(0), Network.class).flatMap(Network::subnet);
        return subnet.flatMap(each -> Addresses.isIn(address, each));
    }

    /// A new cluster node can receive the VMs of the others, so it needs their hypervisor.
    private void addHypervisor() {
        Optional<String> ofPeer = new NewMachine(before).lastHost(MachineRole.MEMBER).flatMap(Host::hypervisor);
        Optional<Host> host = draft.find(machine.id(), Host.class).filter(each -> each.hypervisor().isEmpty());
        if (ofPeer.isPresent() && host.isPresent()) {
            put(Components.with(host.get(), "hypervisor", ofPeer));
            assumed.add(new Assumed("hypervisor", ofPeer.get() + " on " + machine.name()));
        }
    }

    /// A host whose ports are drawn gets those that the last cluster node has in the network of each Corosync link.
    private void addLinkPorts() {
        Optional<Host> peer = new NewMachine(before).lastHost(MachineRole.MEMBER);
        if (!(machine instanceof Host host) || host.ports().isEmpty() || peer.isEmpty()) {
            return;
        }
        List<String> addresses = draft.nodeOn(host).flatMap(own -> draft.find(own.element(), ClusterNode.class))
                .map(ClusterNode::addresses).orElse(List.of());
        List<Port> ofPeer = PeerPorts.of(peer.get(), host, before.topology());
        List<Port> ports = new ArrayList<>(host.ports());
        for (int link = 0; link < addresses.size(); link++) {
            Optional<ElementId> network = Links.of(before.facts()).network(link).filter(id -> Ports.on(host, id).isEmpty());
            List<Port> added = ofPeer.stream().filter(port -> network.equals(Optional.of(port.network()))).toList();
            String address = addresses.get(link);
            ports.addAll(added.isEmpty() || address.isEmpty() ? added : BondAddress.set(added, network.orElseThrow(), Optional.empty(),
                    address));
        }
        put(host.withPorts(ports));
    }

    private void addConnection() {
        String name = nodeName();
        Primitive connection = new NewMachine(draft).connection(name, machine.id());
        if (node.isPresent()) {
            Optional<Value> server = Optional.of(Value.of(address().orElse(name)));
            connection = connection.withInstanceAttributes(NvSet.with(connection.instanceAttributes(), "server", server));
        }
        put(connection);
        keepAttributes();
    }

    private void addGuestNode() {
        Primitive resource = vmResource();
        // A guest node must not have the name of a resource.
        if (resource.name().equals(machine.name())) {
            String free = draft.fresh().wanted("vm-" + machine.name());
            apply(Edit.rename(resource.id(), free));
            resource = draft.resourceOf(machine).orElseThrow();
        }
        List<NvSet> meta = NvSet.with(resource.metaAttributes(), "remote-node", Optional.of(Value.of(nodeName())));
        Optional<String> address = node.isPresent() ? address()
                : new NewMachine(draft).portAddress(machine.id()).or(() -> new NewVirtualMachine(draft).nextGuestAddress(draft.fresh()));
        if (address.isPresent()) {
            meta = NvSet.with(meta, "remote-addr", address.map(Value::of));
        }
        leaveRemoteNodes(resource);
        put(resource.withMetaAttributes(meta));
        keepAttributes();
    }

    /// Pacemaker runs the VM of a guest node only on cluster nodes.
    private void leaveRemoteNodes(Primitive resource) {
        List<ElementId> onRemotes = draft.facts().locations().allowed(resource).stream().filter(each -> !each.isClusterNode())
                .flatMap(remote -> preferences(resource, remote).stream()).toList();
        if (!onRemotes.isEmpty()) {
            apply(Edit.remove("", onRemotes));
            put(new Location(draft, resource.name(), draft.fresh()).onClusterNodes());
        }
    }

    private void addManagedVm() {
        Primitive resource = vmResource();
        if (role != MachineRole.GUEST) {
            return;
        }
        List<NvSet> meta = resource.metaAttributes();
        for (String option : GUEST_OPTIONS) {
            meta = NvSet.with(meta, option, Optional.empty());
        }
        // Only a deletion removes the references to a node, and the resource stays. So a temporary node is deleted in its place.
        ClusterNode temporary = new NewMachine(draft).node(nodeName(), machine.id(), List.of());
        put(temporary, resource.withMetaAttributes(meta));
        remove(temporary.id());
    }

    /// The resource that starts the VM. A new one prefers the cluster node on which the VM was drawn.
    private Primitive vmResource() {
        if (role.isManaged()) {
            return before.resourceOf(machine).orElseThrow();
        }
        VirtualMachine vm = (VirtualMachine) machine;
        NewRoles roles = new NewRoles(draft.design(), draft.facts());
        List<Element> added = new ArrayList<>(roles.management(vm));
        Primitive resource = Location.sticky(draft, (Primitive) added.getFirst());
        added.set(0, resource);
        vm.host().flatMap(before.facts().nodes()::on).filter(Node::isClusterNode)
                .ifPresent(host -> added.add(roles.preference(resource.name(), host.name())));
        added.add(vm.withHost(Optional.empty()).withZone(Optional.empty()));
        apply(Edit.put("", added));
        return resource;
    }

    private void keepAttributes() {
        for (ClusterNode member : node.flatMap(each -> before.find(each.element(), ClusterNode.class)).stream().toList()) {
            if (!member.attributes().isEmpty() || !member.utilization().isEmpty()) {
                put(new RemoteNodeEntry(draft.fresh().id(RemoteNodeEntry.class, member.name()), member.name(), member.attributes(),
                        member.utilization(), Foreign.NONE, Optional.empty()));
            }
        }
    }

    private String nodeName() {
        return node.map(Node::name).orElseGet(() -> draft.fresh().forNode(machine.name()));
    }

    /// The address at which the cluster reaches the node now.
    private Optional<String> address() {
        return node.flatMap(each -> before.topology().find(each.element())).flatMap(element -> switch (element) {
            case ClusterNode member -> member.addresses().stream().filter(each -> !each.isEmpty()).findFirst();
            case Primitive resource -> before.topology().isRemoteConnection(resource)
                    ? resource.parameter("server") : resource.meta("remote-addr");
            default -> Optional.empty();
        });
    }

    private static String effect(List<Machine> machines, MachineRole wanted) {
        String role = wanted == MachineRole.OUTSIDE ? "outside the cluster" : Count.form(machines.size(), Words.aRole(wanted), wanted.term()
                + "s");
        return names(machines) + Count.form(machines.size(), " is now ", " are now ") + role;
    }

    static String names(List<? extends Machine> machines) {
        return Names.listed(machines.stream().map(Machine::name).toList(), 3);
    }

    private void put(Element... elements) {
        apply(Edit.put("", List.of(elements)));
    }

    private void remove(ElementId id) {
        apply(Edit.remove("", List.of(id)));
    }

    private void apply(Edit edit) {
        draft = draft.next(edit.apply(draft.design()));
    }
}
