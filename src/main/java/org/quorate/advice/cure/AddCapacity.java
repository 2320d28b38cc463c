package org.quorate.advice.cure;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.capacity.Capacity;
import org.quorate.analysis.nodes.Node;
import org.quorate.model.ClusterNode;
import org.quorate.model.Components;
import org.quorate.model.Design;
import org.quorate.model.Host;
import org.quorate.model.Machine;
import org.quorate.model.NvSet;
import org.quorate.model.Primitive;
import org.quorate.model.RemoteNodeEntry;
import org.quorate.model.Value;
import org.quorate.model.edit.Changes;
import org.quorate.model.edit.Edit;
import org.quorate.simulate.goal.search.MissingCapacity;
import org.quorate.simulate.schedule.Reason;
import org.quorate.simulate.whatif.placement.Fate;
import org.quorate.simulate.whatif.placement.FateReason;
import org.quorate.text.MemorySize;
import org.quorate.text.Names;
import org.quorate.text.Ranges;

/// Gives each eligible cluster or remote node the capacity that the fullest one lacks. Any of them can be the one that takes over.
enum AddCapacity implements Cure {

    /// Adds only memory, and at most doubles it.
    MEMORY,
    /// Adds what usually needs other hosts, such as CPUs.
    OTHER;

    /// Memory is bought in steps, which also leave the host some for itself. In MiB.
    private static final int MEMORY_STEP = 16 * 1024;

    @Override
    public List<Candidate> against(Trouble trouble) {
        Facts facts = trouble.facts();
        Map<Node, List<Primitive>> loads = loads(trouble);
        Map<String, Integer> missing = new LinkedHashMap<>();
        Set<Node> hosts = new HashSet<>();
        loads.forEach((node, load) -> {
            Map<String, Integer> lacking = MissingCapacity.lacking(Capacity.of(facts), load, node);
            lacking.forEach((name, amount) -> missing.merge(name, amount, Math::max));
            if (!lacking.isEmpty()) {
                load.stream().filter(resource -> !Capacity.of(facts).demand(resource).isEmpty())
                        .flatMap(resource -> facts.locations().allowed(resource).stream()).filter(each -> each.kind() == node.kind())
                        .forEach(hosts::add);
            }
        });
        if (hosts.isEmpty() || PlaceBySize.mustComeFirst(trouble)) {
            return List.of();
        }
        // An earlier cure may have copied the sizes into utilization attributes.
        boolean isBySize = !Capacity.of(trouble.unchanged().facts()).isByUtilization();
        if (isBySize) {
            missing.replaceAll((_, amount) -> (amount / MEMORY_STEP + 1) * MEMORY_STEP);
        }
        List<Node> nodes = facts.nodes().all().stream().filter(hosts::contains).toList();
        Map<String, Integer> offered = Capacity.of(facts).offer(nodes.getFirst());
        boolean isUpgrade = missing.entrySet().stream()
                .allMatch(each -> (isBySize || isMemory(each.getKey(), offered)) && each.getValue() <= offered.getOrDefault(each.getKey(),
                        0));
        if (isUpgrade != (this == MEMORY)) {
            return List.of();
        }
        String label = "Add %s to %s%s".formatted(amounts(missing, nodes.getFirst(), trouble), nodes.size() > 1 ? "each of " : "",
                Ranges.of(nodes.stream().map(Node::name).toList()));
        return List.of(Candidate.of(label, Optional.of(nodes.getFirst().element()), Candidate.Effort.EQUIPMENT,
                design -> enlarged(design, nodes, missing, Capacity.of(facts), isBySize)).asTotal());
    }

    /// Returns what runs on each remaining node. A resource without room goes to the eligible node that lacks the least.
    private static Map<Node, List<Primitive>> loads(Trouble trouble) {
        Facts facts = trouble.facts();
        Map<Node, List<Primitive>> loads = new LinkedHashMap<>();
        trouble.usable().filter(node -> node.isClusterNode() || (node.kind() == Node.Kind.REMOTE && Capacity.of(facts).isByUtilization()
                && !Capacity.of(facts).offer(node).isEmpty())).forEach(node -> loads.put(node, new ArrayList<>()));
        for (Fate fate : trouble.last().fates()) {
            if (facts.resources().find(fate.resource()).orElse(null) instanceof Primitive resource) {
                fate.to().flatMap(facts.nodes()::find).map(loads::get).ifPresent(load -> load.add(resource));
            }
        }
        for (Primitive resource : withoutRoom(trouble)) {
            loads.entrySet().stream().filter(each -> facts.locations().allows(resource, each.getKey()))
                    .min(Comparator.comparingInt(each -> shortfall(Capacity.of(facts), each.getKey(), each.getValue(), resource)))
                    .ifPresent(each -> each.getValue().add(resource));
        }
        return loads;
    }

