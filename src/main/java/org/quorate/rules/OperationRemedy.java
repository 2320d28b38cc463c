package org.quorate.rules;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.quorate.agents.AdvisedOperations;
import org.quorate.agents.AgentAction;
import org.quorate.agents.AgentCatalogue;
import org.quorate.analysis.Facts;
import org.quorate.analysis.values.Durations;
import org.quorate.model.AgentName;
import org.quorate.model.NvSet;
import org.quorate.model.Operation;
import org.quorate.model.Primitive;
import org.quorate.model.Resolution;
import org.quorate.model.edit.Edit;

/// The fixes that change the operations of a primitive.
public final class OperationRemedy {

    private OperationRemedy() {
    }

    /// Gives actions that do not recur more time.
    ///
    /// @param timeouts by the name of the action
    public static Edit allow(Primitive primitive, Map<String, String> timeouts) {
        return change("Set the timeouts of " + primitive.name(), primitive, operations -> {
            List<Operation> changed = new ArrayList<>(operations);
            timeouts.forEach((action, timeout) -> {
                int place = changed.stream().map(Operation::name).toList().indexOf(action);
                setTimeout(changed, place, Operation.of(action, "0s", Map.of()), timeout);
            });
            return changed;
        });
    }

    /// Adds to an edit that lets some actions run the timeouts that the agent recommends for them, where the present ones are shorter.
    public static Edit withAdvisedTimeouts(Edit edit, Facts facts, Primitive primitive, String... actions) {
        Map<String, String> timeouts = new LinkedHashMap<>();
        AgentName agent = AgentCatalogue.bundled().original(primitive.agent()).orElse(primitive.agent());
        for (AgentAction action : AdvisedOperations.actions(agent)) {
            long advised = action.timeout().flatMap(Durations::millis).orElse(0L);
            if (List.of(actions).contains(action.name())
                    && facts.actions().timeout(primitive, action.name()).filter(given -> given < advised).isPresent()) {
                timeouts.putIfAbsent(action.name(), Durations.seconds(advised));
            }
        }
        return timeouts.isEmpty() ? edit : edit.then(allow(primitive, timeouts));
    }

    /// Gives one of several operations with the same name more time.
    public static Edit allow(Primitive primitive, Operation meant, String timeout) {
        return change("Set the timeouts of " + primitive.name(), primitive, operations -> {
            List<Operation> changed = new ArrayList<>(operations);
            setTimeout(changed, changed.stream().map(OperationRemedy::key).toList().indexOf(key(meant)), meant, timeout);
            return changed;
        });
    }

    /// @param place negative if the operation is missing, and so is added
    private static void setTimeout(List<Operation> operations, int place, Operation missing, String timeout) {
        if (place < 0) {
            operations.add(Resolution.withoutIds(missing).withOption("timeout", timeout));
        } else {
            operations.set(place, operations.get(place).withOption("timeout", timeout));
        }
    }

    private static List<String> key(Operation operation) {
        return List.of(operation.name(), operation.interval(), operation.options().getOrDefault("role", ""));
    }

    public static Edit add(Primitive primitive, Operation operation) {
        return change("Add an operation to " + primitive.name(), primitive, operations -> {
            List<Operation> longer = new ArrayList<>(operations);
            longer.add(operation);
            return longer;
        });
    }

    /// Takes an option away from operations.
    public static Edit without(String option, Primitive primitive, List<Operation> meant) {
        List<List<String>> keys = meant.stream().map(OperationRemedy::key).toList();
        return change("Remove %s from %s".formatted(option, primitive.name()), primitive,
                operations -> operations.stream().map(each -> keys.contains(key(each)) ? without(option, each) : each).toList());
    }

    private static Operation without(String option, Operation operation) {
        Map<String, String> options = new LinkedHashMap<>(operation.options());
        options.remove(option);
        return new Operation(operation.name(), operation.interval(), options, operation.attributes(),
                NvSet.with(operation.meta(), option, Optional.empty()), operation.id(), operation.foreign());
    }

    private static Edit change(String label, Primitive primitive, UnaryOperator<List<Operation>> change) {
        return Remedy.change(label, primitive.id(), Primitive.class,
                each -> each.withOperationSet(each.operationSet().withList(change.apply(each.operations()))));
    }
}
