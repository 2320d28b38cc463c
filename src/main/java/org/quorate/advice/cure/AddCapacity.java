package org.quorate.advice.cure;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.quorate.analysis.Capacity;
import org.quorate.analysis.Facts;
import org.quorate.analysis.Node;
import org.quorate.model.ClusterNode;
import org.quorate.model.Components;
import org.quorate.model.Design;
import org.quorate.model.Host;
import org.quorate.model.Machine;
import org.quorate.model.NvSet;
import org.quorate.model.Primitive;
import org.quorate.model.Value;
import org.quorate.model.edit.Changes;
import org.quorate.model.edit.Edit;
import org.quorate.simulate.goal.search.MissingCapacity;
import org.quorate.simulate.schedule.Reason;
import org.quorate.simulate.whatif.placement.Fate;
import org.quorate.simulate.whatif.placement.FateReason;
import org.quorate.text.Count;
import org.quorate.text.MemorySize;
import org.quorate.text.Names;
import org.quorate.text.Ranges;

/// Gives each eligible cluster node the capacity that the fullest one lacks. Any of them can be the one that takes over.
final class AddCapacity implements Cure {

    /// Memory is bought in steps, which also leave the host some for itself. In MiB.
    private static final int MEMORY_STEP = 16 * 1024;
    private static final int MOST_HOSTS = 4;

    @Override
    public List<Candidate> against(Trouble trouble) {
        Facts facts = trouble.facts();
        Map<Node, List<Primitive>> loads = loads(trouble);
        Map<String, Integer> missing = new LinkedHashMap<>();
        Set<Node> hosts = new HashSet<>();
        loads.forEach((node, load) -> {
            Map<String, Integer> lacking = MissingCapacity.lacking(facts.capacity(), load, node);
            lacking.forEach((name, amount) -> missing.merge(name, amount, Math::max));
            if (!lacking.isEmpty()) {
                load.forEach(resource -> hosts.addAll(facts.locations().allowedClusterNodes(resource)));
            }
        });
        if (missing.isEmpty()) {
            return List.of();
        }
        // An earlier cure may have copied the sizes into utilization attributes.
        boolean isBySize = !trouble.unchanged().facts().capacity().isByUtilization();
        if (isBySize) {
            missing.replaceAll((_, amount) -> (amount / MEMORY_STEP + 1) * MEMORY_STEP);
        }
        List<Node> nodes = facts.nodes().clusterNodes().stream().filter(hosts::contains).toList();
        String label = "Add %s to %s%s".formatted(amounts(missing, nodes.getFirst(), trouble), nodes.size() > 1 ? "each of " : "",
                Ranges.of(nodes.stream().map(Node::name).toList())) + moreHosts(List.copyOf(loads.keySet()), trouble);
        return List.of(Candidate.of(label, Optional.of(nodes.getFirst().element()), Candidate.Effort.EQUIPMENT,
                design -> enlarged(design, nodes, missing, facts.capacity(), isBySize))
                .needing("Upgrade one host at a time, while it is in standby.").asTotal());
    }

    /// Returns what runs on each remaining cluster node. A resource without room goes to the eligible node that lacks the least.
    private static Map<Node, List<Primitive>> loads(Trouble trouble) {
        Facts facts = trouble.facts();
        Map<Node, List<Primitive>> loads = new LinkedHashMap<>();
        trouble.usable().filter(Node::isClusterNode).forEach(node -> loads.put(node, new ArrayList<>()));
        List<Primitive> homeless = new ArrayList<>();
        for (Fate fate : trouble.last().fates()) {
            if (facts.resources().find(fate.resource()).orElse(null) instanceof Primitive resource) {
                fate.to().flatMap(facts.nodes()::find).map(loads::get).ifPresent(load -> load.add(resource));
                if (fate.to().isEmpty() && fate.reason().equals(Optional.of(new FateReason.Unplaced(Reason.CAPACITY)))) {
                    homeless.add(resource);
                }
            }
        }
        for (Primitive resource : homeless) {
            loads.entrySet().stream().filter(each -> facts.locations().allows(resource, each.getKey()))
                    .min(Comparator.comparingInt(each -> shortfall(facts.capacity(), each.getKey(), each.getValue(), resource)))
                    .ifPresent(each -> each.getValue().add(resource));
        }
        return loads;
    }

