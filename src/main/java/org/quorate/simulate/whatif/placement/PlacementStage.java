package org.quorate.simulate.whatif.placement;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.quorate.analysis.Facts;
import org.quorate.model.Resource;
import org.quorate.simulate.schedule.Assignment;
import org.quorate.simulate.schedule.ClusterState;
import org.quorate.simulate.schedule.Decision;
import org.quorate.simulate.schedule.GuestFencingLoop;
import org.quorate.simulate.schedule.PathLimits;
import org.quorate.simulate.schedule.Placed;
import org.quorate.simulate.schedule.Reason;
import org.quorate.simulate.schedule.SchedulingProblem;
import org.quorate.simulate.whatif.event.Event;
import org.quorate.simulate.whatif.fencing.FencingOutcome;
import org.quorate.simulate.whatif.fencing.FencingPlan;
import org.quorate.simulate.whatif.membership.QuorumLoss;
import org.quorate.simulate.whatif.outage.Failures;
import org.quorate.simulate.whatif.state.ClusterCondition;
import org.quorate.simulate.whatif.state.FormerPrimary;
import org.quorate.simulate.whatif.state.PathEffects;
import org.quorate.simulate.whatif.state.Situation;

/// Asks the scheduler where resources run after fencing, and derives the change for each instance.
public final class PlacementStage {

    private static final int MOST_TRANSITIONS = 4;

    private final Facts facts;
    private final SchedulingProblem problem;
    private final Engine engine;

    public PlacementStage(Facts facts, SchedulingProblem problem, Engine engine) {
        this.facts = facts;
        this.problem = problem;
        this.engine = engine;
    }

    /// Places the instances again whose start an aborted transition has postponed. Empty if nothing changes.
    public Optional<Course> afterAbort(Course first, Set<String> postponed) {
        return SecondPlacement.of(engine, first, first.decision(), postponed)
                .map(decision -> course(first.events(), first.plan(), first.fenced(), decision));
    }

    /// Runs the scheduler again while a transition changes its input, for example because started agents set promotion scores.
    public Decision decide(ClusterCondition before, Situation situation) {
        return decide(before, situation, FailedAttempts.NONE);
    }

    private Decision decide(ClusterCondition before, Situation situation, FailedAttempts attempts) {
        ClusterState state = attempts.in(input(before, situation));
        Assignment plan = engine.assign(state, situation);
        if (!situation.stuck().isEmpty()) {
            return new Decision(state, plan);
        }
        plan = GuestFencingLoop.executedPart(state, plan).orElse(plan);
        Decision decision = new Decision(state, plan);
        for (int count = 1; count < MOST_TRANSITIONS && needsAnotherPlan(state, plan, situation); count++) {
            state = attempts.in(next(state, plan, before, situation));
            plan = engine.assign(state, situation);
            decision = decision.followedBy(state, plan);
        }
        return decision;
    }

    /// The same with the moves among some events. The last transitions are planned without their constraints.
    public Decision decide(Failures failures, Situation situation, List<Event> events) {
        ClusterCondition before = failures.condition();
        FailedAttempts attempts = FailedAttempts.of(failures, events);
        List<Event.Move> moves = events.stream().filter(Event.Move.class::isInstance).map(Event.Move.class::cast).toList();
        if (moves.isEmpty() || !situation.stuck().isEmpty()) {
            return decide(before, situation, attempts);
        }
        ClusterState state = attempts.in(input(before, situation));
        PathLimits limits = state.limits();
        for (Event.Move move : moves) {
            Resource resource = facts.resources().outermost(facts.resources().find(move.resource()).orElseThrow());
            MovableResource movable = new MovableResource(before, resource);
            ClusterState moved = attempts.in(movable.movedTo(move.node(), state));
            if (movable.keepsRunning(engine.assign(moved, situation))) {
                state = moved;
            }
        }
        Assignment plan = engine.assign(state, situation);
        Decision decision = new Decision(state, plan);
        for (int count = 1; count == 1 || (count < MOST_TRANSITIONS && needsAnotherPlan(state, plan, situation)); count++) {
            state = attempts.in(next(state, plan, before, situation).limitedBy(limits));
            plan = engine.assign(state, situation);
            decision = decision.followedBy(state, plan);
        }
        return decision;
    }

    private static ClusterState input(ClusterCondition before, Situation situation) {
        return before.replication().scored(FormerPrimary.refusing(before.former(), situation.in(before)));
    }

    static ClusterState next(ClusterState state, Assignment plan, ClusterCondition before, Situation situation) {
        return before.replication().scored(situation.withBans(situation.after(state, plan), before));
    }

    /// A fenced remote node is usable once it is reconnected. An unmanaged resource counts as running on a lost node until that is fenced.
    private boolean needsAnotherPlan(ClusterState state, Assignment plan, Situation situation) {
        if (plan.isDeadlocked()) {
            return false;
        }
        return problem.needsAnotherPlan(state, plan) || situation.overlooksStandby(state, plan)
                || situation.gone().stream().filter(problem::isConnection).map(plan::place).anyMatch(each -> each != null && each.runs())
                || plan.places().values().stream()
                        .anyMatch(placed -> placed.isUndone() || situation.gone().contains(placed.node().orElse("")));
    }

