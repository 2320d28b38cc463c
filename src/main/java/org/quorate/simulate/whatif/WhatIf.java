package org.quorate.simulate.whatif;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.FenceAvailability.Attempt;
import org.quorate.analysis.Gap;
import org.quorate.analysis.Node;
import org.quorate.analysis.Outage;
import org.quorate.analysis.Part;
import org.quorate.analysis.Resources;
import org.quorate.model.Host;
import org.quorate.model.Info;
import org.quorate.model.Names;
import org.quorate.model.Numbers;
import org.quorate.model.Primitive;
import org.quorate.model.VirtualMachine;
import org.quorate.simulate.Status;
import org.quorate.simulate.quorum.PartitionVotes;
import org.quorate.simulate.quorum.VoteRules;
import org.quorate.simulate.quorum.VoteState;
import org.quorate.simulate.schedule.Assignment;
import org.quorate.simulate.schedule.ClusterState;
import org.quorate.simulate.schedule.Decision;
import org.quorate.simulate.schedule.FreshStart;
import org.quorate.simulate.schedule.LiveClusterState;
import org.quorate.simulate.schedule.Placed;
import org.quorate.simulate.schedule.SchedulingProblem;
import org.quorate.simulate.schedule.Startup;
import org.quorate.simulate.schedule.VersionCaveats;
import org.quorate.simulate.whatif.Outcome.Death;
import org.quorate.simulate.whatif.Outcome.PartitionOutcome;

/// What happens to a cluster, event after event, beginning with all of it up and everything running, or with how it stands now. Safe for several threads.
///
/// A fenced node stays down until an event brings it back.
public final class WhatIf {

    private final Facts facts;
    private final Info info;
    private final VersionCaveats versions;
    private final WatchdogWait watchdog;
    private final FencingOrder order;
    private final SchedulingProblem problem;
    private final Engine engine;
    private final EventWords words;
    private final Judge judge;
    private final Upkeep upkeep;
    private final ClusterCondition running;

    private WhatIf(Facts facts, Info info, SchedulingProblem problem, Engine engine, Function<WhatIf, ClusterCondition> start) {
        this.facts = facts;
        this.info = info;
        versions = new VersionCaveats(problem);
        watchdog = new WatchdogWait(facts, info);
        this.engine = engine;
        this.problem = problem;
        words = new EventWords(facts, Names.of(facts.topology().elements()));
        order = new FencingOrder(facts.fencing(), info.pacemaker());
        judge = new Judge(facts, order, watchdog, problem);
        upkeep = new Upkeep(facts);
        running = start.apply(this);
    }

    public static WhatIf of(Facts facts) {
        return of(facts, Info.EMPTY, Engine.BUILT_IN);
    }

    /// @param info   says which Pacemaker the design is for
    /// @param engine who places the resources after events; what runs before is always placed by the built-in one
    public static WhatIf of(Facts facts, Info info, Engine engine) {
        return Status.start(facts, info).map(seen -> new WhatIf(facts, info, seen.problem(), engine, whatIf -> whatIf.start(seen.start())))
                .orElseGet(() -> {
                    FreshStart fresh = FreshStart.of(facts, info);
                    return new WhatIf(facts, info, fresh.problem(), engine, whatIf -> whatIf.start(fresh.startup()));
                });
    }

    /// Begins with a cluster that ran with an earlier configuration, has got this one and come to rest: what need not move has stayed.
    ///
    /// @param between the configuration that it had on the way
    public static WhatIf changed(Facts earlier, Optional<Facts> between, Facts facts, Info info) {
        Startup begun = Startup.of(SchedulingProblem.of(earlier, info));
        Startup rest = between.map(each -> begun.changedTo(SchedulingProblem.of(each, info))).orElse(begun)
                .changedTo(SchedulingProblem.of(facts, info));
        return new WhatIf(facts, info, rest.state().problem(), Engine.BUILT_IN, whatIf -> whatIf.start(rest));
    }

    /// Begins with how a running cluster stands, and not with all of it up.
    public static WhatIf now(Facts facts, Info info, Engine engine, LiveClusterState present) {
        return new WhatIf(facts, info, present.problem(), engine, whatIf -> whatIf.start(present));
    }

    private ClusterCondition start(LiveClusterState present) {
        Set<String> up = names(facts.nodes().clusterNodes());
        up.removeAll(present.off());
        return new ClusterCondition(Set.of(), present.off(), present.standby(), present.maintenance(), present.granted(), List.of(), Set.of(), up,
                VoteState.running(VoteRules.of(facts)).without(present.off()), present.start().state(), placement(present.start().assignment().places()),
                Set.of(), Map.of(), Set.of(), Replication.at(facts, present.start().state()));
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
                startup.state(), placement(startup.assignment().places()), Set.of(), Map.of(), Set.of(), Replication.at(facts, startup.state()));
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
    public ClusterCondition running() {
        return running;
    }

