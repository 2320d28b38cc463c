package org.quorate.compose;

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
import org.quorate.analysis.Facts;
import org.quorate.model.ClusterNode;
import org.quorate.model.Corosync;
import org.quorate.model.Design;
import org.quorate.model.Element;
import org.quorate.model.ElementId;
import org.quorate.model.Machine;
import org.quorate.model.NvSet;
import org.quorate.model.Port;
import org.quorate.model.Primitive;
import org.quorate.model.Topology;
import org.quorate.model.Value;
import org.quorate.model.edit.Edit;

/// Numbers the addresses of all nodes in rows: cluster nodes on each corosync link, remote nodes, guest nodes.
public final class Numbering {

    private static final List<String> ON_LINK = List.of("10.0.0.11", "10.0.1.11", "10.0.2.11");

    private final Draft draft;
    private final List<Row> rows = new ArrayList<>();

    /// Addresses that follow each other.
    ///
    /// @param title    whose they are
    /// @param first    the first one as it is, or as it is likely to be
    /// @param elements those that have one each
    /// @param read     the one that an element has
    /// @param write    gives an element another one
    public record Row(String title, String first, List<? extends Element> elements, Function<Element, Optional<String>> read,
            BiFunction<Element, String, Element> write) {

        private Stream<String> present() {
            return elements.stream().flatMap(each -> read.apply(each).stream());
        }
    }

    public Numbering(Design design, Facts facts) {
        draft = new Draft(design, facts);
        List<ClusterNode> nodes = draft.all(ClusterNode.class).toList();
        int links =
                Math.max(Math.max(1, corosync().links().size()), nodes.stream().mapToInt(node -> node.addresses().size()).max().orElse(0));
        for (int link = 0; link < links; link++) {
            int number = link;
            add(links == 1 ? "Cluster nodes" : "Cluster nodes, link " + link, nodes,
                    node -> ((ClusterNode) node).addresses().stream().skip(number).findFirst(),
                    ON_LINK.get(Math.min(link, ON_LINK.size() - 1)), (node, address) -> onLink((ClusterNode) node, number, address));
        }
        add("Remote nodes", draft.all(Primitive.class).filter(Primitive::isRemoteConnection).toList(),
                remote -> ((Primitive) remote).parameter("server"),
                "10.0.0.61",
                (remote, address) -> ((Primitive) remote)
                        .withInstanceAttributes(with(((Primitive) remote).instanceAttributes(), "server", address)));
        add("Guest nodes", draft.all(Primitive.class).filter(vm -> vm.guestNode().isPresent()).toList(),
                vm -> ((Primitive) vm).meta("remote-addr"),
                "10.0.0.101",
                (vm, address) -> ((Primitive) vm).withMetaAttributes(with(((Primitive) vm).metaAttributes(), "remote-addr", address)));
    }

    private Corosync corosync() {
        return draft.cluster().corosync();
    }

    private void add(String title, List<? extends Element> elements, Function<Element, Optional<String>> read, String likely,
            BiFunction<Element, String, Element> write) {
        if (!elements.isEmpty()) {
            String first = elements.stream().flatMap(each -> read.apply(each).stream()).findFirst().orElse(likely);
            rows.add(new Row(title, first, elements, read, write));
        }
    }

    private static List<NvSet> with(List<NvSet> sets, String name, String address) {
        return NvSet.with(sets, name, Optional.of(Value.of(address)));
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
        IntStream.range(0, rows.size()).filter(kept.negate()).forEach(i -> rows.get(i).present().forEach(used::remove));
        Map<ElementId, Element> changed = new LinkedHashMap<>();
        for (int i = 0; i < rows.size(); i++) {
            AddressRow next = new AddressRow(firsts.get(i).strip(), used);
            for (Element element : rows.get(i).elements()) {
                if (!kept.test(i) || !firsts.get(i).isBlank() && rows.get(i).read().apply(element).isEmpty()) {
                    changed.put(element.id(), rows.get(i).write().apply(changed.getOrDefault(element.id(), element), next.next()));
                }
            }
        }
        List<Machine> machines = changed.values().stream().filter(ClusterNode.class::isInstance).map(ClusterNode.class::cast)
                .flatMap(node -> draft.topology().find(node.machine(), Machine.class).map(machine -> connected(machine, node)).stream())
                .toList();
        machines.forEach(machine -> changed.put(machine.id(), machine));
        return Edit.put("Assign IP addresses", List.copyOf(changed.values()));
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
