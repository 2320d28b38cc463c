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
import org.quorate.model.Operations;
import org.quorate.model.Primitive;
import org.quorate.model.edit.Edit;

/// The fixes that change the operations of a primitive.
public final class OperationRemedy {

    private OperationRemedy() {
    }

    /// Gives actions that do not recur more time.
    ///
    /// @param primitive as it is in the end: what a template says of an action is kept beside the new time
    /// @param timeouts  by the name of the action
    public static Edit allow(Primitive primitive, Map<String, String> timeouts) {
        return change("Set the timeouts of " + primitive.name(), primitive, operations -> {
            List<Operation> changed = new ArrayList<>(operations);
            timeouts.forEach((action, timeout) -> {
                Operation operation = changed.stream().filter(each -> each.name().equals(action)).findFirst()
                        .orElseGet(() -> inherited(primitive, action));
                Map<String, String> options = new LinkedHashMap<>(operation.options());
                options.put("timeout", timeout);
                Operation timed = new Operation(action, operation.interval(), options, operation.attributes(), operation.meta(),
                        operation.id(), operation.foreign());
                int place = changed.indexOf(operation);
                changed.add(place < 0 ? changed.size() : place, timed);
                changed.remove(operation);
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

    /// Gives one of several operations with the same name more time. One of a template is added with the new time.
    public static Edit allow(Primitive primitive, Operation meant, String timeout) {
        return change("Set the timeouts of " + primitive.name(), primitive, operations -> {
            List<Operation> changed = new ArrayList<>(operations);
            int place = changed.stream().map(OperationRemedy::key).toList().indexOf(key(meant));
            if (place < 0) {
                changed.add(Operation.of(meant.name(), meant.interval(), meant.options()).withOption("timeout", timeout));
            } else {
                changed.set(place, changed.get(place).withOption("timeout", timeout));
            }
            return changed;
        });
    }

    private static List<String> key(Operation operation) {
        return List.of(operation.name(), operation.interval(), operation.options().getOrDefault("role", ""));
    }

    private static Operation inherited(Primitive primitive, String action) {
        return primitive.operations().stream().filter(each -> each.name().equals(action)).findFirst()
                .map(each -> Operation.of(action, each.interval(), each.options())).orElseGet(() -> Operation.of(action, "0s", Map.of()));
    }

    public static Edit add(Primitive primitive, Operation operation) {
        return change("Add an operation to " + primitive.name(), primitive, operations -> {
            List<Operation> longer = new ArrayList<>(operations);
            longer.add(operation);
            return longer;
        });
    }

    /// Takes an option away from operations. One of a template is said anew without it.
    ///
    /// @param primitive as it is in the end
    public static Edit without(String option, Primitive primitive, List<Operation> meant) {
        return change("Remove %s from %s".formatted(option, primitive.name()), primitive, operations -> {
            List<Operation> changed = new ArrayList<>(operations);
            for (Operation operation : meant) {
                int place = changed.stream().map(each -> List.of(each.name(), each.interval())).toList()
                        .indexOf(List.of(operation.name(), operation.interval()));
                if (place < 0) {
                    changed.add(without(option, operation).withId(Optional.empty()));
                } else {
                    changed.set(place, without(option, changed.get(place)));
                }
            }
            return changed;
        });
    }

    private static Operation without(String option, Operation operation) {
        Map<String, String> options = new LinkedHashMap<>(operation.options());
        options.remove(option);
        return new Operation(operation.name(), operation.interval(), options, operation.attributes(),
                NvSet.with(operation.meta(), option, Optional.empty()), operation.id(), operation.foreign());
    }

    private static Edit change(String label, Primitive primitive, UnaryOperator<List<Operation>> change) {
        return Remedy.change(label, primitive.id(), Primitive.class, each -> {
            // operations that stand elsewhere are copied, since others use them too
            Operations own = each.operationSet().reference().isEmpty() ? each.operationSet()
                    : Operations.of(primitive.operations().stream().map(operation -> operation.withId(Optional.empty())).toList());
            return each.withOperationSet(own.withList(change.apply(own.list())));
        });
    }
}
