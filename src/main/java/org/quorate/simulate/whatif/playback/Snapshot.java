package org.quorate.simulate.whatif.playback;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.paths.Flow;
import org.quorate.analysis.paths.Links;
import org.quorate.model.ElementId;
import org.quorate.model.Primitive;
import org.quorate.model.Resource;
import org.quorate.simulate.StartState;
import org.quorate.simulate.quorum.VoteRules;
import org.quorate.simulate.quorum.VoteState;
import org.quorate.simulate.schedule.FenceTarget;
import org.quorate.simulate.whatif.Outcome;
import org.quorate.simulate.whatif.fencing.FencingOutcome;
import org.quorate.simulate.whatif.fencing.GuestFencing;
import org.quorate.simulate.whatif.placement.Fate;
import org.quorate.simulate.whatif.placement.Turn;
import org.quorate.simulate.whatif.reach.CutFlow;
import org.quorate.simulate.whatif.reach.Unavailable;
import org.quorate.simulate.whatif.timeline.TimelineStep;
import org.quorate.simulate.whatif.timeline.TimelineStep.Kind;

/// What is so at one moment of what happens: what has been noticed, whose votes are counted, who is fenced, where everything runs. The one
/// reading of a timeline's times: the drawing and the panels say what it says.
public final class Snapshot {

    private final Facts facts;
    private final List<Outcome> past;
    private final Outcome now;
    private final long millis;
    /// The steps that end at this instant, but are told later.
    private final List<TimelineStep> untold;
    private final long noticed;
    private final long counted;
    private final long planned;
    private final List<Target> targets;
    private final Optional<Observed> observed;
    private final Supplier<List<CutFlow>> cutFlows;
    private final Map<String, Unavailable> unavailable = new HashMap<>();

    private Snapshot(Facts facts, List<Outcome> past, Outcome now, long millis, List<TimelineStep> untold, Optional<Observed> observed,
                     Supplier<List<CutFlow>> cutFlows) {
        this.cutFlows = cutFlows;
        now.unavailable().forEach(each -> unavailable.put(each.instance(), each));
        this.observed = observed;
        this.facts = facts;
        this.past = past;
        this.now = now;
        this.millis = millis;
        this.untold = untold;
        noticed = first(Kind.DETECTION, Kind.QUORUM);
        counted = first(Kind.QUORUM, Kind.DETECTION);
        planned = steps(Kind.PLAN).mapToLong(TimelineStep::typical).min().orElse(counted);
        targets = observed.map(Observed::targets).orElseGet(() -> now.fenced().stream().map(this::target).toList());
    }

    /// @param outcomes one after the other, at least one
    /// @param millis   since the events of the last one
    public static Snapshot of(Facts facts, List<Outcome> outcomes, long millis) {
        Outcome last = outcomes.getLast();
        return of(facts, outcomes, millis, () -> last.cutFlows(facts));
    }

    /// @param cutFlows those of the last outcome, for callers that have computed them
    public static Snapshot of(Facts facts, List<Outcome> outcomes, long millis, Supplier<List<CutFlow>> cutFlows) {
        return new Snapshot(facts, List.copyOf(outcomes.subList(0, outcomes.size() - 1)), outcomes.getLast(), millis, List.of(),
                Optional.empty(), cutFlows);
    }

    /// Returns the same instant after a step of the timeline, and before the steps that follow it without taking time.
    public Snapshot upTo(int step) {
        // The step of a blocked resource already tells the fencing that has failed.
        boolean tellsFencing = now.timeline().get(step).kind() == Kind.LOSS;
        List<TimelineStep> following = now.timeline().stream().skip(step + 1L)
                .filter(each -> each.typical() == millis && !(tellsFencing && each.kind() == Kind.FENCING)).toList();
        return new Snapshot(facts, past, now, millis, following, observed, cutFlows);
    }

    /// The progress of a real cluster, which replaces the reading of a timeline.
    ///
    /// @param attempts by target node
    public record Observed(boolean isStable, List<Target> targets, List<Run> runs, Map<String, FencingProgress> attempts) {
    }

    /// Returns the present state of a real cluster.
    ///
    /// @param now the result so far, without a timeline
    public static Snapshot observed(Facts facts, List<Outcome> past, Outcome now, long millis, Observed observed) {
        return new Snapshot(facts, List.copyOf(past), now, millis, List.of(), Optional.of(observed), List::of);
    }

