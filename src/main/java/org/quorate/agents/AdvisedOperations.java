package org.quorate.agents;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.model.AgentKind;
import org.quorate.model.AgentName;
import org.quorate.model.Operation;

/// The operations that a new resource has: what its agent is called for, with the times that the agent advises.
public final class AdvisedOperations {

    private static final List<String> ONCE = List.of("start", "stop");
    private static final List<String> MIGRATION = List.of("migrate_to", "migrate_from");
    private static final List<String> CHANGES = List.of("promote", "demote", "notify");
    private static final String PROMOTED = "Promoted";
    private static final Operation MONITOR = Operation.of("monitor", "60s", Map.of());

    /// What Pacemaker itself advises for services that have no metadata of their own.
    private static final Map<String, List<AgentAction>> OF_STANDARDS =
            Map.of("systemd", ofStandard("100s", "60s"), "lsb", ofStandard("15s", "15s"));

    private AdvisedOperations() {
    }

    /// Those of a resource that is neither promoted nor migrated.
    public static List<Operation> of(AgentName agent) {
        if (AgentKind.FENCE.includes(agent)) {
            return List.of(MONITOR);
        }
        return Stream.concat(once(agent, ONCE), Stream.of(monitor(agent))).toList();
    }

    /// What a resource that is migrated has besides.
    public static List<Operation> ofMigration(AgentName agent) {
        return once(agent, MIGRATION).toList();
    }

    private static Stream<Operation> once(AgentName agent, List<String> names) {
        List<AgentAction> actions = actions(agent);
        return names.stream()
                .flatMap(name -> actions.stream().filter(action -> action.name().equals(name)).limit(1))
                .filter(action -> action.timeout().isPresent())
                .map(action -> operation(action, "0s"));
    }

    /// As its metadata have them, or Pacemaker for its standard.
    public static List<AgentAction> actions(AgentName agent) {
        return AgentCatalogue.bundled().find(agent).map(AgentMetadata::actions)
                .orElseGet(() -> OF_STANDARDS.getOrDefault(agent.standard(), List.of()));
    }

    private static List<AgentAction> ofStandard(String timeout, String interval) {
        return List.of(action("start", Optional.empty(), timeout), action("stop", Optional.empty(), timeout),
                action("monitor", Optional.of(interval), timeout));
    }

    private static AgentAction action(String name, Optional<String> interval, String timeout) {
        return new AgentAction(name, interval, Optional.of(timeout), Optional.empty(), Optional.empty());
    }

    /// Those of the instances of a promotable clone: they change their role, and have a monitor for each.
    public static List<Operation> ofPromotable(AgentName agent) {
        return Stream.of(of(agent).stream().filter(operation -> !operation.name().equals("monitor")), once(agent, CHANGES),
                monitorsOfRoles(agent).stream()).flatMap(operations -> operations).toList();
    }

    /// One for promoted instances and one for the others, for which some agents advise the monitor without a role.
    public static List<Operation> monitorsOfRoles(AgentName agent) {
        List<Operation> monitors = new ArrayList<>(actions(agent).stream()
                .filter(action -> action.name().equals("monitor") && action.role().isPresent() && action.interval().isPresent())
                .map(AdvisedOperations::monitorOfRole)
                .toList());
        if (monitors.stream().allMatch(each -> PROMOTED.equals(each.options().get("role")))) {
            monitors.addFirst(monitor(agent));
        }
        if (monitors.stream().noneMatch(each -> PROMOTED.equals(each.options().get("role")))) {
            monitors.add(monitor(agent).withInterval("59s").withOption("role", PROMOTED));
        }
        return List.copyOf(monitors);
    }

    private static Operation monitorOfRole(AgentAction action) {
        Map<String, String> options = new LinkedHashMap<>(operation(action, MONITOR.interval()).options());
        options.put("role", Map.of("master", PROMOTED, "slave", "Unpromoted")
                .getOrDefault(action.role().orElse("").toLowerCase(Locale.ROOT), action.role().orElse("")));
        return Operation.of(action.name(), action.interval().orElse(MONITOR.interval()), options);
    }

    /// The monitor of a resource without roles; each agent has one.
    public static Operation monitor(AgentName agent) {
        return actions(agent).stream()
                .filter(action -> action.name().equals("monitor") && action.role().isEmpty())
                .findFirst()
                .map(action -> operation(action, MONITOR.interval()))
                .orElse(MONITOR);
    }

    private static Operation operation(AgentAction action, String interval) {
        Optional<Map<String, String>> times = action.timeout().map(timeout -> Map.of("timeout", timeout));
        return Operation.of(action.name(), action.interval().orElse(interval), times.orElse(Map.of()));
    }
}
