package org.quorate.simulate.sweep;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.quorate.analysis.Facts;
import org.quorate.analysis.Node;
import org.quorate.analysis.Preferences;
import org.quorate.analysis.Remote;
import org.quorate.model.Bundle;
import org.quorate.model.Constraint;
import org.quorate.model.LocationConstraint;
import org.quorate.model.NvSet;
import org.quorate.model.Primitive;
import org.quorate.model.Resource;
import org.quorate.simulate.whatif.state.Situation;

/// Finds what the loss of a remote or guest node costs without running the scheduler for each node, which would take a time that grows
/// with the square of their number.
///
/// A lone node can host only services that are confined to it, and primitives that are independent of other resources. If losing a
/// batch of lone nodes stops nothing but their confined services, losing some of them stops only theirs. Safe for several threads.
final class LoneNodes {

    /// How often a batch is halved when it stops other services too.
    private static final int MOST_SPLITS = 3;

    /// @param confined the services that need this node, including its VM
    private record Lone(boolean isRemote, BitSet confined) {
    }

    /// @param resources the connections and VMs of the nodes
    /// @param lost      the services that do not run without these nodes
    private record Batch(Set<String> resources, BitSet lost) {
    }

    /// By the name of the connection or VM.
    private final Map<String, Lone> nodes;
    private final Function<Situation, BitSet> scheduler;
    /// By the rest of the situation.
    private final Map<Situation, List<Batch>> batches = new ConcurrentHashMap<>();

    /// @param services  top-level resources, in the order of the bits
    /// @param scheduler returns the services that do not run in a situation
    LoneNodes(Facts facts, List<String> services, Function<Situation, BitSet> scheduler) {
        nodes = isLoose(facts) ? find(facts, services) : Map.of();
        this.scheduler = scheduler;
    }

    /// The services that do not run; empty if the scheduler must be asked.
    Optional<BitSet> lost(Situation situation) {
        Set<String> failed = situation.banned();
        if (failed.isEmpty() || !nodes.keySet().containsAll(failed) || !situation.gone().containsAll(remotes(failed))
                || !situation.quorum() || !situation.stuck().isEmpty() || !situation.silent().isEmpty()) {
            return Optional.empty();
        }
        Set<String> gone = new HashSet<>(situation.gone());
        gone.removeAll(remotes(failed));
        Situation rest = with(situation, gone, Set.of());
        return batches.computeIfAbsent(rest, _ -> split(rest, List.copyOf(nodes.keySet()), MOST_SPLITS)).stream()
                .filter(batch -> batch.resources().containsAll(failed)).findFirst().map(batch -> {
                    BitSet lost = confined(failed);
                    lost.and(batch.lost());
                    lost.or(scheduler.apply(rest));
                    return lost;
                });
    }

    private List<Batch> split(Situation rest, List<String> resources, int splits) {
        if (resources.size() < 2) {
            return List.of();
        }
        Set<String> all = Set.copyOf(resources);
        Set<String> gone = new HashSet<>(rest.gone());
        gone.addAll(remotes(all));
        BitSet lost = scheduler.apply(with(rest, gone, all));
        BitSet others = (BitSet) lost.clone();
        others.xor(scheduler.apply(rest));
        others.andNot(confined(all));
        if (others.isEmpty()) {
            return List.of(new Batch(all, lost));
        }
        List<Batch> halves = new ArrayList<>();
        if (splits > 0) {
            halves.addAll(split(rest, resources.subList(0, resources.size() / 2), splits - 1));
            halves.addAll(split(rest, resources.subList(resources.size() / 2, resources.size()), splits - 1));
        }
        return halves;
    }

    private static Situation with(Situation situation, Set<String> gone, Set<String> banned) {
        return new Situation(situation.returned(), gone, situation.left(), situation.stuck(), situation.standby(), situation.maintenance(),
                situation.tickets(), banned, situation.failing(), situation.silent(), situation.quorum());
    }

    /// A remote node has the name of its connection.
    private List<String> remotes(Set<String> resources) {
        return resources.stream().filter(name -> Optional.ofNullable(nodes.get(name)).filter(Lone::isRemote).isPresent()).toList();
    }

    private BitSet confined(Set<String> resources) {
        BitSet services = new BitSet();
        resources.forEach(name -> Optional.ofNullable(nodes.get(name)).ifPresent(node -> services.or(node.confined())));
        return services;
    }

    /// Whether no resource depends on the space that another one leaves.
    static boolean isLoose(Facts facts) {
        return facts.topology().cluster().property("placement-strategy").filter(strategy -> !strategy.equals("default")).isEmpty()
                && facts.colocations().all().stream().noneMatch(each -> each.weight() < 0)
                && facts.resources().all().noneMatch(each -> each instanceof Bundle || NvSet.names(each.metaAttributes(), "container"));
    }

    private static Map<String, Lone> find(Facts facts, List<String> services) {
        Set<String> constrained = facts.topology().all(Constraint.class).filter(each -> !(each instanceof LocationConstraint))
                .flatMap(each -> each.resources().stream()).collect(Collectors.toSet());
        if (constrained.stream().anyMatch(name -> facts.resources().find(name).isEmpty())) {
            // a tag, a template or the connection of a guest
            return Map.of();
        }
        Set<Resource> dependent = constrained.stream().flatMap(name -> facts.resources().find(name).stream())
                .map(facts.resources()::outermost).collect(Collectors.toSet());
        // through an attribute that an agent sets, any resource can depend on another one
        boolean hasAttributes = facts.topology().all(Primitive.class).anyMatch(each -> !facts.agent(each).attributes().isEmpty());
        Map<String, Integer> numbers = new HashMap<>();
        services.forEach(name -> numbers.put(name, numbers.size()));
        Set<String> shared = new HashSet<>();
        Map<String, BitSet> confined = new HashMap<>();
        facts.resources().topLevel()
                .filter(each -> !(each instanceof Primitive primitive && Preferences.runsOnClusterNodesOnly(primitive))).forEach(each -> {
                    List<Node> allowed = facts.locations().allowed(each);
                    if (dependent.contains(each) || allowed.size() > 1 && (hasAttributes || !(each instanceof Primitive))) {
                        allowed.forEach(node -> shared.add(node.name()));
                    } else if (allowed.size() == 1 && numbers.containsKey(each.name())) {
                        confined.computeIfAbsent(allowed.getFirst().name(), _ -> new BitSet()).set(numbers.get(each.name()));
                    }
                });
        Map<String, Lone> lone = new LinkedHashMap<>();
        for (Remote remote : facts.remotes()) {
            String resource = remote.resource().name();
            boolean isRemote = remote.node().kind() == Node.Kind.REMOTE;
            if (!shared.contains(remote.node().name()) && !dependent.contains(remote.resource())
                    && facts.resources().parent(resource).isEmpty() && (isRemote || numbers.containsKey(resource))) {
                BitSet own = (BitSet) confined.getOrDefault(remote.node().name(), new BitSet()).clone();
                Optional.ofNullable(numbers.get(resource)).ifPresent(own::set);
                lone.put(resource, new Lone(isRemote, own));
            }
        }
        return lone;
    }
}
