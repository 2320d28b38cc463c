package org.quorate.simulate.whatif;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.faults.KnownFaults;
import org.quorate.analysis.fencing.availability.WatchdogWait;
import org.quorate.analysis.hardware.Part;
import org.quorate.analysis.nodes.Node;
import org.quorate.analysis.operations.SlowOperations;
import org.quorate.analysis.paths.FaultTree;
import org.quorate.analysis.paths.Members;
import org.quorate.analysis.paths.Outage;
import org.quorate.analysis.resources.Resources;
import org.quorate.analysis.unknown.Gap;
import org.quorate.model.Names;
import org.quorate.simulate.StartState;
import org.quorate.simulate.quorum.VoteRules;
import org.quorate.simulate.quorum.VoteState;
import org.quorate.simulate.schedule.Assignment;
import org.quorate.simulate.schedule.ClusterState;
import org.quorate.simulate.schedule.Decision;
import org.quorate.simulate.schedule.FenceTarget;
import org.quorate.simulate.schedule.FreshStart;
import org.quorate.simulate.schedule.LiveClusterState;
import org.quorate.simulate.schedule.PathLimits;
import org.quorate.simulate.schedule.Placed;
import org.quorate.simulate.schedule.SchedulingProblem;
import org.quorate.simulate.schedule.Startup;
import org.quorate.simulate.schedule.StartupFencing;
import org.quorate.simulate.schedule.StoppedByFailure;
import org.quorate.simulate.schedule.VersionCaveats;
import org.quorate.simulate.whatif.event.Event;
import org.quorate.simulate.whatif.event.EventWords;
import org.quorate.simulate.whatif.fencing.FencingOrder;
import org.quorate.simulate.whatif.fencing.FencingOutcome;
import org.quorate.simulate.whatif.fencing.FencingPlan;
import org.quorate.simulate.whatif.fencing.FencingStage;
import org.quorate.simulate.whatif.membership.Membership;
import org.quorate.simulate.whatif.membership.MembershipStage;
import org.quorate.simulate.whatif.outage.Death;
import org.quorate.simulate.whatif.outage.Failures;
import org.quorate.simulate.whatif.outage.OutageStage;
import org.quorate.simulate.whatif.outage.TimedOut;
import org.quorate.simulate.whatif.outage.Upkeep;
import org.quorate.simulate.whatif.placement.Course;
import org.quorate.simulate.whatif.placement.Engine;
import org.quorate.simulate.whatif.placement.Fate;
import org.quorate.simulate.whatif.placement.PlacementStage;
import org.quorate.simulate.whatif.placement.StableCondition;
import org.quorate.simulate.whatif.placement.Turn;
import org.quorate.simulate.whatif.reach.PathCaveats;
import org.quorate.simulate.whatif.reach.ReachStage;
import org.quorate.simulate.whatif.reach.RunningPaths;
import org.quorate.simulate.whatif.state.Baseline;
import org.quorate.simulate.whatif.state.ClusterCondition;
import org.quorate.simulate.whatif.state.PathEffects;
import org.quorate.simulate.whatif.state.Replication;
import org.quorate.simulate.whatif.state.Situation;
import org.quorate.simulate.whatif.state.Warning;
import org.quorate.simulate.whatif.timeline.FencingSteps;
import org.quorate.simulate.whatif.timeline.Timeline;
import org.quorate.simulate.whatif.timeline.When;
import org.quorate.simulate.work.WorkCounter;

/// What happens to a cluster, event after event, beginning with all of it up and everything running, or with how it stands now. Safe for several threads.
///
/// A fenced node stays down until an event brings it back.
public final class WhatIf implements Baseline {

    private final Facts facts;
    private final VersionCaveats versions;
    private final FencingOrder order;
    private final SchedulingProblem problem;
    private final EventWords words;
    private final OutageStage outageStage;
    private final MembershipStage membershipStage;
    private final FencingStage fencingStage;
    private final PlacementStage placementStage;
    private final ClusterCondition running;
    private final RunningPaths runningPaths;
    private final List<Gap> startGaps;

