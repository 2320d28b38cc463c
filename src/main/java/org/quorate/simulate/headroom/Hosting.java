package org.quorate.simulate.headroom;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.capacity.Capacity;
import org.quorate.analysis.nodes.Node;
import org.quorate.model.ColocationConstraint;
import org.quorate.model.ColocationSetConstraint;
import org.quorate.model.Constraint;
import org.quorate.model.Element;
import org.quorate.model.Machine;
import org.quorate.model.Primitive;
import org.quorate.simulate.Placement;

/// Derives from [Capacity] which cluster nodes take new guests, what they offer, and what each resource needs.
final class Hosting {

    private final Facts facts;
    private final List<Primitive> vms;
    private final List<Node> hosts;
    private final Set<String> eligible;
    private final Map<String, Map<String, Integer>> offers = new LinkedHashMap<>();
    private final Map<String, Map<String, Integer>> demands = new LinkedHashMap<>();
    private final Map<String, Integer> guest = new LinkedHashMap<>();

    Hosting(Facts facts, Placement placement, GuestSize size) {
        this.facts = facts;
        Capacity capacity = Capacity.of(facts);
        Predicate<Primitive> onClusterNodes = each -> !facts.locations().allowedClusterNodes(each).isEmpty()
                && placement.node(each.name()).flatMap(facts.nodes()::find).map(Node::isClusterNode).orElse(true);
        vms = capacity.vms().filter(onClusterNodes).toList();
        hosts = facts.nodes().clusterNodes().stream()
                .filter(node -> vms.isEmpty() || vms.stream().anyMatch(vm -> facts.locations().allows(vm, node)))
                .filter(node -> !facts.nodes().isStandby(node.name()) || !capacity.offer(node).isEmpty()).toList();
        eligible = hosts.stream().filter(node -> capacity.isByUtilization()
                || facts.topology().find(node.machine(), Machine.class).flatMap(Machine::cores).orElse(size.cpus()) >= size.cpus())
                .map(Node::name).collect(Collectors.toSet());
        hosts.forEach(node -> offers.put(node.name(), capacity.offer(node)));
        vms.forEach(vm -> demands.put(vm.name(), capacity.demand(vm)));
        if (capacity.isByUtilization()) {
            facts.topology().all(Primitive.class).filter(each -> !each.utilization().isEmpty())
                    .filter(each -> !facts.locations().allowedClusterNodes(each).isEmpty())
                    .forEach(each -> demands.put(each.name(), capacity.demand(each)));
        }
        GuestSize.typical(facts).map(capacity::demand).ifPresent(guest::putAll);
        if (guest.isEmpty()) {
            Stream.of(GuestSize.MEMORY, GuestSize.CPU).flatMap(List::stream)
                    .filter(name -> offers.values().stream().anyMatch(offer -> offer.containsKey(name)))
                    .forEach(name -> guest.put(name, 0));
        }
        guest.replaceAll((name, amount) -> GuestSize.MEMORY.contains(name) ? size.memory()
                : GuestSize.CPU.contains(name) ? size.cpus() : amount);
        guest.values().removeIf(amount -> amount <= 0);
    }

    List<Primitive> vms() {
        return vms;
    }

    /// The cluster nodes on which location constraints allow an existing guest.
    List<Node> hosts() {
        return hosts;
    }

    boolean takesNewGuests(String node) {
        return eligible.contains(node);
    }

    Map<String, Integer> offer(String node) {
        return offers.getOrDefault(node, Map.of());
    }

    /// By resource; a VM of unknown size has an empty demand.
    Map<String, Map<String, Integer>> demands() {
        return demands;
    }

    /// The demand of a new guest; empty: unknown.
    Map<String, Integer> guest() {
        return guest;
    }

    List<String> unsizedGuests() {
        return Stream.<Element>concat(vms.stream().filter(vm -> Capacity.of(facts).demand(vm).isEmpty()),
                hosts.stream().flatMap(node -> Capacity.of(facts).unsizedOn(node).stream())).map(Element::name).toList();
    }

    List<String> unsizedNodes() {
        return hosts.stream().map(Node::name).filter(node -> guest.isEmpty() || !offer(node).keySet().containsAll(guest.keySet())).toList();
    }

    /// How many new guests fit into what a node has left.
    long slots(String node, Map<String, Long> used) {
        return guest.keySet().stream().mapToLong(name -> slots(node, used, name)).min().orElse(0);
    }

    long slots(String node, Map<String, Long> used, String attribute) {
        long left = offer(node).getOrDefault(attribute, 0) - used.getOrDefault(attribute, 0L);
        return takesNewGuests(node) ? Math.max(0, left) / guest.getOrDefault(attribute, 1) : 0;
    }

    /// Whether any guest can take the place of any other, so that the order of placement does not change how many fit.
    boolean isUniform() {
        Set<String> colocated = facts.topology().all(Constraint.class)
                .filter(each -> each instanceof ColocationConstraint || each instanceof ColocationSetConstraint)
                .flatMap(each -> each.resources().stream()).flatMap(name -> facts.resources().meant(name).stream())
                .collect(Collectors.toSet());
        return demands.size() == vms.size() && eligible.size() == hosts.size() && demands.values().stream().allMatch(guest::equals)
                && vms.stream().allMatch(vm -> !colocated.contains(vm.name()) && facts.resources().parent(vm.name()).isEmpty()
                        && facts.locations().allowedClusterNodes(vm).containsAll(hosts));
    }

    /// The memory in MiB that every host has beyond the capacity of its node; empty: none, unknown or different.
    Optional<Integer> reserved(String attribute) {
        List<Integer> amounts = hosts.stream().map(node -> facts.topology().find(node.machine(), Machine.class).flatMap(Machine::memory)
                .orElse(0) - offer(node.name()).getOrDefault(attribute, 0)).distinct().toList();
        return amounts.stream().filter(amount -> amounts.size() == 1 && amount > 0 && GuestSize.MEMORY.contains(attribute)).findFirst();
    }
}
