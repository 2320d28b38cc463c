package org.quorate.simulate.sweep;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.quorate.analysis.Facts;
import org.quorate.analysis.work.Lazy;
import org.quorate.model.Primitive;
import org.quorate.simulate.quorum.PartitionVotes;
import org.quorate.simulate.schedule.PathLimits;
import org.quorate.simulate.whatif.WhatIf;
import org.quorate.simulate.whatif.event.Event;
import org.quorate.simulate.whatif.fencing.FencingOrder;
import org.quorate.simulate.whatif.fencing.FencingPlan;
import org.quorate.simulate.whatif.reach.PathWatch;
import org.quorate.simulate.whatif.state.PathEffects;
import org.quorate.simulate.whatif.state.Situation;
import org.quorate.simulate.whatif.timeline.FencingSteps;
import org.quorate.simulate.whatif.timeline.TimelineStep;
import org.quorate.simulate.whatif.timeline.When;

/// Finds the failures whose outcomes differ only in the names of nodes and resources. Safe for several threads.
///
/// Hardware is never assumed to be alike: each failure gets its own [FencingPlan]. Two plans are equivalent if they affect
/// interchangeable cells of the [Symmetry] in the same way, and [TieBreaks] cannot distinguish them.
public final class EquivalentFailures {

    /// The result and the duration of one fencing step.
    public record FencingTime(TimelineStep.Ending ending, long typical, long bound) {
    }

    /// Everything that decides the outcome of a plan, with the [labels][Footprint#label] of nodes and instances instead of their names.
    ///
    /// @param inNameOrder    the changed nodes and resources, because Pacemaker breaks ties by name
    /// @param stranded       the primitives that have a path on no node
    /// @param failedMonitors by instance, the interval of the monitor that detects a cut path
    /// @param unfenced       the nodes that are lost while fencing is disabled
    record OutcomeKey(Footprint.Key situation, List<String> inNameOrder, Set<String> crashed, Set<String> stranded, Set<String> lostRemotes,
            Map<String, String> failedMonitors, List<Fence> fences, List<FencingTime> times, List<String> unfenced,
            List<PartitionVotes> votes) {
    }

    record Fence(String node, FencingPlan.Cause cause) {
    }

    private final WhatIf whatIf;
    private final Facts facts;
    private final PathWatch paths;
    private final TieBreaks ties;
    private final FencingSteps fencing;
    private final Symmetry symmetry;
    private final boolean hasFailingOperations;
    private final Situation unchanged;
    private final Lazy<Boolean> isStable = new Lazy<>(this::isStable);

    EquivalentFailures(WhatIf whatIf) {
        this.whatIf = whatIf;
        facts = whatIf.facts();
        paths = facts.keep(PathWatch.class, () -> new PathWatch(facts));
        ties = new TieBreaks(facts, whatIf.running());
        fencing = new FencingSteps(facts, new FencingOrder(facts));
        symmetry = new Symmetry(facts, whatIf.running());
        hasFailingOperations = whatIf.hasFailingOperations();
        unchanged = whatIf.plan(List.of()).situation();
    }

    /// Returns the classes and their members in the given order. The members of a class have the same fencing steps and times.
    public List<List<Event>> classes(List<Event> failures) {
        List<List<Event>> classes = new ArrayList<>();
        Map<OutcomeKey, List<Event>> byKey = new HashMap<>();
        for (Event failure : failures) {
            List<Event> members = outcomeKey(whatIf.plan(List.of(failure))).map(key -> byKey.computeIfAbsent(key, _ -> new ArrayList<>()))
                    .orElseGet(ArrayList::new);
            if (members.isEmpty()) {
                classes.add(members);
            }
            members.add(failure);
        }
        return classes;
    }

    Symmetry symmetry() {
        return symmetry;
    }

    TieBreaks ties() {
        return ties;
    }

    Footprint footprint(Situation situation) {
        return new Footprint(symmetry, situation, Set.of());
    }

    Footprint footprint(FencingPlan plan) {
        Set<String> others = new HashSet<>(plan.situation().standby());
        others.removeAll(unchanged.standby());
        others.addAll(plan.failures().crashed());
        plan.duties().forEach(duty -> others.add(duty.target().name()));
        return new Footprint(symmetry, plan.situation(), others);
    }