    private WhatIf(Facts facts, SchedulingProblem problem, Engine engine, Function<WhatIf, ClusterCondition> start, List<Gap> startGaps) {
        this.facts = facts;
        this.startGaps = startGaps;
        versions = new VersionCaveats(problem);
        this.problem = problem;
        words = new EventWords(facts, Names.of(facts.topology().elements()));
        order = new FencingOrder(facts);
        Members members = Members.of(facts);
        Upkeep upkeep = new Upkeep(facts);
        outageStage = new OutageStage(facts, upkeep);
        membershipStage = new MembershipStage(members);
        fencingStage = new FencingStage(facts, members, upkeep, order, problem);
        placementStage = new PlacementStage(facts, problem, engine);
        running = start.apply(this);
        runningPaths = new RunningPaths(facts, running);
    }

    /// Returns the one with the built-in engine, which is kept with the facts.
    public static WhatIf of(Facts facts) {
        return facts.keep(WhatIf.class, () -> create(facts, Engine.BUILT_IN));
    }

    /// @param engine who places the resources after events; what runs before is always placed by the built-in one
    public static WhatIf of(Facts facts, Engine engine) {
        return engine == Engine.BUILT_IN ? of(facts) : create(facts, engine);
    }

    private static WhatIf create(Facts facts, Engine engine) {
        return StartState.of(facts).imported().map(live -> now(facts, engine, live))
                .orElseGet(() -> {
                    FreshStart fresh = FreshStart.of(facts);
                    return new WhatIf(facts, fresh.problem(), engine, whatIf -> whatIf.startWithPaths(fresh.startup()), List.of());
                });
    }

    /// Begins with a cluster that ran with an earlier configuration, has got this one and come to rest: what need not move has stayed.
    ///
    /// @param between the configuration that it had on the way
    public static WhatIf changed(Facts earlier, Optional<Facts> between, Facts facts) {
        Startup begun = Startup.of(SchedulingProblem.of(earlier));
        Startup rest = between.map(each -> begun.changedTo(SchedulingProblem.of(each))).orElse(begun)
                .changedTo(SchedulingProblem.of(facts));
        return new WhatIf(facts, rest.state().problem(), Engine.BUILT_IN, whatIf -> whatIf.start(rest), List.of());
    }

    /// Begins with how a running cluster stands, and not with all of it up.
    public static WhatIf now(Facts facts, Engine engine, LiveClusterState present) {
        return new WhatIf(facts, present.problem(), engine, whatIf -> whatIf.start(present),
                StatusCaveats.of(present, votes(facts, present)));
    }

    private static VoteState votes(Facts facts, LiveClusterState present) {
        return VoteState.found(VoteRules.of(facts), present.off(), present.reportedQuorum());
    }

    private ClusterCondition start(LiveClusterState present) {
        Set<String> up = names(facts.nodes().clusterNodes());
        up.removeAll(present.off());
        Set<Part> failed = new LinkedHashSet<>();
        for (StoppedByFailure stopped : present.stopped()) {
            facts.resources().find(stopped.resource()).ifPresent(resource -> failed.add(Part.of(resource.id())));
        }
        Set<String> stuck = new LinkedHashSet<>();
        Map<String, String> owed = new LinkedHashMap<>();
        for (FenceTarget target : present.stuck()) {
            stuck.add(target.node());
            target.failure().ifPresent(failure -> owed.put(target.node(), failure.resource()));
            // The stages find these causes again by themselves.
            boolean isFoundAgain = target.failure().isPresent() || target.cause() == FenceTarget.Cause.NO_QUORUM
                    || (target.cause() == FenceTarget.Cause.STRANDED && Upkeep.isStranded(facts, target.node(), up, present.standby()));
            if (!isFoundAgain) {
                facts.nodes().find(target.node()).ifPresent(node -> failed.add(Part.of(node.element())));
            }
        }
        Set<String> down = new LinkedHashSet<>(present.off());
        down.removeAll(stuck);
        // The failed parts replace the bans, so that a return ends them.
        ClusterState state = present.start().state().withoutBans();
        return new ClusterCondition(failed, down, present.standby(), present.maintenance(), present.granted(), List.of(), stuck, up,
                votes(facts, present), state, placement(present.start().assignment().places()),
                Set.of(), owed, Set.of(), Replication.at(facts, present.start().state()), Set.of(), PathEffects.NONE);
    }