    /// Why no node comes up, as a sentence without its full stop; empty: they do.
    public Optional<String> refusal() {
        return VoteRules.of(facts).refusal();
    }

    /// Says which Pacemaker the predictions are for.
    public Info info() {
        return info;
    }

    Facts facts() {
        return facts;
    }

    /// Whether clients depend on an instance. A bundle replica that is not lost is represented by its service, or else by its container.
    public boolean isService(Outcome.Fate fate) {
        return fate.replica().isPresent() || problem.replicaOf(fate.instance())
                .map(replica -> replica.service().orElse(replica.container()).equals(fate.instance()))
                .orElseGet(() -> !(facts.resources().find(fate.resource()).orElse(null) instanceof Primitive primitive
                        && (primitive.isFenceDevice() || primitive.isRemoteConnection())));
    }

    Resources resources() {
        return facts.resources();
    }

    public EventWords words() {
        return words;
    }

    public Judge judge() {
        return judge;
    }

    /// Where everything runs in a situation. What has just been started is promoted only by the next plan, when its agent has set promotion scores;
    /// so is what waits for an attribute that an agent sets.
    public Assignment place(ClusterCondition before, Situation situation) {
        return decide(before, situation).assignment();
    }

    private Decision decide(ClusterCondition before, Situation situation) {
        ClusterState state = before.replication().scored(FormerPrimary.refusing(before.former(), situation.in(before)));
        Assignment planned = engine.assign(state, situation);
        if (!situation.stuck().isEmpty()) {
            return new Decision(state, planned);
        }
        if (problem.lacksPromotion(planned)) {
            ClusterState started = before.replication().scored(state.running(planned).banning(situation.banned()));
            return new Decision(state, started, planned.promoting(engine.assign(started, situation)));
        }
        if (problem.isToldOtherwise(state, planned) || problem.misjudgesGuests(planned)) {
            ClusterState next = before.replication().scored(state.running(planned).banning(situation.banned()));
            return new Decision(next, planned.followedBy(engine.assign(next, situation)));
        }
        return new Decision(state, planned);
    }

    /// What nobody says and some outcomes were predicted with all the same.
    public List<Gap> gaps(List<Outcome> outcomes) {
        boolean hasHosts = facts.topology().all(Host.class).findAny().isPresent();
        Stream<Gap> machines = facts.nodes().clusterNodes().stream().filter(node -> hasHosts && node.machine().isEmpty())
                .map(node -> new Gap("the machine of " + node.name(), "none of the hosts of the design",
                        "%s is not linked to a host: assuming that no host in the design runs it".formatted(node.name())));
        return Stream.of(facts.gaps().stream(), order.gap(outcomes).stream(), watchdog.gap(outcomes).stream(), machines,
                PredictionCaveats.ofRemoteSbd(facts, outcomes).stream(),
                versions.of(outcomes.stream().filter(outcome -> outcome.engine().equals(Assignment.BUILT_IN)).map(Outcome::decision).toList()),
                outcomes.stream().flatMap(outcome -> Stream.concat(machineNames(outcome), PredictionCaveats.in(facts, outcome))).distinct())
                .flatMap(gaps -> gaps).toList();
    }

