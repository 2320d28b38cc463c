package org.quorate.simulate.sweep;

import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.FaultTree;
import org.quorate.analysis.Node;
import org.quorate.analysis.Part;
import org.quorate.analysis.Votes;
import org.quorate.model.Bundle;
import org.quorate.model.Constraint;
import org.quorate.model.LocationConstraint;
import org.quorate.model.Network;
import org.quorate.model.Primitive;
import org.quorate.model.Rack;
import org.quorate.model.Resource;
import org.quorate.model.Site;
import org.quorate.simulate.quorum.PartitionVotes;
import org.quorate.simulate.schedule.Assignment;
import org.quorate.simulate.schedule.Placed;
import org.quorate.simulate.schedule.Role;
import org.quorate.simulate.whatif.WhatIf;
import org.quorate.simulate.whatif.fencing.FencingPlan;
import org.quorate.simulate.whatif.state.ClusterCondition;
import org.quorate.simulate.whatif.state.Situation;

/// What sets of failures come to, each effect computed once: two sets with the same dead things that matter are the same, and so are
/// two moments of which the scheduler would know the same.
///
/// Services are the top-level resources that run while all is well, without fence devices and connections. One is lost when none of
/// its instances runs, or when some are promoted while all is well and none is then.
final class Effects {

    private final Facts facts;
    private final WhatIf whatIf;
    private final boolean findsUnfenceable;
    private final ClusterCondition start;
    /// parts that decide something themselves, and not only through others
    private final BitSet deciding = new BitSet();
    private final List<Node> targets;
    private final List<String> services;
    private final List<List<String>> instances;
    /// the services that have promoted instances
    private final BitSet led;
    private final SpareCapacity capacity;
    /// fence devices of which no constraint speaks together with something else: whether they run changes nothing for services
    private final Set<String> devices;
    private final Map<BitSet, Effect> known = new ConcurrentHashMap<>();
    private final Map<Situation, BitSet> placed = new ConcurrentHashMap<>();
    private final LoneNodes lone;

    /// @param findsUnfenceable whether an effect says which nodes could not be fenced next
    Effects(Facts facts, WhatIf whatIf, boolean findsUnfenceable) {
        this.findsUnfenceable = findsUnfenceable;
        this.facts = facts;
        this.whatIf = whatIf;
        start = whatIf.running();
        Map<String, List<String>> running = start.placement().keySet().stream().collect(Collectors.groupingBy(Assignment::resource));
        FaultTree tree = facts.faultTree();
        for (int i = 0; i < tree.parts().size(); i++) {
            deciding.set(i, decides(tree.parts().get(i)));
        }
        devices = facts.topology().fenceDevices().map(Primitive::name).filter(device -> facts.topology().all(Constraint.class)
                .noneMatch(constraint -> !(constraint instanceof LocationConstraint) && constraint.resources().contains(device))).collect(Collectors.toSet());
        targets = facts.nodes().all().stream().filter(node -> node.kind() != Node.Kind.GUEST).toList();
        List<Resource> offered = facts.resources().topLevel().filter(resource -> !instances(resource, running).isEmpty())
                .filter(resource -> !(resource instanceof Primitive primitive && (primitive.isFenceDevice() || primitive.isRemoteConnection()))).toList();
        services = offered.stream().map(Resource::name).toList();
        instances = offered.stream().map(resource -> instances(resource, running)).toList();
        capacity = new SpareCapacity(facts, offered);
        led = led();
        lone = new LoneNodes(facts, services, this::planned);
    }

    private boolean decides(Part part) {
        return switch (part.aspect()) {
            case SUPPLY, POWER -> false;
            case CONTROLLER, PORT, LINK, SWITCHES, API -> true;
            case WHOLE -> facts.topology().find(part.element()).filter(element -> element instanceof Site || element instanceof Rack
                    || element instanceof Network).isEmpty();
        };
    }

    /// @param running instances by the primitive that they are of
    private List<String> instances(Resource resource, Map<String, List<String>> running) {
        Stream<String> named = facts.resources().primitives(resource).flatMap(primitive -> running.getOrDefault(primitive.name(), List.of()).stream());
        return resource instanceof Bundle bundle
                ? Stream.concat(named, start.placement().keySet().stream().filter(instance -> instance.startsWith(bundle.name() + "-"))).toList() : named.toList();
    }

