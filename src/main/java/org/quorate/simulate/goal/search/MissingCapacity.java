package org.quorate.simulate.goal.search;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.quorate.analysis.Facts;
import org.quorate.analysis.capacity.Capacity;
import org.quorate.analysis.nodes.Node;
import org.quorate.model.Primitive;
import org.quorate.model.Resource;
import org.quorate.simulate.schedule.Assignment;
import org.quorate.text.Count;
import org.quorate.text.MemorySize;
import org.quorate.text.Names;

/// The capacity that a node lacks for a resource that does not fit.
///
/// @param node    the eligible node that lacks the least
/// @param amounts by utilization attribute
/// @param others  the number of further resources that fit nowhere
public record MissingCapacity(Primitive resource, Node node, Map<String, Integer> amounts, boolean isMemory, int others) {

    /// The utilization attributes that the agents of VMs set in MiB.
    public static final Set<String> IN_MEBIBYTES = Set.of("hv_memory", "host_memory");
    private static final int LARGEST_IN_GIBIBYTES = 1024;

    /// Whether a utilization attribute of a node is memory in MiB. `memory` has no fixed unit, so its size decides.
    public static boolean isInMebibytes(String attribute, int offered) {
        return IN_MEBIBYTES.contains(attribute) || (attribute.equals(Capacity.MEMORY) && offered > LARGEST_IN_GIBIBYTES);
    }

    public static Optional<MissingCapacity> on(Facts facts, List<Node> nodes) {
        Capacity capacity = Capacity.of(facts);
        List<Primitive> homeless = capacity.homeless(nodes, facts.locations()::allows).stream()
                .filter(each -> nodes.stream().anyMatch(node -> facts.locations().allows(each, node))).toList();
        if (homeless.isEmpty()) {
            return Optional.empty();
        }
        Primitive resource = homeless.getFirst();
        Map<String, Integer> demand = capacity.demand(resource);
        List<MissingCapacity> choices = new ArrayList<>();
        capacity.left(nodes, facts.locations()::allows).forEach((node, left) -> {
            if (facts.locations().allows(resource, node)) {
                choices.add(new MissingCapacity(resource, node, lacking(demand, left), !capacity.isByUtilization(), homeless.size() - 1));
            }
        });
        return choices.stream().min(Comparator.comparingDouble(each -> each.shareOf(demand)));
    }

    /// Returns one entry for each VM that a placement puts on a node whose VMs need more than it has.
    ///
    /// @param placement the node of each running resource
    static List<MissingCapacity> in(Facts facts, Map<String, String> placement) {
        Capacity capacity = Capacity.of(facts);
        List<MissingCapacity> missing = new ArrayList<>();
        for (Node node : facts.nodes().clusterNodes()) {
            List<Primitive> vms = capacity.vms().filter(vm -> node.name().equals(placement.get(vm.name()))).toList();
            Map<String, Integer> amounts = lacking(capacity, vms, node);
            if (!amounts.isEmpty()) {
                vms.forEach(vm -> missing.add(new MissingCapacity(vm, node, amounts, !capacity.isByUtilization(), 0)));
            }
        }
        return missing;
    }

    /// Returns an entry without amounts for each VM on a node whose VMs take exactly the memory of its host. Utilization attributes
    /// already allow for the host's own needs.
    static List<MissingCapacity> forHosts(Facts facts, Map<String, String> placement) {
        Capacity capacity = Capacity.of(facts);
        List<MissingCapacity> missing = new ArrayList<>();
        for (Node node : capacity.isByUtilization() ? List.<Node>of() : facts.nodes().clusterNodes()) {
            List<Primitive> vms = capacity.vms().filter(vm -> node.name().equals(placement.get(vm.name()))).toList();
            if (demand(capacity, vms).equals(capacity.offer(node))) {
                vms.forEach(vm -> missing.add(new MissingCapacity(vm, node, Map.of(), true, 0)));
            }
        }
        return missing;
    }

    /// Returns the first entry for a VM that is part of a service, or in which the service runs.
    static Optional<MissingCapacity> concerning(Facts facts, Resource service, List<MissingCapacity> entries,
            Map<String, String> placement) {
        Set<String> names = facts.resources().primitives(service).map(Primitive::name).collect(Collectors.toSet());
        Set<String> nodes = placement.entrySet().stream().filter(each -> names.contains(Assignment.resource(each.getKey())))
                .map(Map.Entry::getValue).collect(Collectors.toSet());
        return entries.stream()
                .filter(room -> names.contains(room.resource.name()) || room.resource.guestNode().filter(nodes::contains).isPresent())
                .findFirst();
    }

    /// Returns the amounts by which some resources exceed the capacity of a node.
    public static Map<String, Integer> lacking(Capacity capacity, List<Primitive> vms, Node node) {
        return lacking(demand(capacity, vms), capacity.offer(node));
    }

    /// Whether some VMs take all of a node's capacity, or more.
    static boolean fill(Capacity capacity, List<Primitive> vms, Node node) {
        return !lacking(capacity, vms, node).isEmpty() || demand(capacity, vms).equals(capacity.offer(node));
    }

    private static Map<String, Integer> demand(Capacity capacity, List<Primitive> vms) {
        Map<String, Integer> demand = new LinkedHashMap<>();
        vms.forEach(vm -> capacity.demand(vm).forEach((name, amount) -> demand.merge(name, amount, Integer::sum)));
        return demand;
    }

    private static Map<String, Integer> lacking(Map<String, Integer> demand, Map<String, Integer> left) {
        Map<String, Integer> lacking = new LinkedHashMap<>(demand);
        lacking.replaceAll((name, amount) -> amount - left.getOrDefault(name, 0));
        lacking.values().removeIf(amount -> amount <= 0);
        return lacking;
    }

    private double shareOf(Map<String, Integer> demand) {
        return amounts.entrySet().stream().mapToDouble(each -> each.getValue() / Math.max(1.0, demand.getOrDefault(each.getKey(), 0)))
                .sum();
    }

    /// Names another resource instead, if it lacks the same on this node. Which of several equal resources is left over is arbitrary.
    public MissingCapacity preferring(Resource other, Facts facts) {
        return other instanceof Primitive equal && facts.locations().allows(equal, node)
                && Capacity.of(facts).demand(equal).equals(Capacity.of(facts).demand(resource))
                        ? new MissingCapacity(equal, node, amounts, isMemory, others) : this;
    }

    /// Returns the words after the node's name: `needs 8 GiB more memory for vm1`.
    public String text() {
        List<String> parts = new ArrayList<>();
        amounts.forEach((name, amount) -> parts
                .add("%s more %s".formatted(isMemory || IN_MEBIBYTES.contains(name) ? new MemorySize(amount) : amount, name)));
        String more = others == 0 ? "" : "; %s not fit".formatted(Count.of(others, "more resource does", "more resources do"));
        return "needs %s for %s%s".formatted(Names.listed(parts), resource.name(), more);
    }
}
