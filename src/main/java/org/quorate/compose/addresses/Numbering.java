package org.quorate.compose.addresses;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.interfaces.PortAddresses;
import org.quorate.analysis.nodes.Remote;
import org.quorate.analysis.paths.Links;
import org.quorate.compose.Addresses;
import org.quorate.compose.DesignOrigin;
import org.quorate.compose.Draft;
import org.quorate.compose.cabling.BmcAddresses;
import org.quorate.compose.cabling.BondAddress;
import org.quorate.compose.cabling.ConnectionPorts;
import org.quorate.model.ClusterNode;
import org.quorate.model.Corosync;
import org.quorate.model.Design;
import org.quorate.model.Element;
import org.quorate.model.ElementId;
import org.quorate.model.Host;
import org.quorate.model.Machine;
import org.quorate.model.ManagementController;
import org.quorate.model.Network;
import org.quorate.model.Port;
import org.quorate.model.Primitive;
import org.quorate.model.Topology;
import org.quorate.model.edit.Edit;

/// Numbers addresses in rows: cluster nodes on each corosync link, then remote nodes, guest nodes and BMCs on each network.
public final class Numbering {

    private static final int FIRST_MEMBER = 11;
    private static final int FIRST_REMOTE = 61;
    private static final int FIRST_GUEST = 101;
    private static final int FIRST_SHARING_BMC = 201;
    private static final int MANAGEMENT_RANGE = 9;

    private final Draft draft;
    private final ConnectionPorts ports;
    private final NetworkRanges ranges;
    private final List<Row> rows = new ArrayList<>();

    /// Addresses that follow each other.
    ///
    /// @param title    whose they are
    /// @param first    the first one as it is, or as it is likely to be
    /// @param elements those that have one each
    /// @param read     the one that an element has
    /// @param drawn    the one that its port has
    /// @param write    gives an element another one
    public record Row(String title, String first, List<? extends Element> elements, Function<Element, Optional<String>> read,
            Function<Element, Optional<String>> drawn, BiFunction<Element, String, Element> write) {

        private Stream<String> present() {
            return elements.stream().flatMap(each -> read.apply(each).stream());
        }
    }

    public Numbering(Design design, Facts facts) {
        draft = new Draft(design, facts);
        ports = new ConnectionPorts(design.topology());
        ranges = new NetworkRanges(design.topology(), facts);
        List<ClusterNode> nodes = draft.all(ClusterNode.class).toList();
        int links =
                Math.max(Math.max(1, corosync().links().size()), nodes.stream().mapToInt(node -> node.addresses().size()).max().orElse(0));
        for (int link = 0; link < links; link++) {
            int number = link;
            add(links == 1 ? "Cluster nodes" : "Cluster nodes, link " + link, nodes,
                    node -> ((ClusterNode) node).addresses().stream().skip(number).findFirst(),
                    node -> linkPortAddress((ClusterNode) node, number),
                    likelyOnLink(link), (node, address) -> onLink((ClusterNode) node, number, address));
        }
        addConnections("Remote nodes", draft.all(Primitive.class).filter(facts::isRemoteConnection).toList(), FIRST_REMOTE);
        addConnections("Guest nodes", draft.all(Primitive.class).filter(vm -> vm.guestNode().isPresent()).toList(), FIRST_GUEST);
        addBmcs();
    }

    private String likelyOnLink(int link) {
        Optional<ElementId> network = Links.of(draft.facts()).network(link);
        return network.isEmpty() && link > 0 ? ranges.apart(link, FIRST_MEMBER) : ranges.address(network, link, FIRST_MEMBER);
    }

    private Optional<String> linkPortAddress(ClusterNode node, int link) {
        Optional<ElementId> network = Links.of(draft.facts()).network(link);
        return draft.topology().find(node.machine(), Machine.class).stream().flatMap(machine -> machine.ports().stream())
                .filter(port -> network.equals(Optional.of(port.network()))).flatMap(port -> port.fixedAddress().stream()).findFirst();
    }