    /// Whether it shows a real cluster. The scheduler's state and decision in the outcome then describe only the configuration.
    public boolean isObserved() {
        return observed.isPresent();
    }

    Optional<FencingProgress> observedAttempts(Target target) {
        return observed.map(seen -> seen.attempts().get(target.fencing().node()));
    }

    /// How far something has come.
    public enum Progress {
        /// nothing has come to it yet
        UNTOUCHED,
        /// it is lost, and the cluster does not know
        UNNOTICED,
        /// it has to wait for something else
        WAITING,
        /// on its way up
        STARTING,
        /// it is as it stays
        SETTLED
    }

    /// A node that has to be fenced.
    ///
    /// @param at when that is done, or has failed for good; ms after the events
    public record Target(FencingOutcome fencing, Progress progress, long at) {
    }

    /// A guest node that has to be fenced.
    ///
    /// @param at when that is done, or has failed for good; ms after the events
    public record GuestTarget(GuestFencing fencing, Progress progress, long at) {
    }

    /// A resource instance.
    ///
    /// @param place where it runs at this moment; empty: nowhere
    /// @param waits the nodes whose fencing comes first
    public record Run(Fate fate, Progress progress, Optional<String> place, List<String> waits) {

        public Run {
            waits = List.copyOf(waits);
        }

        /// The node on which it runs or is starting.
        public Optional<String> node() {
            return progress == Progress.STARTING ? fate.to() : place;
        }

        public boolean isPromoted() {
            return node().isPresent() && (progress == Progress.SETTLED ? fate.role().after() : fate.role().before() && progress != Progress.STARTING);
        }
    }

    /// What it was read with.
    public Facts facts() {
        return facts;
    }

    /// How long after the events of the moment it is, in ms.
    public long millis() {
        return millis;
    }

    /// What came of earlier events, one after the other.
    public List<Outcome> past() {
        return past;
    }

    /// What the events of the moment lead to.
    public Outcome outcome() {
        return now;
    }

    /// When these events happen, in ms after the first ones: when all is settled that was before.
    public long since() {
        return past.stream().mapToLong(outcome -> outcome.ended().typical()).sum();
    }

    /// Whether nothing more will happen.
    public boolean isSettled() {
        return observed.map(Observed::isStable).orElseGet(() -> now.timeline().stream().allMatch(this::isDone));
    }

    /// Whether the cluster knows what it has lost.
    public boolean isNoticed() {
        return millis >= noticed;
    }

    /// When it knows, in ms after the events.
    public long noticed() {
        return noticed;
    }

    /// Whether the votes are those of the new membership.
    public boolean isCounted() {
        return hasReached(counted, Kind.QUORUM);
    }

    /// Where the votes stand: until they are counted anew, as before.
    public VoteState votes() {
        return isCounted() ? now.after().votes() : past.isEmpty() ? VoteState.running(VoteRules.of(facts)) : past.getLast().after().votes();
    }

    /// The cluster nodes and remote nodes that have to be fenced, in the order of the outcome.
    public List<Target> targets() {
        return targets;
    }

    /// The guest nodes that have to be fenced, in the order of the outcome.
    public List<GuestTarget> guestTargets() {
        List<GuestTarget> guests = new ArrayList<>();
        for (GuestFencing guest : now.fencedGuests()) {
            List<TimelineStep> own = steps(Kind.FENCING).filter(step -> step.lane().names().contains(guest.label())).toList();
            long at = own.stream().mapToLong(TimelineStep::typical).max().orElse(0);
            Progress progress = areDone(own) ? Progress.SETTLED : isNoticed(lost(guest.host())) ? Progress.WAITING : Progress.UNNOTICED;
            guests.add(new GuestTarget(guest, progress, at));
        }
        return guests;
    }

    /// Whether the cluster has planned what to do.
    public boolean isPlanned() {
        return hasReached(planned, Kind.PLAN);
    }

    /// Each instance that runs or ran, in the order of the configuration.
    public List<Run> runs() {
        return observed.map(Observed::runs)
                .orElseGet(() -> now.fates().stream().filter(fate -> fate.turn() != Turn.IDLE).map(this::run).toList());
    }

    /// Why an instance that runs at this moment cannot serve.
    public Optional<Unavailable> unavailable(Run run) {
        return Optional.ofNullable(unavailable.get(run.fate().instance())).filter(each -> run.place().equals(Optional.of(each.node())));
    }

