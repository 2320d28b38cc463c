package org.quorate.simulate.whatif.placement;

import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.nodes.Node;
import org.quorate.model.ElementId;
import org.quorate.model.Primitive;
import org.quorate.model.Resource;
import org.quorate.simulate.schedule.Assignment;
import org.quorate.simulate.schedule.CloneNumbers;
import org.quorate.simulate.schedule.Placed;
import org.quorate.simulate.schedule.Reason;
import org.quorate.simulate.schedule.Scheduler;
import org.quorate.simulate.schedule.SchedulingProblem;
import org.quorate.simulate.whatif.fencing.FencingPlan;
import org.quorate.simulate.whatif.fencing.SharedLocks;
import org.quorate.simulate.whatif.membership.PartitionOutcome;
import org.quorate.simulate.whatif.membership.QuorumLoss;
import org.quorate.simulate.whatif.state.FailedConnect;

/// What becomes of each resource instance, and why.
final class Fates {

    private final Facts facts;
    private final SchedulingProblem problem;
    private final Map<String, String> before;
    private final Predicate<String> isBlocked;
    private final FencingPlan plan;
    private final Assignment assignment;
    private final QuorumLoss policy;
    private final Map<String, Placed> places;
    private final Map<String, String> interrupted;
    private final Set<String> fencedForStorage;
    private final Set<String> reset;
    /// The running instances of each clone, by its first instance.
    private final Map<String, List<String>> runningOfClone = new HashMap<>();

    Fates(Facts facts, SchedulingProblem problem, Map<String, String> before, Predicate<String> isBlocked, FencingPlan plan, Assignment assignment,
          QuorumLoss policy) {
        this.isBlocked = isBlocked;
        this.facts = facts;
        this.problem = problem;
        this.before = before;
        this.plan = plan;
        this.assignment = assignment;
        this.policy = policy;
        fencedForStorage = plan.fencedFor(FencingPlan.Cause.STORAGE::equals);
        reset = plan.fencedFor(FencingPlan.Cause::isReset);
        interrupted = interrupted();
        places = LinkedHashMap.newLinkedHashMap(assignment.places().size());
        CloneNumbers.kept(assignment.places(), before).forEach((instance, placed) -> {
            if (!problem.isImplied(instance) && (placed.runs() || before.containsKey(instance) || !problem.isSpare(instance, assignment))) {
                places.put(instance, placed);
            }
        });
    }

    /// Where the engine puts each instance, by the number that it had.
    Map<String, Placed> places() {
        return Collections.unmodifiableMap(places);
    }

    List<Fate> all() {
        return places.entrySet().stream().map(each -> fate(each.getKey(), each.getValue())).toList();
    }

    /// Maps the instances that a partition without quorum stops on its remote nodes to the holder of the connection.
    private Map<String, String> interrupted() {
        Map<String, String> holders = new HashMap<>();
        for (PartitionOutcome partition : plan.partitions()) {
            if (plan.isQuorate() && !partition.acts()) {
                facts.nodes().of(Node.Kind.REMOTE).map(Node::name).filter(remote -> partition.nodes().contains(before.getOrDefault(remote, "")))
                        .forEach(remote -> holders.put(remote, before.get(remote)));
            }
        }
        Map<String, String> stopped = new HashMap<>();
        plan.partitions().stream().filter(partition -> partition.nodes().stream().anyMatch(holders::containsValue))
                .map(partition -> Scheduler.assign(problem, plan.failures().condition().withoutQuorum(partition.nodes())))
                .forEach(stops -> CloneNumbers.kept(stops.places(), before).forEach((instance, placed) -> {
                    if (!placed.runs() && !placed.stuck() && holders.containsKey(before.get(instance))) {
                        stopped.put(instance, holders.get(before.get(instance)));
                    }
                }));
        return stopped;
    }

