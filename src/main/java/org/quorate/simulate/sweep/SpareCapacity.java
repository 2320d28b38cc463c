package org.quorate.simulate.sweep;

import java.util.BitSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.quorate.analysis.Capacity;
import org.quorate.analysis.Facts;
import org.quorate.analysis.Node;
import org.quorate.model.Primitive;
import org.quorate.model.Resource;
import org.quorate.simulate.schedule.Assignment;

/// What the cluster nodes that go on offer beyond what the resources that still run ask of them. Less than nothing: they are given more than they have,
/// which the scheduler does unless a placement strategy forbids it.
final class SpareCapacity {

    private final boolean known;
    private final Map<String, Map<String, Integer>> offers = new HashMap<>();
    private final List<Ask> asks;
    /// The utilization of other primitives, which counts only where the scheduler places them.
    private final Map<String, Map<String, Integer>> others = new HashMap<>();

    /// @param service the number of the service that the virtual machine belongs to
    private record Ask(int service, Map<String, Integer> amounts) {
    }

    /// @param services in the order of their numbers
    SpareCapacity(Facts facts, List<Resource> services) {
        Capacity capacity = facts.capacity();
        known = capacity.isKnown() && capacity.unsized().isEmpty();
        facts.nodes().clusterNodes().stream().filter(node -> !facts.nodes().isStandby(node.name())).forEach(node -> offers.put(node.name(), capacity.offer(node)));
        Map<String, Integer> numbers = new HashMap<>();
        for (int i = 0; i < services.size(); i++) {
            int number = i;
            facts.resources().primitives(services.get(i)).forEach(primitive -> numbers.put(primitive.name(), number));
        }
        if (capacity.isByUtilization()) {
            facts.topology().all(Primitive.class).forEach(each -> others.put(each.name(), capacity.demand(each)));
            capacity.vms().forEach(vm -> others.remove(vm.name()));
            others.values().removeIf(Map::isEmpty);
        }
        asks = capacity.vms().filter((Primitive vm) -> numbers.containsKey(vm.name())).map(vm -> new Ask(numbers.get(vm.name()), capacity.demand(vm))).toList();
    }

    /// By the name of what is offered, memory in MiB; empty: not known.
    ///
    /// @param nodes those that go on
    /// @param lost  the services that do not run, by number
    Map<String, Integer> of(List<Node> nodes, BitSet lost, Supplier<Assignment> placement) {
        Map<String, Integer> spare = new LinkedHashMap<>();
        if (known) {
            nodes.forEach(node -> offers.getOrDefault(node.name(), Map.of()).forEach((name, amount) -> spare.merge(name, amount, Integer::sum)));
            asks.stream().filter(ask -> !lost.get(ask.service())).forEach(ask -> ask.amounts().forEach((name, amount) -> spare.merge(name, -amount, Integer::sum)));
        }
        if (known && !others.isEmpty()) {
            placement.get().places().forEach((instance, placed) -> {
                if (placed.runsOn().filter(offers::containsKey).isPresent()) {
                    others.getOrDefault(Assignment.resource(instance), Map.of()).forEach((name, amount) -> spare.merge(name, -amount, Integer::sum));
                }
            });
        }
        return spare;
    }
}
