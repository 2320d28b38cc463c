package org.quorate.analysis.interfaces;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.quorate.address.InterfaceTable;
import org.quorate.address.InterfaceTable.Entry;
import org.quorate.address.IpAddress;
import org.quorate.address.Subnet;
import org.quorate.agents.AgentTrait;
import org.quorate.analysis.Facts;
import org.quorate.analysis.interfaces.Presence.Reason;
import org.quorate.analysis.nodes.Node;
import org.quorate.analysis.paths.Attachment;
import org.quorate.analysis.paths.Endpoints;
import org.quorate.analysis.paths.Flow;
import org.quorate.analysis.paths.Flows;
import org.quorate.analysis.work.Lazy;
import org.quorate.model.Element;
import org.quorate.model.ElementId;
import org.quorate.model.Machine;
import org.quorate.model.Network;
import org.quorate.model.NvSet;
import org.quorate.model.Primitive;

/// Decides whether a node has the interface that a resource names, and an interface for its address. Only a complete list of interfaces
/// can prove that one is missing, because a design need not show every port. Safe for several threads.
///
/// Source: resource-agents heartbeat/findif.sh, IPv6addr.c
public final class NodeInterfaces {

    private final Facts facts;
    /// By resource. Those with rules have the need that results if all rules hold.
    private final Map<String, InterfaceNeed> needs = new LinkedHashMap<>();
    private final Set<String> withRules = new HashSet<>();
    private final List<Primitive> users = new ArrayList<>();
    private final boolean createsInterfaces;
    private final Map<Node, InterfaceTable> tables = new ConcurrentHashMap<>();
    private final Map<String, Map<Node, Presence>> doubtful = new ConcurrentHashMap<>();
    private final Lazy<List<Primitive>> withDoubts = new Lazy<>(() -> users.stream().filter(each -> !doubtful(each).isEmpty()).toList());
    private final Map<ElementId, Boolean> cabledNetworks = new ConcurrentHashMap<>();
    private final Map<IpAddress, Boolean> otherRoutes = new ConcurrentHashMap<>();

    private NodeInterfaces(Facts facts) {
        this.facts = facts;
        createsInterfaces = facts.primitives(AgentTrait.INTERFACE).findAny().isPresent();
        facts.topology().all(Primitive.class).filter(each -> !facts.isFenceDevice(each) && !facts.isRemoteConnection(each))
                .forEach(this::add);
    }

    public static NodeInterfaces of(Facts facts) {
        return facts.keep(NodeInterfaces.class, () -> new NodeInterfaces(facts));
    }

    private void add(Primitive resource) {
        List<NvSet> sets = InterfaceNeed.parameters(facts, resource);
        InterfaceNeed need = InterfaceNeed.of(facts, resource, sets);
        if (!need.isEmpty() && needs.putIfAbsent(resource.name(), need) == null) {
            users.add(resource);
            if (sets.stream().anyMatch(set -> set.rule().isPresent())) {
                withRules.add(resource.name());
            }
        }
    }

    /// Returns the resources that name an interface or have a floating IP address.
    public List<Primitive> users() {
        return List.copyOf(users);
    }

    /// Returns the answer for a resource on a node. A VM needs a port on each network of its clients.
    public Presence on(Primitive resource, Node node) {
        InterfaceNeed usual = needs.get(resource.name());
        if (usual == null) {
            return resource.machine().isPresent() ? ofVm(resource, node) : Presence.PRESENT;
        }
        Optional<InterfaceNeed> need = withRules.contains(resource.name()) ? InterfaceNeed.on(facts, resource, node) : Optional.of(usual);
        if (need.isEmpty()) {
            return Presence.UNDESCRIBED;
        }
        return need.get().name().isPresent() ? ofInterface(need.get(), need.get().name().get(), node) : ofAddress(need.get(), node);
    }

    /// Returns the answers for the nodes where a resource can run, except those that are yes.
    public Map<Node, Presence> lacking(Primitive resource) {
        Map<Node, Presence> lacking = new LinkedHashMap<>();
        for (Node node : facts.colocations().places(facts.resources().outermost(resource), facts.locations())) {
            Presence presence = on(resource, node);
            if (presence.answer() != Presence.Answer.YES) {
                lacking.put(node, presence);
            }
        }
        return lacking;
    }

    /// Returns the unknown answers that the design should give, because it suggests a fault or lists the interfaces of other nodes.
    public Map<Node, Presence> doubtful(Primitive resource) {
        return doubtful.computeIfAbsent(resource.name(), _ -> {
            boolean listsInterfaces = hasCompleteLists();
            Map<Node, Presence> open = lacking(resource);
            open.entrySet().removeIf(each -> !each.getValue().isSuspect()
                    && !(listsInterfaces && each.getValue().reason() == Reason.NO_LIST));
            return open;
        });
    }

    /// Returns the resources that have [#doubtful] answers.
    public List<Primitive> withDoubts() {
        return withDoubts.get();
    }

    /// Whether a start that fails for this reason stops the resource on all nodes.
    public boolean isFatal(Primitive resource, Presence presence) {
        return presence.reason() == Reason.NO_INTERFACE && facts.agent(resource).is(AgentTrait.STRICT_INTERFACE);
    }

    /// Whether any answer can be no.
    public boolean hasCompleteLists() {
        return facts.topology().all(Machine.class).anyMatch(machine -> machine.interfaces().containsKey(InterfaceTable.LOOPBACK));
    }