    private Fate fate(String instance, Placed placed) {
        Optional<String> from = Optional.ofNullable(before.get(instance));
        Optional<String> to = placed.runsOn();
        Turn turn = turn(instance, from, to);
        // crm_simulate takes every lost node for one that can be fenced
        boolean held = !assignment.engine().equals(Assignment.BUILT_IN) && isHeldUp(instance, from, to);
        if (turn == Turn.KEPT && plan.situation().silent().contains(instance)) {
            Optional<String> remote = Stream.of(instance, from.orElseThrow()).filter(name -> plan.situation().silent().contains(name)
                    && facts.nodes().find(name).isPresent()).findFirst();
            return new Fate(instance, from, Optional.empty(), Turn.LOST, Optional.of(isBlocked.test(instance) ? new FateReason.LeftBlocked() : unrecovered(remote)));
        }
        if (turn == Turn.KEPT && placed.restartsAfter().isEmpty() && !held) {
            return new Fate(instance, from, to, turn, Optional.empty());
        }
        if (to.isPresent() && !held) {
            return new Fate(instance, from, to, turn, placed.restartsAfter().filter(cause -> isOnlyCause(cause, instance, to.get()))
                    .<FateReason>map(FateReason.NeededStartsAnew::new).or(() -> moved(instance, from, turn)));
        }
        if (from.isEmpty()) {
            return new Fate(instance, from, Optional.empty(), Turn.IDLE, (held ? Optional.of(Reason.FENCING) : placed.reason()).map(FateReason.Unplaced::new));
        }
        if (placed.reason().filter(Reason.DEADLOCK::equals).isPresent()) {
            return new Fate(instance, from, Optional.empty(), Turn.BLOCKED, Optional.of(new FateReason.Unplaced(Reason.DEADLOCK)));
        }
        if (placed.reason().filter(Reason.HELD::equals).isPresent() && plan.situation().stuck().isEmpty()) {
            return new Fate(instance, from, Optional.empty(), Turn.BLOCKED, Optional.of(new FateReason.Unplaced(Reason.HELD)));
        }
        if (placed.stuck() && placed.reason().filter(Reason.UNEXPLAINED::equals).isPresent() && plan.situation().stuck().isEmpty()) {
            return new Fate(instance, from, Optional.empty(), Turn.BLOCKED, Optional.of(new FateReason.Unplaced(Reason.UNEXPLAINED)));
        }
        boolean blocked = held || waitsForFencing(placed) || placed.stuck() || isOnStuck(from.get()) || machine(from.get()).map(places::get).filter(this::waitsForFencing).isPresent();
        if (blocked) {
            return new Fate(instance, from, Optional.empty(), Turn.BLOCKED, Optional.of(blocked(from.get())));
        }
        List<String> others = runningSiblings(instance);
        boolean resting = plan.situation().standby().contains(from.get());
        if (!others.isEmpty() && (resting || plan.situation().gone().contains(from.get()))) {
            return new Fate(instance, from, Optional.empty(), Turn.ENDED, Optional.of(new FateReason.CloneRunsOn(from.get(),
                    resting ? FateReason.Absence.STANDBY : absence(from.get()), others.size(),
                    others.size() == 1 ? Optional.of(others.getFirst()) : Optional.empty())));
        }
        return new Fate(instance, from, Optional.empty(), Turn.LOST, Optional.of(lost(instance, placed)));
    }

    private List<String> runningSiblings(String instance) {
        List<String> all = problem.cloneOf(instance);
        List<String> running = all.isEmpty() ? all : runningOfClone.computeIfAbsent(all.getFirst(),
                _ -> all.stream().filter(other -> places.containsKey(other) && places.get(other).runs()).toList());
        return places.get(instance).runs() ? running.stream().filter(other -> !other.equals(instance)).toList() : running;
    }

    private FateReason unrecovered(Optional<String> remote) {
        Optional<String> onFail =
                remote.flatMap(name -> facts.topology().named(Primitive.class, name)).filter(facts::isRemoteConnection)
                        .flatMap(facts.actions()::ignoresLostConnection);
        return onFail.isPresent() ? new FateReason.LossIgnored(remote.orElseThrow(), onFail.get()) : new FateReason.Unnoticed(remote);
    }