    /// Nothing starts where it has no path. A resource that could then run nowhere keeps its place, so that every outcome reports it.
    private ClusterCondition startWithPaths(Startup startup) {
        ClusterCondition plain = start(startup);
        Failures none = Failures.of(plain, plain.outage(facts));
        ReachStage reach = new ReachStage(facts, PathEffects.NONE, none, membershipStage.after(none));
        Startup limited = startup;
        while (reach.rejectsFreshStart(limited.assignment(), limited.state().limits())) {
            limited = Startup.of(problem, reach.effects().limits());
        }
        if (limited.state().limits().equals(PathLimits.NONE) || !runningResources(limited).equals(runningResources(startup))) {
            return plain;
        }
        return start(limited).withPaths(PathEffects.of(limited.state().limits()));
    }

    private static Set<String> runningResources(Startup startup) {
        return placement(startup.assignment().places()).keySet().stream().map(Assignment::resource).collect(Collectors.toSet());
    }

    private ClusterCondition start(Startup startup) {
        Set<String> standby = new LinkedHashSet<>();
        Set<String> maintenance = new LinkedHashSet<>();
        facts.nodes().all().forEach(node -> {
            if (facts.nodes().isStandby(node.name())) {
                standby.add(node.name());
            }
            if (facts.nodes().isInMaintenance(node.name())) {
                maintenance.add(node.name());
            }
        });
        return new ClusterCondition(Set.of(), Set.of(), standby, maintenance, Set.of(), List.of(), Set.of(), names(facts.nodes().clusterNodes()), VoteState.running(VoteRules.of(facts)),
                startup.state(), placement(startup.assignment().places()), Set.of(), Map.of(), Set.of(), Replication.at(facts, startup.state()), Set.of(), PathEffects.NONE);
    }

    private static Map<String, String> placement(Map<String, Placed> places) {
        Map<String, String> placement = new LinkedHashMap<>();
        places.forEach((instance, placed) -> placed.runsOn().ifPresent(node -> placement.put(instance, node)));
        return placement;
    }

    private static Set<String> names(List<Node> nodes) {
        Set<String> names = new LinkedHashSet<>();
        nodes.forEach(node -> names.add(node.name()));
        return names;
    }

    /// The whole cluster is up and has settled.
    @Override
    public ClusterCondition running() {
        return running;
    }

    /// Why no node comes up, as a sentence without its full stop; empty: they do.
    public Optional<String> refusal() {
        return VoteRules.of(facts).refusal();
    }

    @Override
    public Facts facts() {
        return facts;
    }

    /// Whether a table of resources shows an instance by default: a workload, or a part of a lost bundle replica.
    public boolean isTabulated(Fate fate) {
        return fate.replica().isPresent() || problem.isWorkload(fate.instance());
    }

    Resources resources() {
        return facts.resources();
    }

    @Override
    public EventWords words() {
        return words;
    }

    public FencingStage fencingStage() {
        return fencingStage;
    }

    /// Predicts membership and fencing after exactly this outage. Nothing is placed.
    public FencingPlan plan(ClusterCondition before, Outage outage) {
        return plan(before, Failures.of(before.withPaths(PathEffects.NONE), outage));
    }

