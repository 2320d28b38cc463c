package org.quorate.rules.resources;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.quorate.agents.AgentAction;
import org.quorate.agents.AgentCatalogue;
import org.quorate.agents.AgentMetadata;
import org.quorate.analysis.Facts;
import org.quorate.analysis.resources.Actions;
import org.quorate.analysis.values.Durations;
import org.quorate.model.AgentName;
import org.quorate.model.Operation;
import org.quorate.model.Primitive;

/// A monitor whose timeout is below the one that the agent's metadata recommend for its role. Times are in ms.
record ShortMonitor(Operation monitor, long given, long advised) {

    /// @param agent the agent whose metadata apply
    static List<ShortMonitor> of(Facts facts, Primitive primitive, AgentName agent) {
        List<AgentAction> actions = AgentCatalogue.bundled().find(agent).map(AgentMetadata::actions).orElse(List.of());
        List<ShortMonitor> found = new ArrayList<>();
        for (Operation monitor : Actions.monitors(primitive).toList()) {
            Optional<Long> given = facts.actions().timeout(primitive, monitor);
            Optional<Long> advised = advice(actions, Actions.isOfPromoted(monitor)).or(() -> advice(actions, false));
            if (given.isPresent() && advised.isPresent() && given.get() < advised.get()) {
                found.add(new ShortMonitor(monitor, given.get(), advised.get()));
            }
        }
        return found;
    }

    /// Of several monitors for a role, such as those of deeper checks, the shortest timeout counts.
    private static Optional<Long> advice(List<AgentAction> actions, boolean isPromoted) {
        return actions.stream()
                .filter(each -> each.name().equals("monitor") && each.role().filter(Actions::isPromoted).isPresent() == isPromoted)
                .flatMap(each -> each.timeout().flatMap(Durations::millis).stream()).min(Long::compare);
    }
}