    /// A failure of the instance itself, or the restart of its guest node, is the more useful reason.
    private boolean isOnlyCause(String cause, String instance, String node) {
        return !plan.situation().failing().contains(instance) && !problem.container(node).equals(Optional.of(cause));
    }

    private Optional<FateReason> moved(String instance, Optional<String> from, Turn turn) {
        return switch (turn) {
            case RESTARTED -> Optional.of(plan.situation().failing().contains(instance) ? new FateReason.Recovered()
                    : Optional.ofNullable(interrupted.get(instance)).<FateReason>map(FateReason.StoppedByHolder::new)
                            .orElseGet(() -> new FateReason.MachineRestarted(from.filter(_ -> facts.nodes().find(instance).isEmpty()).orElse(instance))));
            case MOVED -> from.filter(plan.situation().gone()::contains)
                    .<FateReason>map(node -> new FateReason.NodeGone(node, absence(node))).or(() -> takenAlong(instance, from));
            default -> Optional.empty();
        };
    }

    private FateReason.Absence absence(String node) {
        FailedConnect failure = plan.failures().condition().paths().failedConnects().get(node);
        if (failure != null && failure.losesNode()) {
            return FateReason.Absence.UNMOVABLE;
        }
        boolean lives = plan.lost().stream().anyMatch(lost -> lost.name().equals(node) && isRunning(lost));
        return lives ? FateReason.Absence.APART : FateReason.Absence.GONE;
    }

    private boolean isRunning(Node node) {
        return node.isClusterNode() ? plan.membership().votes().stream().anyMatch(partition -> partition.nodes().contains(node.name()))
                : plan.failures().outage().works(node);
    }

    private Optional<FateReason> takenAlong(String instance, Optional<String> from) {
        Set<String> failing = plan.situation().failing();
        return failing.contains(instance) ? Optional.empty() : failing.stream().sorted()
                .filter(other -> Optional.ofNullable(before.get(other)).equals(from) && facts.colocations().areTied(instance, other))
                .findFirst().map(FateReason.TakenAlong::new);
    }

    private Turn turn(String instance, Optional<String> from, Optional<String> to) {
        if (from.isEmpty()) {
            return Turn.STARTED;
        }
        boolean starts = places.get(instance).starts();
        if (from.equals(to)) {
            return starts || interrupted.containsKey(instance) || losesNamesakeVm(instance, from.get()) ? Turn.RESTARTED : Turn.KEPT;
        }
        boolean isLost = plan.situation().gone().contains(from.get()) && !plan.situation().left().contains(from.get());
        return starts || isLost ? Turn.MOVED : Turn.MIGRATED;
    }

    /// Whether it, or the machine that it is to run in, waits for a node that the engine wants fenced and that cannot be. A live migration waits for nothing.
    private boolean isHeldUp(String instance, Optional<String> from, Optional<String> to) {
        if (to.isEmpty() || assignment.fenced().stream().noneMatch(plan.situation().stuck()::contains)) {
            return false;
        }
        Turn turn = turn(instance, from, to);
        boolean starts = turn != Turn.KEPT && turn != Turn.MIGRATED;
        Stream<String> unfenced = problem.nodeNames().stream().filter(node -> isNeverFenced(node) && !from.equals(Optional.of(node)));
        return starts && problem.startAwaitsFencing(instance, unfenced) || to.flatMap(this::machine).filter(places::containsKey)
                .filter(vm -> isHeldUp(vm, Optional.ofNullable(before.get(vm)), places.get(vm).runsOn())).isPresent();
    }

    private boolean isNeverFenced(String node) {
        return problem.container(node).map(before::get)
                .map(host -> plan.situation().stuck().contains(host) && problem.isFencedAfterHost(node, host))
                .orElseGet(() -> plan.situation().stuck().contains(node) && assignment.fenced().contains(node));
    }

    private boolean waitsForFencing(Placed placed) {
        return placed.reason().filter(reason -> reason == Reason.UNFENCED || reason == Reason.FENCING).isPresent();
    }

    private boolean isOnStuck(String node) {
        return plan.situation().stuck().contains(node) || host(node).filter(plan.situation().stuck()::contains).isPresent();
    }