    boolean mayCutPaths(FencingPlan plan) {
        return paths.mayCut(plan.failures().outage(), plan.failures().condition().paths());
    }

    /// Returns a key that is equal for situations in which the scheduler stops corresponding services.
    Footprint.Key placementKey(Footprint footprint, Situation situation) {
        boolean canRecover = situation.quorum() && situation.stuck().isEmpty() && situation.silent().isEmpty();
        return (canRecover && ties.keepServices()) || isContained(footprint) ? footprint.key() : new Footprint.Key(List.of(), situation);
    }

    /// Returns a key that is equal for plans that also have the same times. Empty: the plan must be simulated.
    Optional<OutcomeKey> outcomeKey(FencingPlan plan) {
        Footprint footprint = footprint(plan);
        PathEffects effects = plan.failures().condition().paths();
        if (!(isContained(footprint) || isUneventful(plan)) || !plan.warnings().isEmpty() || limitsPlacement(effects)
                || paths.mayCutElsewhere(plan.failures().outage(), effects, abandonedNodes(plan))) {
            return Optional.empty();
        }
        Map<String, String> monitors = new HashMap<>();
        effects.failedMonitors().forEach((instance, monitor) -> monitors.put(footprint.label(instance), monitor.interval()));
        return Optional.of(new OutcomeKey(footprint.key(), footprint.names().sorted().map(footprint::label).toList(),
                footprint.labels(plan.failures().crashed()), footprint.labels(effects.stranded()), footprint.labels(effects.lostRemotes()),
                monitors, plan.duties().stream().map(duty -> new Fence(footprint.label(duty.target().name()), duty.cause())).toList(),
                fencingTimes(plan), plan.unfenced().stream().map(node -> footprint.label(node.name())).toList(),
                plan.membership().votes()));
    }

    /// Returns the remote and guest nodes that no cluster node can reach. Their other paths do not count if their resources stop,
    /// which a simulation must confirm before it is shared.
    Set<String> abandonedNodes(FencingPlan plan) {
        Set<String> nodes = new HashSet<>();
        for (String name : plan.failures().condition().paths().stranded()) {
            if (facts.resources().find(name).orElse(null) instanceof Primitive primitive) {
                (facts.isRemoteConnection(primitive) ? Optional.of(name) : primitive.guestNode()).ifPresent(nodes::add);
            }
        }
        return nodes;
    }

    public List<FencingTime> fencingTimes(FencingPlan plan) {
        return fencing.after(When.EVENTS, plan, plan.duties()).steps().stream()
                .map(step -> new FencingTime(step.ending(), step.typical(), step.bound())).toList();
    }

    /// Whether the cluster has nothing to react to, as after the loss of a redundant power supply.
    public boolean isUneventful(FencingPlan plan) {
        return isUneventful(plan, unchanged);
    }

    /// The same in another state.
    ///
    /// @param without the situation there if nothing fails
    public boolean isUneventful(FencingPlan plan, Situation without) {
        return plan.situation().equals(without) && plan.duties().isEmpty() && plan.warnings().isEmpty() && !changesPaths(plan);
    }

    private boolean changesPaths(FencingPlan plan) {
        return limitsPlacement(plan.failures().condition().paths()) || mayCutPaths(plan);
    }

    private static boolean limitsPlacement(PathEffects effects) {
        return !effects.limits().equals(PathLimits.NONE) || !effects.cutLinks().isEmpty();
    }

    private boolean isContained(Footprint footprint) {
        boolean othersStay = footprint.cells().isEmpty() || (ties.keepPlaces() && !hasFailingOperations);
        return othersStay && footprint.isLocal() && footprint.cells().stream().allMatch(ties::isSelfContained) && isStable.get();
    }

    /// An imported cluster can have pending moves, which any failure can change.
    private boolean isStable() {
        return whatIf.place(whatIf.running(), unchanged).places().values().stream()
                .allMatch(placed -> placed.runsOn().stream().toList().equals(placed.before()));
    }
}