    private Optional<String> writtenAddress(Primitive connection) {
        return Remote.writtenAddressOf(draft.topology(), connection);
    }

    private void addConnections(String title, List<Primitive> resources, int number) {
        Map<Optional<ElementId>, List<Primitive>> groups = byNetwork(resources, this::networkOf);
        groups.forEach((network, group) -> add(groups.size() == 1 ? title : titled(title, network), group,
                resource -> writtenAddress((Primitive) resource).filter(address -> isPossible((Primitive) resource, address)),
                resource -> machine((Primitive) resource).flatMap(ports::portAddress), ranges.address(network, 0, number),
                (resource, address) -> ConnectionPorts.withAddress(draft.topology(), (Primitive) resource, address)));
    }

    /// An address that no port of the machine can have counts as missing.
    private boolean isPossible(Primitive resource, String address) {
        return machine(resource).map(machine -> PortAddresses.canHave(draft.topology(), machine.ports(), address)).orElse(true);
    }

    /// Returns the network of the connection's address, else the best one of the machine, else that of the first Corosync link.
    private Optional<ElementId> networkOf(Primitive resource) {
        Optional<Machine> machine = machine(resource);
        Optional<String> address = writtenAddress(resource).filter(each -> isPossible(resource, each));
        return address.flatMap(each -> machine.flatMap(own -> ports.portFor(own, address, each))).map(Port::network)
                .or(() -> ports.networks(machine).stream().map(Network::id).findFirst()).or(() -> Links.of(draft.facts()).network(0));
    }

    /// The BMCs of an imported cluster exist, and a guessed address could power off another host. So their rows propose none.
    private void addBmcs() {
        BmcAddresses known = new BmcAddresses(draft.facts());
        List<Host> hosts = draft.all(Host.class).filter(host -> host.controller().isPresent() && draft.nodeOn(host).isPresent()).toList();
        Map<Optional<ElementId>, List<Host>> groups = byNetwork(hosts, host -> host.bmcPort().map(Port::network));
        groups.forEach((network, group) -> {
            String title = groups.size() == 1 ? "BMCs" : titled("BMCs", network);
            Function<Element, Optional<String>> read = host -> known.of((Host) host);
            BiFunction<Element, String, Element> write = (host, address) -> BmcAddresses.with((Host) host, address);
            if (DesignOrigin.isImported(draft.topology())) {
                List<Host> lacking = group.stream().filter(host -> known.of(host).isEmpty()).toList();
                add(title, lacking, read, _ -> Optional.empty(), "", write);
            } else {
                add(title, group, read, _ -> Optional.empty(), likelyForBmcs(network), write);
            }
        });
    }

    /// A BMC without a port is expected on the network of the other BMCs, or else on a management network.
    private String likelyForBmcs(Optional<ElementId> own) {
        Optional<ElementId> network = own
                .or(() -> draft.all(Host.class).flatMap(host -> host.bmcPort().stream()).map(Port::network).findFirst())
                .or(() -> draft.all(Network.class).filter(each -> each.purpose() == Network.Purpose.MANAGEMENT).map(Network::id)
                        .findFirst());
        if (network.isEmpty()) {
            return ranges.apart(MANAGEMENT_RANGE, FIRST_MEMBER);
        }
        boolean isOwn =
                draft.topology().find(network, Network.class).filter(each -> each.purpose() == Network.Purpose.MANAGEMENT).isPresent();
        return ranges.address(network, MANAGEMENT_RANGE, isOwn ? FIRST_MEMBER : FIRST_SHARING_BMC);
    }

    private static <E> Map<Optional<ElementId>, List<E>> byNetwork(List<E> elements, Function<E, Optional<ElementId>> network) {
        return elements.stream().collect(Collectors.groupingBy(network, LinkedHashMap::new, Collectors.toList()));
    }

