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
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.quorate.address.IpAddress;
import org.quorate.address.Subnet;
import org.quorate.analysis.Facts;
import org.quorate.analysis.Remote;
import org.quorate.compose.Addresses;
import org.quorate.compose.Draft;
import org.quorate.compose.cabling.ConnectionPorts;
import org.quorate.model.ClusterNode;
import org.quorate.model.Corosync;
import org.quorate.model.Design;
import org.quorate.model.Element;
import org.quorate.model.ElementId;
import org.quorate.model.Machine;
import org.quorate.model.Network;
import org.quorate.model.Port;
import org.quorate.model.Primitive;
import org.quorate.model.Topology;
import org.quorate.model.edit.Edit;

/// Numbers the addresses of all nodes in rows: cluster nodes on each corosync link, remote nodes, guest nodes.
public final class Numbering {

    private static final List<String> ON_LINK = List.of("10.0.0.11", "10.0.1.11", "10.0.2.11");

    private static final int FIRST_MEMBER = 11;
    private static final int FIRST_REMOTE = 61;
    private static final int FIRST_GUEST = 101;

    private final Draft draft;
    private final ConnectionPorts ports;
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
        addConnections("Remote nodes", draft.all(Primitive.class).filter(Primitive::isRemoteConnection).toList(), FIRST_REMOTE);
        addConnections("Guest nodes", draft.all(Primitive.class).filter(vm -> vm.guestNode().isPresent()).toList(), FIRST_GUEST);
    }

    private String likelyOnLink(int link) {
        return draft.topology().find(draft.facts().links().network(link), Network.class).flatMap(network -> host(network, FIRST_MEMBER))
                .orElse(ON_LINK.get(Math.min(link, ON_LINK.size() - 1)));
    }

    private Optional<String> linkPortAddress(ClusterNode node, int link) {
        Optional<ElementId> network = draft.facts().links().network(link);
        return draft.topology().find(node.machine(), Machine.class).stream().flatMap(machine -> machine.ports().stream())
                .filter(port -> network.equals(Optional.of(port.network()))).flatMap(port -> port.fixedAddress().stream()).findFirst();
    }

    private void addConnections(String title, List<Primitive> resources, int number) {
        String likely = resources.stream().flatMap(resource -> ports.networks(machine(resource)).stream())
                .flatMap(network -> host(network, number).stream()).findFirst().orElse("10.0.0." + number);
        add(title, resources, resource -> Remote.writtenAddressOf((Primitive) resource),
                resource -> machine((Primitive) resource).flatMap(ports::portAddress), likely,
                (resource, address) -> ConnectionPorts.withAddress((Primitive) resource, address));
    }

    /// Returns the address with a number in an IPv4 network, or the first address of a smaller network.
    private static Optional<String> host(Network network, int number) {
        return network.subnet().map(String::strip).flatMap(Subnet::parse).flatMap(subnet -> subnet.host(number).or(() -> subnet.host(1)))
                .map(IpAddress::toString).filter(address -> IpAddress.parseV4(address).isPresent());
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

    /// Returns the cluster nodes, remote connections and VM resources that lack an address.
    public List<Element> lacking() {
        return rows.stream().<Element>flatMap(row -> row.elements().stream()
                .filter(element -> row.read().apply(element).filter(address -> !address.isBlank()).isEmpty())).distinct().toList();
    }

    /// Gives every node the next address of its row, as one step. Addresses that something else has are left out.
    ///
    /// @param firsts the first address of each row
    /// @throws IllegalArgumentException when an address leads to no others
    public Edit edit(List<String> firsts) {
        return edit(firsts, _ -> false);
    }

    /// The same for somebody who may have typed addresses by hand: in a row whose first address stays as it is, only those get one that
    /// have none, and a row without a first address is left alone.
    public Edit sparingEdit(List<String> firsts) {
        return edit(firsts, i -> firsts.get(i).isBlank() || firsts.get(i).strip().equals(rows.get(i).first()));
    }

    /// The addresses that an edit replaces: `node2 10.0.0.47 by 10.0.5.12`
    public List<String> replaced(Edit edit) {
        Topology after = edit.apply(draft.design()).topology();
        return rows.stream().flatMap(row -> row.elements().stream().flatMap(element -> row.read().apply(element)
                .flatMap(old -> after.find(element.id()).flatMap(row.read()).filter(now -> !now.equals(old))
                        .map(now -> "%s %s with %s".formatted(element.name(), old, now))).stream())).toList();
    }

    /// @param kept by its place, whether a row keeps the addresses that it has
    private Edit edit(List<String> firsts, IntPredicate kept) {
        Set<String> used = new HashSet<>(Addresses.used(draft.topology()));
        IntStream.range(0, rows.size()).filter(kept.negate()).forEach(i -> release(rows.get(i), firsts.get(i).strip(), used));
        Map<ElementId, Element> changed = new LinkedHashMap<>();
        for (int i = 0; i < rows.size(); i++) {
            Row row = rows.get(i);
            AddressRow next = new AddressRow(firsts.get(i).strip(), used);
            for (Element element : row.elements()) {
                if (!kept.test(i) || (!firsts.get(i).isBlank() && row.read().apply(element).isEmpty())) {
                    String address = (kept.test(i) ? row.drawn().apply(element) : Optional.<String>empty()).orElseGet(next::next);
                    changed.put(element.id(), row.write().apply(changed.getOrDefault(element.id(), element), address));
                    if (element instanceof Primitive resource) {
                        machine(resource).map(machine -> ports.following(machine, Remote.writtenAddressOf(resource), address))
                                .ifPresent(machine -> changed.put(machine.id(), machine));
                    }
                }
            }
        }
        List<Machine> machines = changed.values().stream().filter(ClusterNode.class::isInstance).map(ClusterNode.class::cast)
                .flatMap(node -> draft.topology().find(node.machine(), Machine.class).map(machine -> connected(machine, node)).stream())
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
                    ports.portFor(machine, Remote.writtenAddressOf(resource), first).flatMap(Port::address).ifPresent(used::remove);
                });
            } else {
                row.drawn().apply(element).ifPresent(used::remove);
            }
        }
    }

    /// The machine's ports on the links' networks have its node's addresses.
    private Machine connected(Machine machine, ClusterNode node) {
        List<Optional<ElementId>> networks = corosync().links().stream().map(Corosync.Link::network).toList();
        return machine.withPorts(machine.ports().stream().map(port -> {
            int link = networks.indexOf(Optional.of(port.network()));
            return link < 0 || link >= node.addresses().size() || port.isDynamic() ? port
                    : new Port(port.network(), port.through(), Optional.of(node.addresses().get(link)));
        }).toList());
    }
}