    /// The same for the running cluster. This is faster for many outages, because it checks only the paths that each one touches.
    public FencingPlan plan(Outage outage) {
        Failures failures = Failures.of(running.withPaths(PathEffects.NONE), outage);
        Membership membership = membershipStage.after(failures);
        return fencingStage.after(failures.withPaths(runningPaths.after(failures, membership)), membership);
    }

    /// The same after failures and crashes. A monitor that detects a cut path fails, as it does in [#next].
    public FencingPlan plan(List<Event> events) {
        if (Event.ColdStart.isAmong(events)) {
            return plan(running, events);
        }
        Failures failures = failures(events);
        Membership membership = membershipStage.after(failures);
        PathEffects paths = runningPaths.after(failures, membership);
        Failures all = paths.failedMonitors().isEmpty() ? failures.withPaths(paths) : outageStage.after(running.withPaths(paths), events);
        return fencingStage.after(all, membership);
    }

    /// Returns whether the [#plan(List)] is quorate, without checking the paths of resources. Empty for a cold start, and if these
    /// paths can decide it: a resource that loses one may serve the SBD disks.
    public Optional<Boolean> quorumAfter(List<Event> events) {
        if (Event.ColdStart.isAmong(events) || facts.sbd().hasDisks()) {
            return Optional.empty();
        }
        Failures failures = failures(events);
        return Optional.of(fencingStage.hasActingPartition(failures, membershipStage.after(failures)));
    }

    private Failures failures(List<Event> events) {
        List<Part> parts = events.stream().filter(Event.Fail.class::isInstance).map(event -> ((Event.Fail) event).part()).toList();
        ClusterCondition before = running.withPaths(PathEffects.NONE);
        return parts.size() == events.size() ? Failures.of(before, FaultTree.of(facts).outage(parts)) : outageStage.after(before, events);
    }

    /// Predicts membership and fencing after any events.
    public FencingPlan plan(ClusterCondition before, List<Event> events) {
        return plan(before, outageStage.after(before.withPaths(PathEffects.NONE), events));
    }

    private FencingPlan plan(ClusterCondition before, Failures failures) {
        Membership membership = membershipStage.after(failures);
        return fencingStage.after(failures.withPaths(new ReachStage(facts, before.paths(), failures, membership).effects()), membership);
    }

    /// Where everything runs in a situation. What has just been started is promoted only by the next plan, when its agent has set promotion scores;
    /// so is what waits for an attribute that an agent sets.
    public Assignment place(ClusterCondition before, Situation situation) {
        return placementStage.decide(before, situation).assignment();
    }

    /// Predicts what becomes of each instance, without a timeline.
    public List<Fate> fates(FencingPlan plan) {
        return placementStage.course(List.of(), plan, List.of(), placementStage.decide(plan.failures().condition(), plan.situation()))
                .allFates();
    }

    /// Whether a service can be down although [#place] runs it: because of its replicas, a timeout or a known fault.
    public boolean hasEffectsBeyondPlacement() {
        return running.replication().known().findAny().isPresent() || hasFailingOperations();
    }

    /// Whether an operation times out or a [known fault][KnownFaults] acts. Nodes that look alike can then have different results.
    public boolean hasFailingOperations() {
        return SlowOperations.of(facts).anyTimesOut() || !KnownFaults.of(facts).isEmpty();
    }

