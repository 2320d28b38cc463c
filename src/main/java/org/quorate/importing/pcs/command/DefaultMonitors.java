package org.quorate.importing.pcs.command;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import org.quorate.agents.AdvisedOperations;
import org.quorate.agents.AgentAction;
import org.quorate.agents.AgentCatalogue;
import org.quorate.agents.AgentMetadata;
import org.quorate.model.AgentName;
import org.quorate.model.CibBoolean;
import org.quorate.model.Operation;

/// Adds the monitor that pcs gives each resource that is created without one, so that an export keeps the resource monitored.
///
/// The interval depends on the agent's release. The monitors are therefore added last, where they cannot conflict with a later command.
final class DefaultMonitors {

    private static final Operation WITHOUT_AGENT_DEFAULTS = Operation.of("monitor", "60s", Map.of());

    private final Map<Element, Operation> expected = new HashMap<>();

    void expect(Element primitive, AgentName agent, boolean ignoresAgent) {
        expected.put(primitive, ignoresAgent ? WITHOUT_AGENT_DEFAULTS : AdvisedOperations.monitor(agent));
    }

    /// Whether pcs has certainly given a primitive a monitor without a role.
    boolean hasPlainMonitor(Element primitive) {
        List<AgentAction> actions = AgentCatalogue.bundled().find(agent(primitive)).map(AgentMetadata::actions).orElse(List.of());
        return expected.containsKey(primitive) && actions.stream().anyMatch(each -> each.name().equals("monitor") && each.role().isEmpty());
    }

    private static AgentName agent(Element primitive) {
        Optional<String> provider = Optional.of(primitive.get("provider")).filter(name -> !name.isEmpty());
        return new AgentName(primitive.get("class"), provider, primitive.get("type"));
    }

    /// Records that a command removed the monitor of these primitives.
    void cancel(Predicate<Element> primitives) {
        expected.keySet().removeIf(primitives);
    }

    void add(ClusterState state) {
        for (Element primitive : state.cib().section("resources").descendants("primitive")) {
            if (state.cib().isLoaded() && state.hasAgentOperations(primitive)) {
                addAdvised(state, primitive);
            }
            Operation monitor = expected.get(primitive);
            if (monitor != null && Operations.named(primitive, "monitor").isEmpty()) {
                append(state, primitive, monitor);
            }
        }
    }

    /// An import leaves the agent's other operations unknown. A resource that is added to a design gets those of the bundled agent.
    private void addAdvised(ClusterState state, Element primitive) {
        AgentName agent = agent(primitive);
        boolean isPromotable = primitive.parent("group").orElse(primitive).parent("clone")
                .filter(clone -> CibBoolean.isTrue(clone.value("meta_attributes", "promotable"))).isPresent();
        List<Operation> advised = isPromotable ? AdvisedOperations.ofPromotable(agent) : AdvisedOperations.of(agent);
        List<Operation> missing = advised.stream().filter(each -> Operations.named(primitive, each.name()).isEmpty())
                .filter(each -> !each.name().equals("monitor") || expected.containsKey(primitive)).toList();
        missing.forEach(operation -> append(state, primitive, operation));
    }

    private static void append(ClusterState state, Element primitive, Operation operation) {
        Map<String, String> options = new LinkedHashMap<>(operation.options());
        options.put("name", operation.name());
        options.put("interval", operation.interval());
        Operations.append(state, primitive, options);
    }
}