    private String titled(String title, Optional<ElementId> network) {
        return title + " on " + draft.topology().find(network, Network.class).map(Network::name).orElse("an unknown network");
    }

    private Optional<Machine> machine(Primitive resource) {
        return draft.topology().find(resource.machine(), Machine.class);
    }

    private Corosync corosync() {
        return draft.cluster().corosync();
    }

    private void add(String title, List<? extends Element> elements, Function<Element, Optional<String>> read,
            Function<Element, Optional<String>> drawn, String likely, BiFunction<Element, String, Element> write) {
        if (!elements.isEmpty()) {
            String first = elements.stream().flatMap(each -> read.apply(each).stream()).findFirst()
                    .or(() -> elements.stream().flatMap(each -> drawn.apply(each).stream()).findFirst()).orElse(likely);
            rows.add(new Row(title, first, elements, read, drawn, write));
        }
    }

    /// a link's address is known only with those of the links before it
    private static ClusterNode onLink(ClusterNode node, int link, String address) {
        List<String> addresses = new ArrayList<>(node.addresses());
        if (link < addresses.size()) {
            addresses.set(link, address);
        } else if (link == addresses.size()) {
            addresses.add(address);
        }
        return node.withAddresses(addresses);
    }

    public List<Row> rows() {
        return rows;
    }

    /// Returns the cluster nodes, remote connections and VM resources that lack an address, and the hosts whose BMC does.
    public List<Element> lacking() {
        return rows.stream().<Element>flatMap(row -> row.elements().stream()
                .filter(element -> row.read().apply(element).filter(address -> !address.isBlank()).isEmpty())).distinct().toList();
    }

    /// Gives every node the next address of its row, as one step. Addresses that something else has are left out.
    ///
    /// @param firsts the first address of each row; further rows stay as they are
    /// @throws IllegalArgumentException when an address leads to no others
    public Edit edit(List<String> firsts) {
        return edit(firsts, _ -> false);
    }

    /// The same for somebody who may have typed addresses by hand: in a row whose first address stays as it is, only those get one that
    /// have none, and a row without a first address is left alone.
    public Edit sparingEdit(List<String> firsts) {
        return edit(firsts, i -> firsts.get(i).isBlank() || firsts.get(i).strip().equals(rows.get(i).first()));
    }

    /// Returns an address for each host of a node whose BMC has none, or that has no BMC yet. An imported cluster gets none.
    public static Map<ElementId, String> proposedForBmcs(Design design, Facts facts) {
        BmcAddresses known = new BmcAddresses(facts);
        ManagementController unknown = ManagementController.UNKNOWN;
        List<Host> lacking = design.topology().all(Host.class).filter(host -> known.of(host).isEmpty())
                .map(host -> host.withController(Optional.of(host.controller().orElse(unknown)))).toList();
        Design withBmcs = Edit.put("", lacking).apply(design);
        Numbering numbering = new Numbering(withBmcs, facts);
        Topology numbered = numbering.whereCountable(row -> row.elements().getFirst() instanceof Host).apply(withBmcs).topology();
        Map<ElementId, String> proposed = new LinkedHashMap<>();
        for (Host host : lacking) {
            numbered.find(host.id(), Host.class).flatMap(known::of).ifPresent(address -> proposed.put(host.id(), address));
        }
        return proposed;
    }

    /// Gives the cluster nodes their addresses on a further link. Nothing changes while they lack those of an earlier link.
    public Edit furtherLink(int link) {
        boolean isNext = link > 0 && draft.all(ClusterNode.class).allMatch(node -> node.addresses().size() >= link);
        return whereCountable(row -> isNext && row == rows.get(link));
    }

    /// Adds the missing addresses of some rows.
    private Edit whereCountable(Predicate<Row> isWanted) {
        try {
            return sparingEdit(rows.stream().map(row -> isWanted.test(row) ? row.first() : "").toList());
        } catch (IllegalArgumentException _) {
            // No series follows from an IPv6 address or in a full subnet. The addresses are then reported as missing.
            return sparingEdit(List.of());
        }
    }