    /// A CIB does not say what the virtual machines of its nodes are called.
    private Stream<Gap> machineNames(Outcome outcome) {
        return outcome.fenced().stream().filter(Outcome.Fencing::possible)
                .filter(each -> facts.topology().all(VirtualMachine.class).noneMatch(machine -> machine.name().equals(each.node())))
                .flatMap(each -> each.devices().stream().flatMap(name -> facts.fencing().device(name).stream())
                        .filter(device -> device.asksForNameOf(each.node()))
                        .map(device -> new Gap("the name of %s's virtual machine for %s".formatted(each.node(), device.name()), each.node(),
                                "The VM name of %1$s is unknown: assuming that %2$s finds it as %1$s".formatted(each.node(), device.name()))));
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

    /// What follows when some events happen at one instant.
    public Outcome next(ClusterCondition before, List<Event> events) {
        Outcome planned = follow(before, events);
        List<Event> failures = Stream.concat(FailedOperations.foreseen(facts, before, planned), before.replication().siteFailures(planned))
                .filter(failure -> !events.contains(failure)).toList();
        if (failures.isEmpty()) {
            return planned;
        }
        Outcome real = follow(before, Stream.concat(events.stream(), failures.stream()).toList());
        return new Outcome(events, real.dead(), real.partitions(), real.fenced(), real.fates(), real.warnings(), real.timeline(), real.downtimes(), real.isTimePartial(), real.engine(),
                real.loopsEstimated(), real.after(), real.decision());
    }

    /// Predicts only the fencing after failures in the running cluster. This is much faster than [#next], because nothing is placed.
    public FencingPrediction fencingAfter(List<Event> failures) {
        Happenings happenings = new Happenings(facts);
        ClusterCondition changed = happenings.after(running, failures, Set.of());
        Outage outage = facts.faultTree().outage(changed.failed());
        Set<String> left = happenings.left(running, outage, failures);
        Judged judged = judge.judge(changed, outage, new Judge.Changes(left, Set.of(), FailedOperations.stopped(running, failures), Set.of()));
        Course course = new Course(failures, changed, left, judged, partitions(judged), judge.apart(judged), List.of(), List.of(), false);
        FencingSteps steps = new FencingSteps(facts, order);
        return new FencingPrediction(!judged.acting().isEmpty(), judged.duties().stream()
                .map(duty -> new FencingPrediction.Target(fencing(duty), steps.after(new When(0, 0), course, List.of(duty)).steps())).toList());
    }

    private Outcome follow(ClusterCondition before, List<Event> events) {
        Happenings happenings = new Happenings(facts);
        Set<String> crashed = new HashSet<>();
        events.forEach(event -> {
            if (event instanceof Event.Crash(Part part, Optional<String> at) && happenings.isRecovered(part)) {
                upkeep.crashed(part, before).stream().filter(instance -> at.isEmpty() || at.equals(Optional.ofNullable(before.placement().get(instance)))).forEach(crashed::add);
            }
        });
        ClusterCondition changed = happenings.after(before, events, crashed);
        Outage outage = facts.faultTree().outage(changed.failed());
        Set<String> left = happenings.left(before, outage, events);
        Map<String, String> unstoppable = new LinkedHashMap<>(changed.owed());
        unstoppable.putAll(FailedOperations.fenced(facts, before, events, crashed));
        crashed.addAll(upkeep.machinesOf(unstoppable.keySet()));
        Judged judged = judge.judge(changed, outage, new Judge.Changes(left, crashed, FailedOperations.stopped(before, events), unstoppable.keySet()));
        List<Outcome.Fencing> fenced = judged.duties().stream().map(this::fencing).toList();
        List<PartitionOutcome> partitions = partitions(judged);
        Function<Decision, Recovery> recover = decision -> {
            List<Outcome.Fate> fates = fates(before, changed, judged, decision.assignment());
            Course course = new Course(events, changed, left, judged, partitions, judge.apart(judged), fenced,
                    fates.stream().filter(fate -> !fate.isUnnoticed()).toList(), changed.equals(before) && left.isEmpty() && crashed.isEmpty());
            return new Recovery(decision, fates, course, Timeline.of(facts, order, words, course, outage));
        };
        Recovery first = recover.apply(decide(changed, judged.situation()));
        Recovery recovery = SecondPlacement.of(engine, first.course(), first.decision(), first.timeline().postponed()).map(recover).orElse(first);
        Assignment assignment = recovery.decision().assignment();
        List<Outcome.Fate> fates = recovery.fates();
        Timeline.Result timeline = recovery.timeline();
        List<Warning> warnings = new ArrayList<>(judged.warnings());
        List<String> forgotten = crashed.stream().filter(before.running()::forgets).map(Assignment::resource).distinct().sorted().toList();
        if (!forgotten.isEmpty()) {
            warnings.add(new Warning.FailuresExpired(forgotten));
        }
        List<String> blocked = FailedOperations.blocked(changed, events);
        if (!blocked.isEmpty()) {
            warnings.add(new Warning.StopBlocked(blocked, facts.fencing().isEnabled()));
        }
        ClusterCondition after = after(changed, judged, left, assignment, fates, unstoppable);
        warnings.addAll(ReplicaCaveats.warnings(running, changed, judged.situation(), after));
        return new Outcome(events, dead(judged.outage()), partitions, fenced, fates, warnings, timeline.steps(), timeline.downtimes(), timeline.isPartial(), assignment.engine(),
                assignment.loopsEstimated(), after, recovery.decision());
    }

    private record Recovery(Decision decision, List<Outcome.Fate> fates, Course course, Timeline.Result timeline) {
    }

    private List<Outcome.Fate> fates(ClusterCondition before, ClusterCondition changed, Judged judged, Assignment assignment) {
        Fates turns = new Fates(facts, problem, before.placement(), changed::isBlocked, judged, assignment, judge.policy());
        return withLostReplicas(new Promotions(problem, changed.running(), judged, assignment, turns.places())
                .in(turns.all()).stream().map(fate -> FormerPrimary.told(changed.former(), fate)).toList());
    }

    /// Marks the lost parts of each bundle replica whose container is lost.
    private List<Outcome.Fate> withLostReplicas(List<Outcome.Fate> fates) {
        Set<String> lost = fates.stream().filter(fate -> fate.turn() == Outcome.Turn.LOST).map(Outcome.Fate::instance).collect(Collectors.toSet());
        return fates.stream().map(fate -> Optional.of(fate.instance()).filter(lost::contains).flatMap(problem::replicaOf)
                .filter(replica -> lost.contains(replica.container())).map(fate::partOf).orElse(fate)).toList();
    }

    private ClusterCondition after(ClusterCondition changed, Judged judged, Set<String> left, Assignment assignment, List<Outcome.Fate> fates,
                                   Map<String, String> unstoppable) {
        Set<String> down = new LinkedHashSet<>(changed.down());
        down.addAll(left);
        judged.duties().stream().filter(duty -> duty.isPossible() && duty.target().isClusterNode()).forEach(duty -> down.add(duty.target().name()));
        ClusterState settled = judged.situation().in(changed);
        Map<String, String> placement = new LinkedHashMap<>();
        fates.forEach(fate -> fate.to().ifPresent(node -> placement.put(fate.instance(), node)));
        Set<String> silent = new LinkedHashSet<>();
        fates.stream().filter(Outcome.Fate::isUnnoticed).forEach(fate -> {
            silent.add(fate.instance());
            placement.put(fate.instance(), fate.from().orElseThrow());
        });
        Set<String> up = new LinkedHashSet<>(names(judge.nodes(judged.up())));
        up.removeAll(down);
        Map<String, String> owed = new LinkedHashMap<>(unstoppable);
        owed.keySet().removeAll(down);
        judged.duties().stream().filter(Judged.Duty::isPossible).forEach(duty -> owed.remove(duty.target().name()));
        Set<FormerPrimary> former = new LinkedHashSet<>(changed.former());
        ClusterState stable = settled.running(carriedOut(assignment, fates));
        Replication replication = changed.replication().after(stable, judged.situation());
        FormerPrimary.replaced(facts, changed.replication().takeovers(changed, judged.situation(), replication)).forEach(former::add);
        FormerPrimary.replaced(facts, fates).filter(each -> replication.known(each.resource()).isEmpty()).forEach(former::add);
        // the votes still show the partitions as they were: nodes that were fenced are down for them, too, as soon as the next event comes
        return new ClusterCondition(changed.failed(), down, changed.standby(), changed.maintenance(), changed.tickets(), changed.split(),
                judged.situation().stuck(), up, judged.state(), replication.scored(stable), placement, silent, owed, former, replication);
    }

    /// A plan without what does not come about, since it waits for a fencing that fails. The built-in engine does not plan it.
    private static Assignment carriedOut(Assignment planned, List<Outcome.Fate> fates) {
        if (planned.engine().equals(Assignment.BUILT_IN)) {
            return planned;
        }
        Map<String, Placed> places = new LinkedHashMap<>(planned.places());
        fates.stream().filter(fate -> fate.turn() == Outcome.Turn.BLOCKED || fate.turn() == Outcome.Turn.IDLE).forEach(fate -> places.computeIfPresent(fate.instance(), (_, placed) -> placed.runs() ? placed.undone() : placed));
        return new Assignment(planned.engine(), places, planned.fenced());
    }

    private Outcome.Fencing fencing(Judged.Duty duty) {
        if (duty.behind().isPresent()) {
            return new Outcome.Fencing(duty.target().name(), duty.target().element(), Optional.empty(), Optional.empty(), List.of(), false,
                    new FencingReason.Behind(duty.behind().get().name(), order.words()));
        }
        Optional<Integer> level = duty.outlook().level().flatMap(found -> Numbers.integer(found.index()));
        List<Attempt> tried = duty.outlook().failed();
        FencingReason reason = tried.isEmpty() ? new FencingReason.Due(duty.cause())
                : tried.getFirst().devices().isEmpty() ? new FencingReason.NoDevice(tried.getFirst()) : new FencingReason.Tried(tried);
        return new Outcome.Fencing(duty.target().name(), duty.target().element(), duty.outlook().executor().map(Node::name), level, duty.outlook().devices(),
                duty.outlook().possible(), reason);
    }

    public static List<Death> dead(Outage outage) {
        List<Part> failed = outage.failed();
        return Stream.concat(failed.stream(), outage.deadParts().stream().filter(part -> !failed.contains(part)))
                .map(part -> new Death(part, failed.contains(part) ? Optional.empty() : outage.cause(part))).toList();
    }

    private List<PartitionOutcome> partitions(Judged judged) {
        List<PartitionOutcome> partitions = new ArrayList<>();
        for (int i = 0; i < judged.votes().size(); i++) {
            PartitionVotes votes = judged.votes().get(i);
            partitions.add(new PartitionOutcome(votes.nodes(), votes.votes(), votes.quorum(), votes.members().getFirst().quorate(), judged.acting().contains(i),
                    votes.reason()));
        }
        return partitions;
    }
}
