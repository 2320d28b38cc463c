package org.quorate.simulate.agreement;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.quorate.simulate.schedule.Action;
import org.quorate.simulate.schedule.Action.Task;
import org.quorate.simulate.schedule.Action.Wait;
import org.quorate.simulate.schedule.Assignment;
import org.quorate.simulate.schedule.ClusterState;
import org.quorate.simulate.schedule.CrmSimulate;
import org.quorate.simulate.schedule.Role;
import org.quorate.simulate.schedule.SchedulingProblem;
import org.quorate.simulate.schedule.StatusWriting;
import org.quorate.simulate.schedule.TransitionGraph;
import org.quorate.simulate.whatif.Outcome;
import org.quorate.simulate.whatif.placement.Engine;
import org.quorate.simulate.whatif.state.Situation;

/// Collects the actions in crm_simulate's graphs while it plans the transitions of a recovery.
final class CrmActions implements Engine {

    private final CrmSimulate tool;
    private final Map<Action, Wait> actions = new LinkedHashMap<>();
    private @Nullable Situation current;

    CrmActions(CrmSimulate tool) {
        this.tool = tool;
    }

    Map<Action, Wait> actions() {
        return actions;
    }

    @Override
    public Assignment assign(ClusterState state, Situation situation) {
        if (!situation.equals(current)) {
            // A prediction begins again when it foresees a failed operation.
            actions.clear();
            current = situation;
        }
        CrmSimulate.Transition transition = transition(state);
        dropAbortedStarts(state);
        add(transition.graph(), state.problem(), situation);
        return transition.graph().achieved(transition.assignment());
    }

    /// Adds what a partition without quorum stops on the remote nodes that it holds. The others start those resources again.
    void addStopsWithoutQuorum(ClusterState partition, Outcome recovery) {
        for (Action action : transition(partition).graph().executed(_ -> true)) {
            boolean isOnRemote = partition.problem().isConnection(action.node()) && partition.problem().container(action.node()).isEmpty();
            Role role = recovery.after().running().roles(action.resource()).get(action.node());
            if (isOnRemote && role != null && (action.task() == Task.STOP || action.task() == Task.DEMOTE)) {
                actions.putIfAbsent(action, Wait.UNSPECIFIED);
                actions.putIfAbsent(action.as(Task.START), Wait.UNSPECIFIED);
                if (role == Role.PROMOTED) {
                    actions.putIfAbsent(action.as(Task.PROMOTE), Wait.UNSPECIFIED);
                }
            }
        }
    }

    private CrmSimulate.Transition transition(ClusterState state) {
        try {
            return tool.transition(StatusWriting.banning(StatusWriting.withProbes(state), state, Set.of()));
        } catch (CrmSimulate.Failure failure) {
            throw new UncheckedIOException(new IOException(failure.getMessage(), failure));
        }
    }

    private void dropAbortedStarts(ClusterState state) {
        actions.keySet().removeIf(action -> action.task() == Task.START && !state.roles(action.resource()).containsKey(action.node()));
    }

    private void add(TransitionGraph graph, SchedulingProblem problem, Situation situation) {
        boolean followsFencing = actions.keySet().stream().anyMatch(action -> action.task() == Task.FENCE);
        Set<Action> withoutFencing = Set.copyOf(graph.executed(_ -> false));
        List<Action> executed = graph.executed(node -> !situation.stuck().contains(node)).stream().distinct()
                .sorted(Comparator.comparing(Action::task)).toList();
        List<String> migrated = executed.stream().filter(action -> action.task() == Task.MIGRATE).map(Action::resource).toList();
        for (Action action : executed) {
            boolean endsMigration = action.task() == Task.STOP && migrated.contains(action.resource());
            if (!endsMigration && !undoEarlier(action)) {
                ActionComparison.comparable(action, problem)
                        .ifPresent(each -> actions.putIfAbsent(each, Wait.of(followsFencing || !withoutFencing.contains(action))));
            }
        }
    }

    /// A prediction shows the net effect of all transitions, without a start or promotion that a later one reverses.
    private boolean undoEarlier(Action action) {
        return switch (action.task()) {
            case STOP -> actions.keySet().remove(action.as(Task.START));
            case DEMOTE -> actions.keySet().remove(action.as(Task.PROMOTE));
            case FENCE, MIGRATE, START, PROMOTE -> false;
        };
    }
}