    /// Returns a resource once for each of its instances that is stopped for lack of capacity.
    static List<Primitive> withoutRoom(Trouble trouble) {
        return trouble.last().fates().stream()
                .filter(fate -> fate.to().isEmpty() && fate.reason().equals(Optional.of(new FateReason.Unplaced(Reason.CAPACITY))))
                .flatMap(fate -> trouble.facts().resources().find(fate.resource()).stream()).filter(Primitive.class::isInstance)
                .map(Primitive.class::cast).toList();
    }

    private static int shortfall(Capacity capacity, Node node, List<Primitive> load, Primitive added) {
        List<Primitive> all = Stream.concat(load.stream(), Stream.of(added)).toList();
        return MissingCapacity.lacking(capacity, all, node).values().stream().mapToInt(Integer::intValue).sum();
    }

    /// Includes what earlier candidates have added.
    private static String amounts(Map<String, Integer> missing, Node node, Trouble trouble) {
        Capacity capacity = Capacity.of(trouble.unchanged().facts());
        Map<String, Integer> totals = new LinkedHashMap<>(missing);
        if (capacity.isByUtilization()) {
            Map<String, Integer> original = capacity.offer(node);
            Capacity.of(trouble.facts()).offer(node)
                    .forEach((name, amount) -> totals.merge(name, amount - original.getOrDefault(name, 0), Integer::sum));
        } else {
            totals.merge(Capacity.MEMORY, memory(trouble.facts(), node) - memory(trouble.unchanged().facts(), node), Integer::sum);
        }
        List<String> phrases = new ArrayList<>();
        totals.forEach((name, total) -> {
            if (total > 0) {
                phrases.add(!capacity.isByUtilization() ? new MemorySize(total) + " of memory"
                        : isMemory(name, capacity.offer(node)) ? "%s of memory (%s)".formatted(new MemorySize(total), name) : total
                                + " units of " + name);
            }
        });
        return Names.listed(phrases);
    }

    private static int memory(Facts facts, Node node) {
        return facts.topology().find(node.machine(), Machine.class).flatMap(Machine::memory).orElse(0);
    }

    private static boolean isMemory(String attribute, Map<String, Integer> offered) {
        return MissingCapacity.isInMebibytes(attribute, offered.getOrDefault(attribute, 0));
    }

    private static Design enlarged(Design design, List<Node> nodes, Map<String, Integer> missing, Capacity capacity, boolean isBySize) {
        int memory = missing.entrySet().stream().filter(each -> isBySize || isMemory(each.getKey(), capacity.offer(nodes.getFirst())))
                .mapToInt(Map.Entry::getValue).max().orElse(0);
        Design enlarged = design;
        for (Node node : nodes) {
            if (capacity.isByUtilization()) {
                enlarged = withUtilization(enlarged, node, sets -> withMore(sets, missing, capacity.offer(node)));
            }
            Optional<Host> host = enlarged.topology().find(node.machine(), Host.class).filter(each -> each.memory().isPresent());
            if (host.isPresent()) {
                enlarged =
                        Edit.put("", Components.with(host.get(), "memory", host.get().memory().map(size -> size + memory))).apply(enlarged);
            }
        }
        return enlarged;
    }

    private static Design withUtilization(Design design, Node node, UnaryOperator<List<NvSet>> change) {
        if (node.isClusterNode()) {
            return Changes.element(design, node.element(), ClusterNode.class, each -> each.withUtilization(change.apply(each
                    .utilization())));
        }
        return design.topology().named(RemoteNodeEntry.class, node.name())
                .map(entry -> Edit.put("", entry.withUtilization(change.apply(entry.utilization()))).apply(design)).orElse(design);
    }

    private static List<NvSet> withMore(List<NvSet> present, Map<String, Integer> missing, Map<String, Integer> offered) {
        List<NvSet> utilization = present;
        for (Map.Entry<String, Integer> amount : missing.entrySet()) {
            int total = offered.getOrDefault(amount.getKey(), 0) + amount.getValue();
            utilization = NvSet.with(utilization, amount.getKey(), Optional.of(Value.of(Integer.toString(total))));
        }
        return utilization;
    }
}