    /// The addresses that an edit replaces: `node2 10.0.0.47 by 10.0.5.12`
    public List<String> replaced(Edit edit) {
        Topology after = edit.apply(draft.design()).topology();
        return rows.stream().flatMap(row -> row.elements().stream().flatMap(element -> written(row, element)
                .flatMap(old -> after.find(element.id()).flatMap(changed -> written(row, changed)).filter(now -> !now.equals(old))
                        .map(now -> "%s %s with %s".formatted(element.name(), old, now))).stream())).toList();
    }

    private Optional<String> written(Row row, Element element) {
        return element instanceof Primitive resource ? writtenAddress(resource) : row.read().apply(element);
    }

    /// @param kept by its place, whether a row keeps the addresses that it has
    private Edit edit(List<String> firsts, IntPredicate kept) {
        Set<String> used = new HashSet<>(Addresses.used(draft.topology()));
        IntStream.range(0, firsts.size()).filter(kept.negate()).forEach(i -> release(rows.get(i), firsts.get(i).strip(), used));
        Map<ElementId, Element> changed = new LinkedHashMap<>();
        for (int i = 0; i < firsts.size(); i++) {
            Row row = rows.get(i);
            AddressRow next = new AddressRow(firsts.get(i).strip(), used);
            for (Element element : row.elements()) {
                if (!kept.test(i) || (!firsts.get(i).isBlank() && row.read().apply(element).isEmpty())) {
                    String address = (kept.test(i) ? row.drawn().apply(element) : Optional.<String>empty()).orElseGet(next::next);
                    changed.put(element.id(), row.write().apply(changed.getOrDefault(element.id(), element), address));
                    if (element instanceof Primitive resource) {
                        machine(resource).map(machine -> (Machine) changed.getOrDefault(machine.id(), machine))
                                .map(machine -> ports.following(machine, writtenAddress(resource), address))
                                .ifPresent(machine -> changed.put(machine.id(), machine));
                    }
                }
            }
        }
        List<Machine> machines = changed.values().stream().filter(ClusterNode.class::isInstance).map(ClusterNode.class::cast)
                .flatMap(node -> draft.topology().find(node.machine(), Machine.class)
                        .map(machine -> connected((Machine) changed.getOrDefault(machine.id(), machine), node)).stream())
                .toList();
        machines.forEach(machine -> changed.put(machine.id(), machine));
        return Edit.put("Assign IP addresses", List.copyOf(changed.values()));
    }

    /// Frees the addresses that a row gives up when it starts again at another one, including those of the ports that follow.
    private void release(Row row, String first, Set<String> used) {
        row.present().forEach(used::remove);
        for (Element element : row.elements()) {
            if (element instanceof Primitive resource) {
                machine(resource).ifPresent(machine -> {
                    machine.ports().forEach(port -> port.fixedAddress().ifPresent(used::add));
                    ports.portFor(machine, writtenAddress(resource), first).flatMap(Port::address).ifPresent(used::remove);
                });
            } else {
                row.drawn().apply(element).ifPresent(used::remove);
            }
        }
    }

    /// The machine has its node's address on the network of each link.
    private Machine connected(Machine machine, ClusterNode node) {
        List<Corosync.Link> links = corosync().links();
        List<String> earlier = draft.topology().find(node.id(), ClusterNode.class).map(ClusterNode::addresses).orElse(List.of());
        List<Port> ports = machine.ports();
        Set<ElementId> done = new HashSet<>();
        for (int link = 0; link < Math.min(links.size(), node.addresses().size()); link++) {
            Optional<ElementId> network = links.get(link).network();
            if (network.isPresent() && done.add(network.get())) {
                ports = BondAddress.set(ports, network.get(), earlier.stream().skip(link).findFirst(), node.addresses().get(link));
            }
        }
        return machine.withPorts(ports);
    }
}