    private static int shortfall(Capacity capacity, Node node, List<Primitive> load, Primitive added) {
        List<Primitive> all = Stream.concat(load.stream(), Stream.of(added)).toList();
        return MissingCapacity.lacking(capacity, all, node).values().stream().mapToInt(Integer::intValue).sum();
    }

    /// Includes what earlier candidates have added.
    private static String amounts(Map<String, Integer> missing, Node node, Trouble trouble) {
        Capacity capacity = trouble.unchanged().facts().capacity();
        Map<String, Integer> totals = new LinkedHashMap<>(missing);
        if (capacity.isByUtilization()) {
            Map<String, Integer> original = capacity.offer(node);
            trouble.facts().capacity().offer(node)
                    .forEach((name, amount) -> totals.merge(name, amount - original.getOrDefault(name, 0), Integer::sum));
        } else {
            totals.merge(Capacity.MEMORY, memory(trouble.facts(), node) - memory(trouble.unchanged().facts(), node), Integer::sum);
        }
        List<String> phrases = new ArrayList<>();
        totals.forEach((name, total) -> {
            if (total > 0) {
                phrases.add(!capacity.isByUtilization() ? new MemorySize(total) + " of memory"
                        : isMemory(name) ? "%s of memory (%s)".formatted(new MemorySize(total), name) : total + " units of " + name);
            }
        });
        return Names.listed(phrases);
    }

    private static int memory(Facts facts, Node node) {
        return facts.topology().find(node.machine(), Machine.class).flatMap(Machine::memory).orElse(0);
    }

    private static boolean isMemory(String attribute) {
        return MissingCapacity.IN_MEBIBYTES.contains(attribute);
    }

    /// Names the alternative, which follows from the sizes alone.
    private static String moreHosts(List<Node> remaining, Trouble trouble) {
        Facts facts = trouble.unchanged().facts();
        List<Node> hosts = new ArrayList<>(remaining);
        for (int added = 0; added <= MOST_HOSTS; added++) {
            if (facts.capacity().homeless(hosts, facts.locations()::allows).isEmpty()) {
                return added == 0 ? ""
                        : " (by size, %s like %s would also do)".formatted(Count.of(added, "more host"), hosts.getLast().name());
            }
            hosts.add(remaining.getFirst());
        }
        return "";
    }

    private static Design enlarged(Design design, List<Node> nodes, Map<String, Integer> missing, Capacity capacity, boolean isBySize) {
        int memory = missing.entrySet().stream().filter(each -> isBySize || isMemory(each.getKey()))
                .mapToInt(Map.Entry::getValue).max().orElse(0);
        Design enlarged = design;
        for (Node node : nodes) {
            if (capacity.isByUtilization()) {
                enlarged =
                        Changes.element(enlarged, node.element(), ClusterNode.class, each -> withMore(each, missing, capacity.offer(node)));
            }
            Optional<Host> host = enlarged.topology().find(node.machine(), Host.class).filter(each -> each.memory().isPresent());
            if (host.isPresent()) {
                enlarged =
                        Edit.put("", Components.with(host.get(), "memory", host.get().memory().map(size -> size + memory))).apply(enlarged);
            }
        }
        return enlarged;
    }

    private static ClusterNode withMore(ClusterNode node, Map<String, Integer> missing, Map<String, Integer> offered) {
        List<NvSet> utilization = node.utilization();
        for (Map.Entry<String, Integer> amount : missing.entrySet()) {
            int total = offered.getOrDefault(amount.getKey(), 0) + amount.getValue();
            utilization = NvSet.with(utilization, amount.getKey(), Optional.of(Value.of(Integer.toString(total))));
        }
        return node.withUtilization(utilization);
    }
}