    /// What nobody says and some outcomes were predicted with all the same.
    public List<Gap> gaps(List<Outcome> outcomes) {
        List<List<FencingOutcome>> fenced = outcomes.stream().map(Outcome::fenced).toList();
        var beforeWatchdog = fenced.stream().flatMap(List::stream)
                .filter(each -> each.level().isPresent() && WatchdogWait.isWatchdog(each.devices()))
                .map(each -> Map.entry(each.node(), each.attempts()));
        Set<String> moved = outcomes.stream().flatMap(outcome -> Stream.concat(outcome.fates(Turn.MOVED), outcome.fates(Turn.MIGRATED)))
                .map(Fate::resource).collect(Collectors.toSet());
        return Stream.of(startGaps.stream(), Gap.of(facts).stream(), order.gap(fenced).stream(), new WatchdogWait(facts)
                .gap(beforeWatchdog).stream(),
                PredictionCaveats.ofRemoteSbd(facts, outcomes).stream(), StartupFencing.gap(facts).stream(),
                PathCaveats.ofCabling(facts, outcomes.stream().map(Outcome::after).toList()).stream(), PathCaveats.ofDisks(facts, moved).stream(),
                versions.of(outcomes.stream().filter(outcome -> outcome.engine().equals(Assignment.BUILT_IN)).map(Outcome::decision).toList()),
                PredictionCaveats.in(facts, outcomes), CapacityCaveats.gaps(facts, running().placement()))
                .flatMap(gaps -> gaps).toList();
    }

    /// What follows from the events of one instant after the other, beginning with the whole cluster running.
    public List<Outcome> play(List<List<Event>> instants) {
        List<Outcome> outcomes = new ArrayList<>();
        ClusterCondition condition = running;
        for (List<Event> events : instants) {
            Outcome outcome = next(condition, events);
            outcomes.add(outcome);
            condition = outcome.after();
        }
        return outcomes;
    }

    /// What follows when some events happen at one instant. The prediction is repeated with each failure that its recovery causes.
    public Outcome next(ClusterCondition before, List<Event> events) {
        WorkCounter.PREDICTIONS.count();
        List<Event> all = new ArrayList<>(events);
        List<TimedOut> timeouts = new ArrayList<>();
        Outcome real = follow(before, events, List.of());
        Optional<QnetdLoss> qnetdLoss = Optional.empty();
        while (true) {
            List<TimedOut> late = InducedTimeouts.in(facts, real, timeouts);
            List<Event> induced = late.isEmpty() ? InducedFailures.in(facts, before, real) : List.of();
            if (late.isEmpty() && induced.isEmpty() && qnetdLoss.isEmpty()) {
                qnetdLoss = QnetdLoss.in(facts, before, real);
                induced = qnetdLoss.map(loss -> loss.failure(facts)).stream().toList();
            }
            if (late.isEmpty() && induced.isEmpty()) {
                break;
            }
            timeouts.addAll(late);
            all.addAll(induced);
            real = follow(qnetdLoss.map(loss -> loss.start(before)).orElse(before), List.copyOf(all), List.copyOf(timeouts));
        }
        if (all.size() == events.size()) {
            return real;
        }
        List<Warning> warnings = Stream.concat(qnetdLoss.map(QnetdLoss::warning).stream(), real.warnings().stream()).toList();
        ClusterCondition after = qnetdLoss.isPresent() ? qnetdLoss.get().lasting(real.after()) : real.after();
        List<FencingOutcome> fenced = Stream.concat(qnetdLoss.flatMap(QnetdLoss::fenced).stream(), real.fenced().stream()).toList();
        return new Outcome(events, real.dead(), real.partitions(), fenced, real.fencedGuests(), real.fates(), warnings, real.timeline(),
                real.downtimes(), real.isTimePartial(), real.engine(), real.loopsEstimated(), after, real.decision(), real.actions(),
                real.unavailable());
    }

    /// Predicts only the fencing after failures in the running cluster. This is much faster than [#next], because nothing is placed.
    public FencingPrediction fencingAfter(List<Event> events) {
        FencingPlan plan = plan(running, outageStage.after(running, events));
        FencingSteps steps = new FencingSteps(facts, order);
        return new FencingPrediction(!plan.acting().isEmpty(), plan.duties().stream()
                .map(duty -> new FencingPrediction.Target(fencingStage.result(duty), steps.after(When.EVENTS, plan, List.of(duty)).steps())).toList());
    }