    public Course course(List<Event> events, FencingPlan plan, List<FencingOutcome> fenced, Decision decision) {
        ClusterCondition before = plan.failures().condition();
        Fates turns = new Fates(facts, problem, before.placement(), before::isBlocked, plan, decision.assignment(), QuorumLoss.of(facts));
        Promotions promotions = new Promotions(problem, before.running(), plan, decision.assignment(), turns.places());
        List<Fate> fates = withLostReplicas(promotions.in(turns.all()).stream().map(fate -> withRefusal(before.former(), fate))
                .map(fate -> withCutPath(before.paths(), fate))
                .map(fate -> FailedAttempts.explained(fate, plan.failures().timedOut())).map(fate -> withReasonForMove(plan, fate))
                .map(fate -> withReasonForReturn(events, decision, fate)).toList());
        return new Course(events, plan, fenced, new FencedGuests(facts, plan, decision).all(), decision, fates,
                fates.stream().filter(fate -> !fate.isUnnoticed()).toList());
    }

    /// Explains a move that no failure has caused.
    private static Fate withReasonForMove(FencingPlan plan, Fate fate) {
        if (fate.reason().isPresent() || fate.turn() != Turn.MOVED && fate.turn() != Turn.MIGRATED) {
            return fate;
        }
        String node = fate.from().orElseThrow();
        Situation situation = plan.situation();
        FateReason reason = situation.standby().contains(node) ? new FateReason.NodeGone(node, FateReason.Absence.STANDBY)
                : situation.gone().contains(node) ? new FateReason.NodeGone(node, FateReason.Absence.GONE)
                : situation.stuck().contains(node) ? new FateReason.NodeGone(node, FateReason.Absence.APART)
                : situation.failing().contains(fate.instance()) ? new FateReason.Recovered() : new FateReason.Outscored();
        return fate.with(fate.turn(), Optional.of(reason), fate.role());
    }

    /// Explains the interruption of a resource that a requested move takes away only for one transition.
    private static Fate withReasonForReturn(List<Event> events, Decision decision, Fate fate) {
        if (fate.turn() != Turn.RESTARTED || events.stream().noneMatch(Event.Move.class::isInstance)) {
            return fate;
        }
        Optional<String> visited = Optional.ofNullable(decision.first().place(fate.instance())).flatMap(Placed::runsOn);
        return visited.isEmpty() || visited.equals(fate.to()) ? fate
                : fate.with(fate.turn(), Optional.of(new FateReason.MovedBack(visited.get())), fate.role());
    }

    /// Marks the lost parts of each bundle replica whose container is lost.
    private List<Fate> withLostReplicas(List<Fate> fates) {
        Set<String> lost = fates.stream().filter(fate -> fate.turn() == Turn.LOST).map(Fate::instance).collect(Collectors.toSet());
        if (lost.isEmpty()) {
            return fates;
        }
        return fates.stream().map(fate -> Optional.of(fate.instance()).filter(lost::contains).flatMap(problem::replicaOf)
                .filter(replica -> lost.contains(replica.container())).map(fate::partOf).orElse(fate)).toList();
    }

    /// The same fate, with the refusal as its reason where an instance is lost for it.
    private static Fate withRefusal(Set<FormerPrimary> all, Fate fate) {
        if (all.isEmpty()) {
            return fate;
        }
        boolean isRefused = fate.turn() == Turn.LOST && fate.reason().filter(reason -> reason instanceof FateReason.Unplaced(Reason why)
                && (why == Reason.FAILED
                        || why == Reason.NO_NODE && all.stream().anyMatch(each -> fate.from().equals(Optional.of(each.node())))))
                .isPresent();
        return all.stream().filter(each -> isRefused && each.resource().equals(fate.resource())).findFirst()
                .map(each -> fate.with(Turn.LOST, Optional.of(new FateReason.NotRejoined(each.node(), each.until())), fate.role()))
                .orElse(fate);
    }

    /// Names the cut path where the scheduler sees only a failure or a ban.
    private static Fate withCutPath(PathEffects paths, Fate fate) {
        boolean isSymptom = switch (fate.reason().orElse(null)) {
            case null -> fate.turn() == Turn.MOVED || fate.turn() == Turn.MIGRATED;
            case FateReason.Unplaced(Reason why) ->
                    Set.of(Reason.BANNED, Reason.KEPT_DOWN, Reason.FAILED, Reason.NO_NODE, Reason.COLOCATION).contains(why);
            case FateReason.Failed _, FateReason.MachineUnreachable _, FateReason.NowhereLeft _, FateReason.StartedInVain _ -> true;
            default -> false;
        };
        return !isSymptom ? fate : paths.cause(fate.resource())
                .map(chain -> fate.with(fate.turn(), Optional.of(new FateReason.NoPath(chain, fate.reason())), fate.role())).orElse(fate);
    }
}
