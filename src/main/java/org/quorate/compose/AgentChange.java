package org.quorate.compose;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.quorate.agents.AdvisedOperations;
import org.quorate.model.AgentName;
import org.quorate.model.Design;
import org.quorate.model.Operation;
import org.quorate.model.Operations;
import org.quorate.model.Primitive;
import org.quorate.model.edit.Assumed;
import org.quorate.text.Names;

/// Another agent for a resource. Operations that nobody has touched become those that the new agent asks for.
public final class AgentChange {

    private AgentChange() {
    }

    public static Primitive of(Primitive primitive, AgentName agent) {
        boolean untouched = primitive.operationSet().equals(Operations.of(AdvisedOperations.of(primitive.agent())));
        Primitive changed = primitive.withAgent(agent);
        return untouched ? changed.withOperationSet(Operations.of(AdvisedOperations.of(agent))) : changed;
    }

    /// The operations that have followed their agent in an edit.
    public static List<Assumed> assumed(Design before, Design after) {
        List<Primitive> followed = after.topology().all(Primitive.class).filter(now -> before.topology().find(now.id(), Primitive.class)
                .filter(old -> !old.agent().equals(now.agent()) && !old.operationSet().equals(now.operationSet())
                        && of(old, now.agent()).operationSet().equals(now.operationSet())).isPresent()).toList();
        return followed.stream().collect(Collectors.groupingBy(Primitive::agent, LinkedHashMap::new, Collectors.toList())).values().stream()
                .map(alike -> new Assumed("operations", "%s for %s, as recommended by %s".formatted(
                        Names.listed(alike.getFirst().operationSet().list().stream().map(AgentChange::words).toList()),
                        Names.listed(alike.stream().map(Primitive::name).toList(), 3), alike.getFirst().agent().type())))
                .toList();
    }

    private static String words(Operation operation) {
        return operation.name() + (operation.interval().equals("0s") ? "" : " every " + operation.interval())
                + Optional.ofNullable(operation.options().get("timeout")).map(timeout -> " with timeout " + timeout).orElse("");
    }
}