    /// The flows that have lost their path, without Corosync links that another link replaces and fence devices that are down themselves.
    public List<CutFlow> cutFlows() {
        List<CutFlow> all = cutFlows.get();
        Map<List<String>, Long> cutLinks = all.stream().map(cut -> cut.route().flow()).filter(flow -> flow.purpose() == Flow.Purpose.MEMBERSHIP)
                .collect(Collectors.groupingBy(Snapshot::ends, Collectors.counting()));
        return all.stream().filter(cut -> switch (cut.route().flow().purpose()) {
            case MEMBERSHIP -> cutLinks.get(ends(cut.route().flow())) >= Links.of(facts).count();
            case FENCING -> cut.route().paths().stream().allMatch(path -> Collections.disjoint(path.to().endpoint().needs(), cut.state().cutBy()));
            default -> true;
        }).toList();
    }

    private static List<String> ends(Flow flow) {
        return List.of(flow.source().name(), flow.destinations().getFirst().name());
    }

    private Target target(FencingOutcome fencing) {
        List<TimelineStep> own = steps(Kind.FENCING).filter(step -> step.elements().contains(fencing.element())).toList();
        long at = own.stream().mapToLong(TimelineStep::typical).max().orElse(0);
        return new Target(fencing, areDone(own) ? Progress.SETTLED
                : millis >= noticed(fencing.element()) ? Progress.WAITING : Progress.UNNOTICED, at);
    }

    /// when the cluster knows that a node is lost: a remote node is noticed by itself
    private long noticed(ElementId node) {
        return steps(Kind.DETECTION).filter(step -> step.elements().contains(node)).mapToLong(TimelineStep::typical).max().orElse(noticed);
    }

    private boolean isNoticed(Optional<String> lost) {
        return millis >= lost.flatMap(node -> facts.nodes().find(node)).map(found -> noticed(found.element())).orElse(noticed);
    }

    private Run run(Fate fate) {
        List<TimelineStep> own = steps(fate);
        List<TimelineStep> starts = own.stream().filter(step -> step.kind() != Kind.STOP && step.kind() != Kind.LOSS).toList();
        List<TimelineStep> results = own.stream().filter(step -> step.kind() != Kind.STOP).toList();
        if (fate.turn() == Turn.KEPT || (results.isEmpty() ? isPlanned() : areDone(results))) {
            return new Run(fate, Progress.SETTLED, fate.to(), List.of());
        }
        if (fate.turn() == Turn.PROMOTED || fate.turn() == Turn.DEMOTED || fate.turn() == Turn.MIGRATED) {
            return new Run(fate, starts.stream().anyMatch(this::hasBegun) ? Progress.STARTING : Progress.UNTOUCHED, fate.from(), List.of());
        }
        if (starts.stream().anyMatch(this::hasBegun)) {
            return new Run(fate, Progress.STARTING, Optional.empty(), List.of());
        }
        Optional<TimelineStep> failure = failure(fate.resource()).or(() -> fate.from().flatMap(this::machine).flatMap(this::failure));
        if (failure.isPresent()) {
            return new Run(fate, isDone(failure.get()) ? Progress.WAITING : Progress.UNNOTICED, Optional.empty(), List.of());
        }
        Optional<String> lost = fate.from().flatMap(this::lost);
        boolean stopped = own.stream().anyMatch(step -> step.kind() == Kind.STOP && isDone(step));
        boolean runsOn = fate.from().filter(this::isAlive).isPresent() && (lost.isEmpty() || !isNoticed(lost) && lost.filter(this::isAlive).isPresent());
        if (runsOn && !stopped) {
            return new Run(fate, Progress.UNTOUCHED, fate.from(), List.of());
        }
        return isNoticed(lost) ? new Run(fate, Progress.WAITING, Optional.empty(), pending(lost, starts)) : new Run(fate, Progress.UNNOTICED, Optional.empty(), List.of());
    }

    /// A step begins at the instant at which its cause ends. That instant shows the cause alone: fencing first, then the start.
    private boolean hasBegun(TimelineStep step) {
        return millis > step.begin() || isDone(step);
    }

    private boolean isDone(TimelineStep step) {
        return millis >= step.typical() && !untold.contains(step);
    }

    private boolean areDone(List<TimelineStep> steps) {
        return steps.stream().allMatch(this::isDone);
    }

    private boolean hasReached(long time, Kind kind) {
        return millis > time || (millis == time && untold.stream().noneMatch(step -> step.kind() == kind));
    }

