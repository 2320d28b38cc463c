package org.quorate.simulate.sweep;

import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.FaultTree;
import org.quorate.analysis.Node;
import org.quorate.analysis.Outage;
import org.quorate.analysis.Part;
import org.quorate.analysis.Votes;
import org.quorate.model.Constraint;
import org.quorate.model.LocationConstraint;
import org.quorate.model.Primitive;
import org.quorate.model.Rack;
import org.quorate.model.Site;
import org.quorate.simulate.quorum.PartitionVotes;
import org.quorate.simulate.schedule.Assignment;
import org.quorate.simulate.schedule.Role;
import org.quorate.simulate.whatif.Outcome;
import org.quorate.simulate.whatif.WhatIf;
import org.quorate.simulate.whatif.event.Event;
import org.quorate.simulate.whatif.fencing.FencingPlan;
import org.quorate.simulate.whatif.impact.ActiveMembers;
import org.quorate.simulate.whatif.impact.ImpactStage;
import org.quorate.simulate.whatif.impact.ServiceResult;
import org.quorate.simulate.whatif.impact.Services;
import org.quorate.simulate.whatif.reach.PathWatch;
import org.quorate.simulate.whatif.state.ClusterCondition;
import org.quorate.simulate.whatif.state.Situation;
import org.quorate.simulate.whatif.state.Warning;

/// What sets of failures come to, each effect computed once: two sets with the same dead things that matter are the same, and so are
/// two moments of which the scheduler would know the same.
///
/// Guest VMs and supporting resources are listed together with the services.
final class Effects {

    private final Facts facts;
    private final WhatIf whatIf;
    private final boolean findsUnfenceable;
    private final ClusterCondition start;
    /// parts that decide something themselves, and not only through others
    private final BitSet deciding = new BitSet();
    private final List<Node> targets;
    private final List<String> services;
    private final List<Services.Unit> units;
    private final ActiveMembers expected;
    private final boolean needsOutcome;
    private final boolean isLoose;
    private final SpareCapacity capacity;
    /// fence devices of which no constraint speaks together with something else: whether they run changes nothing for services
    private final Set<String> devices;
    private final Map<BitSet, Effect> known = new ConcurrentHashMap<>();
    private final Map<Situation, BitSet> placed = new ConcurrentHashMap<>();
    private final LoneNodes lone;
    private final PathWatch paths;

    /// @param findsUnfenceable whether an effect says which nodes could not be fenced next, and what capacity is left
    Effects(Facts facts, WhatIf whatIf, boolean findsUnfenceable) {
        this.findsUnfenceable = findsUnfenceable;
        this.facts = facts;
        this.whatIf = whatIf;
        start = whatIf.running();
        expected = ActiveMembers.in(start);
        needsOutcome = whatIf.hasEffectsBeyondPlacement();
        FaultTree tree = facts.faultTree();
        for (int i = 0; i < tree.parts().size(); i++) {
            deciding.set(i, decides(tree.parts().get(i)));
        }
        devices = facts.topology().fenceDevices().map(Primitive::name).filter(device -> facts.topology().all(Constraint.class)
                .noneMatch(constraint -> !(constraint instanceof LocationConstraint) && constraint.resources().contains(device))).collect(Collectors.toSet());
        targets = facts.nodes().all().stream().filter(node -> node.kind() != Node.Kind.GUEST).toList();
        units = Services.of(facts).units().stream().filter(unit -> unit.members().stream().anyMatch(expected::runs)).toList();
        services = units.stream().map(Services.Unit::name).toList();
        capacity = new SpareCapacity(facts, units.stream().map(Services.Unit::resource).toList());
        paths = new PathWatch(facts);
        isLoose = LoneNodes.isLoose(facts);
        lone = new LoneNodes(facts, services, this::planned);
    }

    private boolean decides(Part part) {
        return switch (part.aspect()) {
            case SUPPLY, POWER -> false;
            case CONTROLLER, PORT, LINK, SWITCHES, API -> true;
            case WHOLE -> facts.topology().find(part.element()).filter(element -> element instanceof Site || element instanceof Rack).isEmpty();
        };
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
        boolean mayHang = plan.warnings().stream().anyMatch(each -> each instanceof Warning.StorageWaits || each instanceof Warning.LocksAwaitFencing);
        Outage outage = plan.failures().outage();
        Optional<Outcome> outcome = needsOutcome || mayHang || paths.mayCut(outage, plan.failures().condition().paths())
                ? Optional.of(whatIf.next(start, outage.failed().stream().<Event>map(Event.Fail::new).toList())) : Optional.empty();
        List<ServiceResult> results = outcome.map(known -> ImpactStage.after(whatIf, known)).orElse(List.of());
        BitSet lost = outcome.isPresent() ? lost(results) : lost(plan.situation());
        Map<String, String> unavailable = new LinkedHashMap<>();
        results.forEach(result -> result.cause().ifPresent(cause -> unavailable.put(result.name(), cause.reason())));
        List<Node> nodes = plan.winner().stream().mapToObj(winner -> whatIf.fencingStage().nodes(plan.membership().partitions().get(winner))).flatMap(List::stream).toList();
        return new Effect(plan.isQuorate(), unfenceable, stuck, lost, unavailable,
                nodes.isEmpty() || !findsUnfenceable ? Map.of() : capacity.of(nodes, lost,
                        () -> outcome.map(known -> known.decision().assignment()).orElseGet(() -> whatIf.place(start, plan.situation()))));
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
        // a stopped device changes the balance of the nodes, which matters where a move can block or displace a service
        Situation asked = isLoose && (situation.stuck().isEmpty() || !situation.quorum()) ? situation.without(devices) : situation;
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
        ActiveMembers active = new ActiveMembers(start.running().problem());
        assignment.places().forEach((instance, placed) -> {
            if (placed.runs() && !silent.contains(instance)) {
                active.add(instance, placed.role() == Role.PROMOTED);
            }
        });
        return numbers(unit -> !active.missing(unit, expected).isEmpty());
    }

    private BitSet lost(List<ServiceResult> results) {
        return numbers(results.stream().filter(each -> each.isDown() && each.cause().isEmpty())
                .map(ServiceResult::unit).collect(Collectors.toSet())::contains);
    }

    /// Returns the services that are stopped or unavailable, by number.
    IntStream down(Effect effect) {
        return IntStream.concat(effect.lost().stream(), effect.unavailable().keySet().stream().mapToInt(services::indexOf));
    }

    private BitSet numbers(Predicate<Services.Unit> which) {
        BitSet numbers = new BitSet();
        for (int i = 0; i < units.size(); i++) {
            numbers.set(i, which.test(units.get(i)));
        }
        return numbers;
    }

    SweepResult.Failure described(List<Part> failed, Effect effect) {
        return new SweepResult.Failure(failed, effect.quorate(), effect.stuck(), effect.lost().stream().mapToObj(services::get).toList(),
                effect.unavailable(), effect.spare());
    }
}
