package org.quorate.simulate.agreement;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.quorate.simulate.schedule.Action;
import org.quorate.simulate.schedule.Action.Task;
import org.quorate.simulate.schedule.Assignment;
import org.quorate.simulate.schedule.ClusterState;
import org.quorate.simulate.schedule.CrmSimulate;
import org.quorate.simulate.schedule.SchedulingProblem;
import org.quorate.simulate.schedule.StatusWriting;
import org.quorate.simulate.schedule.TransitionGraph;
import org.quorate.simulate.whatif.Engine;
import org.quorate.simulate.whatif.Situation;

/// Collects the actions in crm_simulate's graphs while it plans the transitions of a recovery.
final class CrmActions implements Engine {

    private final CrmSimulate tool;
    /// Maps each action to whether it waits for fencing.
    private final Map<Action, Boolean> actions = new LinkedHashMap<>();
    private @Nullable Situation current;

    CrmActions(CrmSimulate tool) {
        this.tool = tool;
    }

    Set<Action> all() {
        return actions.keySet();
    }

    boolean waitsForFencing(Action action) {
        return actions.getOrDefault(action, false);
    }

    @Override
    public Assignment assign(ClusterState state, Situation situation) {
        if (!situation.equals(current)) {
            // A prediction begins again when it foresees a failed operation.
            actions.clear();
            current = situation;
        }
        try {
            CrmSimulate.Transition transition =
                    tool.transition(StatusWriting.banning(StatusWriting.withProbes(state), state.problem(), situation.banned()));
            dropAbortedStarts(state);
            add(transition.graph(), state.problem(), situation);
            return transition.assignment();
        } catch (CrmSimulate.Failure failure) {
            throw new UncheckedIOException(new IOException(failure.getMessage(), failure));
        }
    }

    private void dropAbortedStarts(ClusterState state) {
        all().removeIf(action -> action.task() == Task.START && !state.roles(action.resource()).containsKey(action.node()));
    }

    private void add(TransitionGraph graph, SchedulingProblem problem, Situation situation) {
        boolean followsFencing = all().stream().anyMatch(action -> action.task() == Task.FENCE);
        Set<Action> withoutFencing = Set.copyOf(graph.executed(_ -> false));
        Set<String> migrated = new HashSet<>();
        for (Action action : graph.executed(node -> !situation.stuck().contains(node))) {
            if (action.task() == Task.MIGRATE) {
                migrated.add(action.resource());
            }
            boolean endsMigration = action.task() == Task.STOP && migrated.contains(action.resource());
            if (!endsMigration && !undoEarlier(action)) {
                ActionComparison.comparable(action, problem)
                        .ifPresent(each -> actions.putIfAbsent(each, followsFencing || !withoutFencing.contains(action)));
            }
        }
    }

    /// A prediction shows the net effect of all transitions, without a start or promotion that a later one reverses.
    private boolean undoEarlier(Action action) {
        return switch (action.task()) {
            case STOP -> all().remove(action.as(Task.START));
            case DEMOTE -> all().remove(action.as(Task.PROMOTE));
            case FENCE, MIGRATE, START, PROMOTE -> false;
        };
    }
}