    List<Node> targets() {
        return targets;
    }

    List<String> services() {
        return services;
    }

    int distinct() {
        return known.size();
    }

    /// Of no failure at all.
    Effect atRest() {
        return compute(new BitSet());
    }

    Effect of(BitSet failed) {
        BitSet dead = facts.faultTree().dead(failed);
        BitSet key = (BitSet) dead.clone();
        key.and(deciding);
        return known.computeIfAbsent(key, _ -> compute(failed));
    }

    private Effect compute(BitSet failed) {
        FencingPlan plan = whatIf.plan(start, facts.faultTree().outage(failed));
        BitSet unfenceable = new BitSet();
        if (findsUnfenceable && plan.isQuorate()) {
            List<Node> executors = whatIf.fencingStage().nodes(plan.membership().partitions().get(plan.winner().getAsInt()));
            PartitionVotes votes = plan.membership().votes().get(plan.winner().getAsInt());
            for (int i = 0; i < targets.size(); i++) {
                Node target = targets.get(i);
                unfenceable.set(i, isQuorateWithout(target, votes)
                        && !facts.fenceAvailability().outlook(target, executors, plan.failures().outage()).possible());
            }
        }
        List<String> stuck = plan.duties().stream().filter(duty -> !duty.isPossible()).map(duty -> duty.target().name()).toList();
        BitSet lost = lost(plan.situation());
        List<Node> nodes = plan.winner().stream().mapToObj(winner -> whatIf.fencingStage().nodes(plan.membership().partitions().get(winner))).flatMap(List::stream).toList();
        return new Effect(plan.isQuorate(), unfenceable, stuck, lost, nodes.isEmpty() ? Map.of() : capacity.of(nodes, lost));
    }

    /// Who takes the quorum along cannot be fenced either, but that is another question.
    private boolean isQuorateWithout(Node target, PartitionVotes votes) {
        if (!votes.nodes().contains(target.name()) || !votes.quorate()) {
            return true;
        }
        Votes rules = facts.votes();
        List<String> rest = votes.nodes().stream().filter(node -> !node.equals(target.name())).toList();
        int own = rest.stream().mapToInt(node -> rules.nodes().getOrDefault(node, 0)).sum();
        int device = votes.votes() - own - rules.nodes().getOrDefault(target.name(), 0);
        boolean tieWon = rules.tieBreaker() && own * 2 == rules.expected() && rules.tieNode().filter(rest::contains).isPresent();
        return own + device >= votes.quorum() || rules.twoNode() && !rest.isEmpty() || tieWon;
    }

    private BitSet lost(Situation situation) {
        Situation asked = situation.without(devices);
        return lone.lost(asked).orElseGet(() -> planned(asked));
    }

    BitSet planned(Situation asked) {
        BitSet found = placed.get(asked);
        if (found == null) {
            found = lost(whatIf.place(start, asked), asked.silent());
            placed.put(asked, found);
        }
        return found;
    }

    private BitSet lost(Assignment assignment, Set<String> silent) {
        BitSet lost = new BitSet();
        for (int i = 0; i < instances.size(); i++) {
            lost.set(i, !isOffered(instances.get(i), led.get(i), assignment, silent));
        }
        return lost;
    }

    private static boolean isOffered(List<String> instances, boolean needsPromotion, Assignment assignment, Set<String> silent) {
        for (String instance : instances) {
            Placed placed = silent.contains(instance) ? null : assignment.place(instance);
            if (placed != null && placed.runsOn().isPresent() && (!needsPromotion || placed.role() == Role.PROMOTED)) {
                return true;
            }
        }
        return false;
    }

    private BitSet led() {
        BitSet led = new BitSet();
        for (int i = 0; i < instances.size(); i++) {
            led.set(i, instances.get(i).stream().anyMatch(instance -> Optional.ofNullable(start.placement().get(instance)).filter(node -> start.running().isPromoted(instance, node)).isPresent()));
        }
        return led;
    }

    SweepResult.Failure described(List<Part> failed, Effect effect) {
        return new SweepResult.Failure(failed, effect.quorate(), effect.stuck(), effect.lost().stream().mapToObj(services::get).toList(), effect.spare());
    }
}