    /// Whether an instance only awaits its start: it was stopped cleanly, or the VM of its guest node is on its way up or back.
    public boolean awaitsStart(Run run) {
        if (run.progress() != Progress.WAITING || isObserved()) {
            return false;
        }
        Optional<Fate> machine = run.fate().from().flatMap(this::machine).flatMap(now::fate).filter(fate -> fate.turn() != Turn.KEPT);
        return run.fate().to().isPresent() && (machine.map(this::run).filter(Snapshot::isUpAgain).isPresent()
                || steps(run.fate()).stream().anyMatch(step -> step.kind() == Kind.STOP && isDone(step)));
    }

    /// The connection to a lost remote node still counts as running until its stop.
    private static boolean isUpAgain(Run machine) {
        return machine.progress() != Progress.UNTOUCHED && machine.node().isPresent();
    }

    /// the resource that brings a remote or guest node
    private Optional<String> machine(String node) {
        return facts.nodes().find(node).flatMap(each -> facts.topology().find(each.element(), Primitive.class)).map(Primitive::name);
    }

    /// when it is noticed that a resource has failed where it ran
    private Optional<TimelineStep> failure(String resource) {
        return facts.resources().find(resource)
                .filter(found -> !(found instanceof Primitive primitive && facts.isRemoteConnection(primitive))).map(Resource::id)
                .flatMap(id -> steps(Kind.DETECTION).filter(step -> step.elements().contains(id)).findFirst());
    }

    /// those of the timeline that are about an instance itself
    private List<TimelineStep> steps(Fate fate) {
        Optional<ElementId> resource = facts.resources().find(fate.resource()).map(Resource::id);
        return now.timeline().stream().filter(step -> switch (step.kind()) {
            case MACHINES, CONNECTION, SERVICES, STOP, LOSS -> resource.filter(step.elements()::contains).isPresent();
            case EVENT, RECONNECTION, DETECTION, QUORUM, PLAN, FENCING, CLIENTS -> false;
        }).toList();
    }

    /// the node that it ran on, if that is still to be fenced and it does not start after all others, too; else all that are
    private List<String> pending(Optional<String> lost, List<TimelineStep> starts) {
        List<String> open = targets.stream().filter(target -> target.progress() != Progress.SETTLED).map(target -> target.fencing().node()).toList();
        boolean afterAll = !starts.isEmpty() && targets.stream().allMatch(target -> target.at() <= starts.getFirst().begin());
        return afterAll ? open : lost.filter(open::contains).map(List::of).orElse(open);
    }

    /// The node that is lost when what runs on a node is: itself, or the one that runs it.
    private Optional<String> lost(String node) {
        if (now.after().down().contains(node) || targets.stream().anyMatch(target -> target.fencing().node().equals(node))) {
            return Optional.of(node);
        }
        return machine(node).flatMap(now::fate).flatMap(Fate::from).filter(host -> !host.equals(node)).flatMap(this::lost);
    }

    /// Whether what runs on a node is gone with it: it is dead, or the others take it for lost.
    public boolean isGone(String node) {
        return !isAlive(node) || lost(node).isPresent();
    }

    /// Returns the nodes that could not be fenced in the state as found, and that are neither back nor fenced since.
    public List<String> stillUnclean() {
        return StartState.of(facts).imported().stream().flatMap(live -> live.stuck().stream()).map(FenceTarget::node)
                .filter(node -> now.after().stuck().contains(node) || !(isBack(node) || wasFenced(node))).toList();
    }

    private boolean isBack(String node) {
        return isAlive(node) && (now.after().up().contains(node) || now.after().placement().containsKey(node));
    }

    private boolean wasFenced(String node) {
        return Stream.concat(past().stream(), Stream.of(now)).flatMap(outcome -> outcome.fenced().stream())
                .anyMatch(fencing -> fencing.possible() && fencing.node().equals(node));
    }

    /// A node that is only cut off runs on until the others do something about it.
    public boolean isAlive(String node) {
        return facts.nodes().find(node).filter(found -> now.dead().stream().map(death -> death.part().element())
                .noneMatch(dead -> dead.equals(found.element()) || found.machine().filter(dead::equals).isPresent())).isPresent();
    }

    /// when the first step of the one kind, or else of the other, is done
    private long first(Kind one, Kind other) {
        return Stream.of(one, other).flatMap(this::steps).mapToLong(TimelineStep::typical).findFirst().orElse(0);
    }

    private Stream<TimelineStep> steps(Kind kind) {
        return now.timeline().stream().filter(step -> step.kind() == kind);
    }
}