    /// The pipeline. Each stage reads only the results of earlier stages. It is repeated if the placement needs a cut path.
    private Outcome follow(ClusterCondition before, List<Event> events, List<TimedOut> timeouts) {
        Failures failures = outageStage.after(before.withPaths(PathEffects.NONE), events);
        Membership membership = membershipStage.after(failures);
        ReachStage reach = new ReachStage(facts, before.paths(), failures, membership);
        reach.expect(events);
        FencingPlan required;
        Decision decision;
        do {
            PathEffects paths = reach.effects();
            Failures direct = paths.failedMonitors().isEmpty() ? failures.withPaths(paths) : outageStage.after(before.withPaths(paths), events);
            Failures all = outageStage.withTimeouts(direct, timeouts);
            required = fencingStage.after(all, membership);
            decision = placementStage.decide(all, required.situation(), events);
        } while (reach.rejects(decision.assignment()));
        FencingPlan plan = fencingStage.withStranded(required, decision.assignment().fenced(),
                RemoteConsequences.fencedAtStartup(facts, required, events));
        if (!plan.situation().stuck().equals(required.situation().stuck())) {
            decision = placementStage.decide(plan.failures(), plan.situation(), events);
        }
        Course course = placementStage.course(events, plan, plan.duties().stream().map(fencingStage::result).toList(), decision);
        Timeline.Result timeline = timeline(before, course);
        return placementStage.afterAbort(course, timeline.postponed()).filter(second -> !reach.rejects(second.decision().assignment()))
                .map(second -> outcome(before, second, timeline(before, second)))
                .orElseGet(() -> outcome(before, course, timeline));
    }

    private Timeline.Result timeline(ClusterCondition before, Course course) {
        Failures failures = course.plan().failures();
        BooleanSupplier isStorageUnknown = () -> PredictionCaveats.ofStorage(facts, part -> !failures.outage().works(part)).isPresent();
        return Timeline.of(facts, order, words, course, failures.changeNothing(before), isStorageUnknown);
    }

    private Outcome outcome(ClusterCondition before, Course course, Timeline.Result timeline) {
        FencingPlan plan = course.plan();
        List<Warning> warnings = new ArrayList<>(plan.warnings());
        List<String> forgotten = plan.failures().crashed().stream().filter(before.running()::forgets).map(Assignment::resource).distinct().sorted().toList();
        if (!forgotten.isEmpty()) {
            warnings.add(new Warning.FailuresExpired(forgotten));
        }
        List<String> blocked = course.plan().failures().blocked(course.events());
        if (!blocked.isEmpty()) {
            warnings.add(new Warning.StopBlocked(blocked, facts.fencing().isEnabled()));
        }
        ColdStartCaveats.warning(facts, course).ifPresent(warnings::add);
        ClusterCondition after = StableCondition.after(facts, course);
        warnings.addAll(ReplicaCaveats.warnings(running, course, after));
        warnings.addAll(RemoteConsequences.warnings(facts, course, after));
        RemoteResets.warning(facts, course).ifPresent(warnings::add);
        EarlyWriters.warning(facts, course, timeline.actions()).ifPresent(warnings::add);
        Assignment assignment = course.decision().assignment();
        return new Outcome(course.events(), Death.in(plan.failures().outage()), plan.partitions(), course.fenced(), course.fencedGuests(),
                course.allFates(), warnings, timeline.steps(),
                timeline.downtimes(), timeline.isPartial(), assignment.engine(), assignment.loopsEstimated(), after, course.decision(),
                timeline.actions(), List.of()).withUnavailable(facts);
    }

    /// The fencing after an outage of the running cluster. Rules share the result.
    public static FencingPlan planAfter(Facts facts, Outage outage) {
        WhatIf whatIf = of(facts);
        return facts.keep(FencingPlan.class, outage, () -> whatIf.plan(whatIf.running(), outage));
    }
}
