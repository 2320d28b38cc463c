package org.quorate.simulate.sweep;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import org.quorate.analysis.Facts;
import org.quorate.analysis.capacity.Capacity;
import org.quorate.analysis.nodes.Node;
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

    /// @param service the service that the virtual machine belongs to
    private record Ask(String service, Map<String, Integer> amounts) {
    }

    SpareCapacity(Facts facts, List<Resource> services) {
        Capacity capacity = Capacity.of(facts);
        known = capacity.isKnown() && capacity.allUnsized().isEmpty();
        facts.nodes().clusterNodes().stream().filter(node -> !facts.nodes().isStandby(node.name())).forEach(node -> offers.put(node.name(), capacity.offer(node)));
        Map<String, String> owners = new HashMap<>();
        services.forEach(service -> facts.resources().primitives(service).forEach(each -> owners.put(each.name(), service.name())));
        if (capacity.isByUtilization()) {
            facts.topology().all(Primitive.class).forEach(each -> others.put(each.name(), capacity.demand(each)));
            capacity.vms().forEach(vm -> others.remove(vm.name()));
            others.values().removeIf(Map::isEmpty);
        }
        asks = capacity.vms().filter((Primitive vm) -> owners.containsKey(vm.name()))
                .map(vm -> new Ask(owners.get(vm.name()), capacity.demand(vm))).toList();
    }

    /// By the name of what is offered, memory in MiB; empty: not known.
    ///
    /// @param nodes  those that go on
    /// @param lost   the services that do not run
    /// @param demand see [#demand]
    Map<String, Integer> of(List<Node> nodes, List<String> lost, Map<String, Integer> demand) {
        Map<String, Integer> spare = new LinkedHashMap<>();
        if (known && !nodes.isEmpty()) {
            Set<String> stopped = Set.copyOf(lost);
            nodes.forEach(node -> add(spare, offers.getOrDefault(node.name(), Map.of()), 1));
            asks.stream().filter(ask -> !stopped.contains(ask.service())).forEach(ask -> add(spare, ask.amounts(), -1));
            add(spare, demand, -1);
        }
        return spare;
    }

    /// Returns the utilization that resources other than VMs have on the cluster nodes.
    Map<String, Integer> demand(Supplier<Assignment> placement) {
        Map<String, Integer> demand = new LinkedHashMap<>();
        if (known && !others.isEmpty()) {
            placement.get().places().forEach((instance, placed) -> {
                if (placed.runsOn().filter(offers::containsKey).isPresent()) {
                    add(demand, others.getOrDefault(Assignment.resource(instance), Map.of()), 1);
                }
            });
        }
        return demand;
    }

    private static void add(Map<String, Integer> sums, Map<String, Integer> amounts, int sign) {
        amounts.forEach((name, amount) -> sums.merge(name, sign * amount, Integer::sum));
    }
}