    /// where the machine of a guest ran
    private Optional<String> host(String node) {
        return machine(node).map(before::get);
    }

    private Optional<String> machine(String node) {
        return facts.nodes().find(node).flatMap(found -> facts.topology().find(found.element(), Primitive.class)).map(Primitive::name);
    }

    private FateReason blocked(String from) {
        if (plan.membership().partitions().isEmpty()) {
            return new FateReason.NoClusterNode();
        }
        if (!plan.isQuorate() && !facts.fencing().isEnabled()) {
            return new FateReason.Unplaced(Reason.QUORUM);
        }
        if (!plan.isQuorate()) {
            return new FateReason.NobodyMayFence(host(from).filter(plan.situation().stuck()::contains).orElse(from));
        }
        boolean isCutOff = isCutOff(from);
        if (isCutOff || !isOnStuck(from)) {
            List<String> unfenced =
                    plan.duties().stream().filter(duty -> !duty.outlook().possible()).map(duty -> duty.target().name()).toList();
            return new FateReason.StartsWait(unfenced, Optional.of(from).filter(_ -> isCutOff));
        }
        return new FateReason.MayStillRun(plan.situation().stuck().contains(from) ? from : host(from).orElse(from),
                plan.duties().stream().anyMatch(duty -> duty.behind().isPresent() && isAt(duty, from)));
    }

    /// Whether a healthy remote node has lost the holder of its connection, and the new connection waits for fencing.
    private boolean isCutOff(String node) {
        Placed connection = places.get(node);
        return connection != null && waitsForFencing(connection) && problem.isConnection(node) && problem.container(node).isEmpty()
                && !plan.situation().isAbsent(node) && plan.situation().isAbsent(before.getOrDefault(node, ""));
    }

    private boolean isAt(FencingPlan.Duty duty, String from) {
        return duty.target().name().equals(from) || host(from).filter(duty.target().name()::equals).isPresent();
    }

    private FateReason machineLost(ElementId machine) {
        return plan.failures().outage().works(machine)
                ? new FateReason.MachineUnreachable() : new FateReason.MachineDead();
    }

    private boolean works(Resource resource) {
        return plan.failures().outage().works(resource.id()) && facts.resources().parent(resource.name()).filter(parent -> !works(parent)).isEmpty();
    }

    private FateReason lost(String instance, Placed placed) {
        if (plan.membership().partitions().isEmpty()) {
            return new FateReason.NoClusterNode();
        }
        if (!plan.isQuorate()) {
            Optional<String> node = Optional.ofNullable(before.get(instance)).filter(fencedForStorage::contains);
            if (node.isPresent() && new SharedLocks(facts).has(instance)) {
                return new FateReason.StopFails(node.get());
            }
            return Stream.of(Optional.ofNullable(before.get(instance)), Optional.ofNullable(before.get(instance)).flatMap(this::host)).flatMap(Optional::stream)
                    .filter(reset::contains).findFirst().<FateReason>map(FateReason.NodeReset::new).orElseGet(() -> new FateReason.QuorumLost(policy));
        }
        if (plan.situation().banned().contains(instance)) {
            Optional<Resource> well = facts.resources().find(Assignment.resource(instance)).filter(this::works);
            return well.filter(Primitive.class::isInstance).flatMap(resource -> ((Primitive) resource).machine()).map(this::machineLost)
                    .orElseGet(() -> well.isPresent() && problem.isTriedForEver(instance) ? new FateReason.StartedInVain(before.get(instance)) : new FateReason.Failed());
        }
        return placed.reason().<FateReason>map(FateReason.Unplaced::new).orElseGet(FateReason.NowhereLeft::new);
    }

    /// The scheduler knows no container for a guest node that has the name of its VM resource.
    private boolean losesNamesakeVm(String instance, String node) {
        return !instance.equals(node) && places.containsKey(node) && places.get(node).starts()
                && facts.nodes().find(node).filter(each -> each.kind() == Node.Kind.GUEST).isPresent();
    }
}