    private Presence ofInterface(InterfaceNeed need, String name, Node node) {
        InterfaceTable table = table(node);
        if (table.has(name)) {
            return need.address().map(address -> onInterface(need, name, address, node)).orElse(Presence.PRESENT);
        }
        String missing = "interface " + name;
        if (createsInterfaces || InterfaceTable.isTemporary(name)) {
            return new Presence(Reason.NOT_STATED, missing);
        }
        if (table.isComplete()) {
            return new Presence(table.has(InterfaceTable.OTHERS) ? Reason.NOT_LISTED : Reason.NO_INTERFACE, missing);
        }
        return need.address().map(address -> ofPorts(address, node)).filter(Presence::isSuspect)
                .orElse(new Presence(Reason.NO_LIST, missing));
    }

    private Presence onInterface(InterfaceNeed need, String name, IpAddress address, Node node) {
        InterfaceTable table = table(node);
        List<Entry> around = table.around(address);
        if (around.stream().anyMatch(entry -> entry.name().equals(name))) {
            return Presence.PRESENT;
        }
        String missing = "subnet for %s on interface %s".formatted(address, name);
        if (need.seeksRoute()) {
            return new Presence(showsAllRoutes(address, node) ? Reason.NO_SUBNET : Reason.NOT_STATED, missing);
        }
        return around.isEmpty() ? Presence.PRESENT : new Presence(Reason.OTHER_INTERFACE, missing);
    }

    private Presence ofAddress(InterfaceNeed need, Node node) {
        if (need.address().isEmpty()) {
            return Presence.PRESENT;
        }
        IpAddress address = need.address().get();
        List<Entry> around = table(node).around(address);
        // findif.sh takes only a route that contains the whole subnet of the resource.
        int prefix = need.subnet().filter(_ -> need.seeksRoute()).map(Subnet::prefix).orElse(address.bits());
        if (around.stream().anyMatch(entry -> entry.subnet().prefix() <= prefix)) {
            return Presence.PRESENT;
        }
        Presence ports = ofPorts(address, node);
        if (!table(node).hasAllSubnets(address)) {
            return ports;
        }
        String missing = need.subnet().filter(subnet -> subnet.prefix() < address.bits())
                .map(subnet -> (around.isEmpty() ? "interface in " : "interface whose subnet includes all of ") + subnet)
                .orElse("interface in the subnet of " + address);
        if (!showsAllRoutes(address, node)) {
            return new Presence(Reason.NOT_STATED, missing);
        }
        boolean isPlanned = around.isEmpty() && ports.answer() == Presence.Answer.YES;
        return new Presence(need.seeksRoute() && !isPlanned ? Reason.NO_SUBNET : Reason.NOT_LISTED, missing);
    }

    private boolean showsAllRoutes(IpAddress address, Node node) {
        return table(node).hasAllSubnets(address) && !createsInterfaces && !otherRoutes.computeIfAbsent(address, this::mayHaveOtherRoute);
    }

    /// Another resource can add the route with its own address, and so can a program with its interface. If the address has run on a
    /// node without its subnet, the nodes have a static route.
    private boolean mayHaveOtherRoute(IpAddress address) {
        for (InterfaceNeed other : needs.values()) {
            if (!other.seeksRoute() && other.name().isPresent() && other.subnet().filter(subnet -> subnet.contains(address)).isPresent()) {
                return true;
            }
        }
        for (Node node : facts.nodes().all()) {
            if (table(node).around(address).stream()
                    .anyMatch(entry -> entry.address().equals(address) || InterfaceTable.isTemporary(entry.name()))) {
                return true;
            }
        }
        return false;
    }

    private Presence ofVm(Primitive vm, Node node) {
        for (Flow flow : Flows.of(facts).of(vm, node)) {
            for (Attachment clients : flow.purpose() == Flow.Purpose.CLIENTS ? flow.source().attachments() : List.<Attachment>of()) {
                Presence presence = ofPorts(clients.network(), node);
                if (presence.answer() != Presence.Answer.YES) {
                    return presence;
                }
            }
        }
        return Presence.PRESENT;
    }

    private Presence ofPorts(IpAddress address, Node node) {
        Optional<ElementId> network = Endpoints.of(facts).network(address.toString());
        if (network.isPresent()) {
            return ofPorts(network.get(), node);
        }
        boolean showsSubnets = !Endpoints.of(facts).of(node).attachments().isEmpty()
                && facts.topology().all(Network.class).allMatch(each -> each.subnet().isPresent());
        return showsSubnets ? new Presence(Reason.NOT_STATED, "interface in the subnet of " + address) : Presence.UNDESCRIBED;
    }

    /// If no node has a port on the network, the design does not describe its cabling.
    private Presence ofPorts(ElementId network, Node node) {
        if (hasPort(node, network)) {
            return Presence.PRESENT;
        }
        if (Endpoints.of(facts).of(node).attachments().isEmpty()) {
            return Presence.UNDESCRIBED;
        }
        boolean isCabled =
                cabledNetworks.computeIfAbsent(network, _ -> facts.nodes().all().stream().anyMatch(other -> hasPort(other, network)));
        return new Presence(isCabled ? Reason.NO_PORT : Reason.NOT_STATED,
                "port on network " + facts.topology().find(network).map(Element::name).orElse(network.value()));
    }

    private boolean hasPort(Node node, ElementId network) {
        return Endpoints.of(facts).of(node).attachments().stream().anyMatch(each -> each.network().equals(network));
    }

    /// Returns the interfaces that the design lists for a node.
    public InterfaceTable table(Node node) {
        return tables.computeIfAbsent(node,
                _ -> new InterfaceTable(facts.topology().find(node.machine(), Machine.class).map(Machine::interfaces).orElse(Map.of())));
    }
}
