package org.quorate.simulate.sweep;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.quorate.analysis.Facts;
import org.quorate.analysis.Lazy;
import org.quorate.analysis.Outage;
import org.quorate.analysis.Part;
import org.quorate.model.Primitive;
import org.quorate.simulate.schedule.PathLimits;
import org.quorate.simulate.whatif.WhatIf;
import org.quorate.simulate.whatif.fencing.FencingOrder;
import org.quorate.simulate.whatif.fencing.FencingPlan;
import org.quorate.simulate.whatif.reach.PathWatch;
import org.quorate.simulate.whatif.state.PathEffects;
import org.quorate.simulate.whatif.state.Situation;
import org.quorate.simulate.whatif.timeline.FencingSteps;
import org.quorate.simulate.whatif.timeline.When;

/// Finds the failures whose outcomes differ only in the names of nodes and resources. Safe for several threads.
///
/// Hardware is never assumed to be alike: each failure gets its own [FencingPlan]. Two plans are equivalent if they affect
/// interchangeable cells of the [Symmetry] in the same way, and [TieBreaks] cannot distinguish them.
public final class EquivalentFailures {

    private final WhatIf whatIf;
    private final Facts facts;
    private final PathWatch paths;
    private final TieBreaks ties;
    private final FencingSteps fencing;
    private final Symmetry symmetry;
    private final boolean hasFailingStops;
    private final Lazy<Boolean> isStable;

    private EquivalentFailures(WhatIf whatIf) {
        this.whatIf = whatIf;
        facts = whatIf.facts();
        paths = facts.keep(PathWatch.class, () -> new PathWatch(facts));
        ties = new TieBreaks(facts, whatIf.running());
        fencing = new FencingSteps(facts, new FencingOrder(facts));
        symmetry = new Symmetry(facts, whatIf.running());
        hasFailingStops = facts.topology().all(Primitive.class).anyMatch(facts.actions()::neverStops);
        isStable = new Lazy<>(() -> isStable(whatIf));
    }

    public static EquivalentFailures of(WhatIf whatIf) {
        return new EquivalentFailures(whatIf);
    }

    /// Returns the classes and their members in the given order. The members of a class are of one kind, and have the same
    /// downtimes, recovery time, and numbers of fenced nodes and stopped services. Simulate the first one with [SingleFailure#of].
    public List<List<Part>> classes(List<Part> parts) {
        RedundancyKeys redundancy = new RedundancyKeys(facts, whatIf.running());
        Map<Object, List<Part>> classes = new LinkedHashMap<>();
        for (Part part : parts) {
            Outage outage = facts.faultTree().outage(List.of(part));
            Object key = outcomeKey(whatIf.plan(outage)).<Object>map(each -> List.of(each, redundancy.of(part, outage))).orElse(part);
            classes.computeIfAbsent(key, _ -> new ArrayList<>()).add(part);
        }
        return List.copyOf(classes.values());
    }

    Symmetry symmetry() {
        return symmetry;
    }

    TieBreaks ties() {
        return ties;
    }

    Footprint footprint(Situation situation) {
        return new Footprint(symmetry, situation);
    }

    boolean isLoose() {
        return ties.isLoose();
    }

    boolean mayCutPaths(FencingPlan plan) {
        return paths.mayCut(plan.failures().outage(), plan.failures().condition().paths());
    }

    /// Returns a value that is equal for situations in which the scheduler stops corresponding services.
    Object placementKey(Situation situation) {
        Footprint footprint = footprint(situation);
        boolean canRecover = situation.quorum() && situation.stuck().isEmpty() && situation.silent().isEmpty();
        return (canRecover && ties.keepServices()) || isContained(footprint) ? footprint.key() : situation;
    }

    /// Returns a value that is equal for plans that also have the same times. Empty: the plan must be simulated.
    public Optional<Object> outcomeKey(FencingPlan plan) {
        Footprint footprint = footprint(plan.situation());
        if (!isContained(footprint) || !plan.warnings().isEmpty() || changesPaths(plan)) {
            return Optional.empty();
        }
        List<?> duties = plan.duties().stream().map(duty -> List.of(footprint.label(duty.target().name()), duty.cause())).toList();
        List<?> times = fencingTimes(plan);
        return Optional.of(List.of(footprint.key(), footprint.names().sorted().map(footprint::label).toList(), duties, times,
                plan.unfenced().stream().map(node -> footprint.label(node.name())).toList(), plan.membership().votes()));
    }

    /// Returns the result and the duration of each fencing step, without names.
    public List<?> fencingTimes(FencingPlan plan) {
        return fencing.after(When.EVENTS, plan, plan.duties()).steps().stream()
                .map(step -> List.of(step.ending(), step.typical(), step.bound())).toList();
    }

    /// Maps each resource of a simulated plan to the corresponding one of a plan with the same [#outcomeKey].
    public UnaryOperator<String> counterparts(FencingPlan simulated, FencingPlan other) {
        Footprint from = footprint(simulated.situation());
        Footprint to = footprint(other.situation());
        return resource -> from.counterpart(resource, to);
    }

    public boolean changesPaths(FencingPlan plan) {
        PathEffects effects = plan.failures().condition().paths();
        return !effects.limits().equals(PathLimits.NONE) || !effects.cutLinks().isEmpty() || mayCutPaths(plan);
    }

    private boolean isContained(Footprint footprint) {
        boolean othersStay = footprint.cells().isEmpty() || (ties.keepPlaces() && !hasFailingStops);
        return othersStay && footprint.isLocal() && footprint.cells().stream().allMatch(ties::isSelfContained) && isStable.get();
    }

    /// An imported cluster can have pending moves, which any failure can change.
    private static boolean isStable(WhatIf whatIf) {
        Situation unchanged = whatIf.plan(whatIf.facts().faultTree().outage(List.of())).situation();
        return whatIf.place(whatIf.running(), unchanged).places().values().stream()
                .allMatch(placed -> placed.runsOn().stream().toList().equals(placed.before()));
    }
}
