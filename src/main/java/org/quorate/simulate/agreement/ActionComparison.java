package org.quorate.simulate.agreement;

import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.quorate.simulate.schedule.Action;
import org.quorate.simulate.schedule.Action.Task;
import org.quorate.simulate.schedule.Action.Wait;
import org.quorate.simulate.schedule.CrmSimulate;
import org.quorate.simulate.schedule.SchedulingProblem;
import org.quorate.simulate.whatif.Outcome;
import org.quorate.simulate.whatif.WhatIf;
import org.quorate.simulate.whatif.membership.PartitionOutcome;
import org.quorate.simulate.whatif.placement.Engine;
import org.quorate.simulate.whatif.state.ClusterCondition;

/// Compares the actions of a prediction with crm_simulate's transition graphs. crm_simulate receives the lost nodes, quorum and the
/// result of each fencing as its input.
///
/// @param actions the number of actions on either side
public record ActionComparison(int actions, List<Difference> differences) {

    public enum Kind {
        ONLY_PREDICTED, ONLY_SCHEDULED, WAIT_ONLY_PREDICTED, WAIT_ONLY_SCHEDULED
    }

    public record Difference(Action action, Kind kind) {

        public String text() {
            return action.text() + switch (kind) {
                case ONLY_PREDICTED -> ": only in Quorate";
                case ONLY_SCHEDULED -> ": only in crm_simulate";
                case WAIT_ONLY_PREDICTED -> ": waits for fencing only in Quorate";
                case WAIT_ONLY_SCHEDULED -> ": waits for fencing only in crm_simulate";
            };
        }
    }

    /// @param whatIf creates the prediction's simulator with another scheduler
    /// @param outcomes the predictions of all steps, of which the last is compared
    /// @throws java.io.UncheckedIOException if crm_simulate fails
    public static ActionComparison of(Function<Engine, WhatIf> whatIf, List<Outcome> outcomes, CrmSimulate tool) {
        Outcome prediction = outcomes.getLast();
        Map<Action, Wait> scheduled = scheduled(whatIf, outcomes, tool);
        Map<Action, Wait> predicted = new LinkedHashMap<>();
        prediction.actions().forEach((action, wait) -> comparable(action, prediction.decision().problem())
                .ifPresent(each -> predicted.put(each, wait)));
        Set<Action> all = new LinkedHashSet<>(predicted.keySet());
        all.addAll(scheduled.keySet());
        return new ActionComparison(all.size(), all.stream()
                .flatMap(action -> difference(predicted.get(action), scheduled.get(action)).map(kind -> new Difference(action, kind))
                        .stream())
                .toList());
    }

    private static Map<Action, Wait> scheduled(Function<Engine, WhatIf> whatIf, List<Outcome> outcomes, CrmSimulate tool) {
        CrmActions engine = new CrmActions(tool);
        WhatIf simulator = whatIf.apply(engine);
        ClusterCondition before = outcomes.size() > 1 ? outcomes.get(outcomes.size() - 2).after() : simulator.running();
        Outcome recovery = simulator.next(before, outcomes.getLast().events());
        for (PartitionOutcome partition : recovery.partitions()) {
            if (recovery.isQuorate() && !partition.acts()) {
                engine.addStopsWithoutQuorum(before.withoutQuorum(partition.nodes()), recovery);
            }
        }
        // After the loss of all cluster nodes, no DC executes the transition.
        return recovery.partitions().isEmpty() && !recovery.after().stuck().isEmpty() ? Map.of() : engine.actions();
    }

    private static Optional<Kind> difference(@Nullable Wait predicted, @Nullable Wait scheduled) {
        if (predicted == null || scheduled == null) {
            return Optional.of(predicted == null ? Kind.ONLY_SCHEDULED : Kind.ONLY_PREDICTED);
        }
        if (predicted == scheduled || predicted == Wait.UNSPECIFIED || scheduled == Wait.UNSPECIFIED) {
            return Optional.empty();
        }
        return Optional.of(predicted == Wait.FOR_FENCING ? Kind.WAIT_ONLY_PREDICTED : Kind.WAIT_ONLY_SCHEDULED);
    }

    /// A prediction shows only the node from which a remote node is connected, and represents a guest's connection by its VM.
    static Optional<Action> comparable(Action action, SchedulingProblem problem) {
        if (!problem.isConnection(action.resource())) {
            return Optional.of(action);
        }
        boolean isShown = action.task() != Task.STOP && !problem.isImplied(action.resource());
        return isShown ? Optional.of(action.as(Task.START)) : Optional.empty();
    }
}
