package org.quorate.simulate.invariants;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.quorate.RealTool;
import org.quorate.cib.XmlElement;
import org.quorate.cib.XmlText;
import org.quorate.finding.UnusableFileException;
import org.quorate.simulate.schedule.Action;
import org.quorate.simulate.schedule.Action.Task;

/// The order of actions in the graph that crm_simulate writes after it has injected a failure itself.
final class CrmGraph {

    static final CrmGraph EMPTY = new CrmGraph(List.of());

    private static final Map<String, Task> TASKS = Map.of("demote", Task.DEMOTE, "stop", Task.STOP, "start", Task.START,
            "promote", Task.PROMOTE, "migrate_to", Task.MIGRATE, "migrate_from", Task.MIGRATE);

    private final Map<String, Action> actions = new LinkedHashMap<>();
    private final Map<String, List<String>> inputs = new HashMap<>();
    private final Set<String> fencedGuests = new HashSet<>();

    private CrmGraph(List<XmlElement> synapses) {
        for (XmlElement synapse : synapses) {
            XmlElement event = synapse.children().getFirst().children().getFirst();
            String id = event.attribute("id").orElseThrow();
            action(event).ifPresent(action -> actions.put(id, action));
            if (event.name().equals("pseudo_event") && event.attribute("operation").orElse("").startsWith("stonith")) {
                event.children().forEach(child -> child.attribute("CRM_meta_on_node").ifPresent(fencedGuests::add));
            }
            inputs.put(id, synapse.children().getLast().all().flatMap(input -> input.attribute("id").stream()).toList());
        }
    }

    /// @return empty if crm_simulate refuses the CIB, or hangs
    static Optional<CrmGraph> of(XmlElement cib, List<String> injection, Path folder) throws IOException, UnusableFileException {
        // crm_simulate would fence a lost DC last, although a real cluster has elected another by then.
        Map<String, String> attributes = new LinkedHashMap<>(cib.attributes());
        attributes.remove("dc-uuid");
        Files.writeString(folder.resolve("cib.xml"), XmlText.of(new XmlElement("cib", attributes, cib.children())));
        Path graph = folder.resolve("graph.xml");
        List<String> arguments = new ArrayList<>(
                List.of("20", RealTool.require("crm_simulate").program().toString(), "-x", "cib.xml", "-RQ", "--save-graph=" + graph));
        arguments.addAll(injection);
        return RealTool.require("timeout").run(folder, arguments).exit() != 0 ? Optional.empty()
                : Optional.of(new CrmGraph(XmlText.parseWithStatus("graph", Files.readString(graph)).children()));
    }

    private static Optional<Action> action(XmlElement event) {
        Map<String, String> values = new HashMap<>();
        event.children().forEach(child -> values.putAll(child.attributes()));
        String operation = event.attribute("operation").orElse("");
        String node = values.getOrDefault("CRM_meta_on_node", "");
        if (event.name().equals("crm_event") && operation.equals("stonith") && !"on".equals(values.get("CRM_meta_stonith_action"))) {
            return Optional.of(Action.fence(node));
        }
        Task task = TASKS.get(operation);
        if (!event.name().equals("rsc_op") || task == null) {
            return Optional.empty();
        }
        String resource = values.get("id").replaceFirst(":\\d+$", "");
        return Optional.of(new Action(task, resource, task == Task.MIGRATE ? values.get("CRM_meta_migrate_target") : node));
    }

    Set<String> fencedGuests() {
        return fencedGuests;
    }

    boolean fences(String node) {
        return actions.containsValue(Action.fence(node));
    }

    /// Returns each action with those that it waits for, directly or not.
    Map<Action, Set<Action>> waits() {
        Map<Action, Set<Action>> waits = new LinkedHashMap<>();
        actions.forEach((id, action) -> waits.putIfAbsent(action, before(id)));
        return waits;
    }

    private Set<Action> before(String id) {
        Set<Action> before = new LinkedHashSet<>();
        Set<String> seen = new HashSet<>();
        Deque<String> open = new ArrayDeque<>(inputs.get(id));
        while (!open.isEmpty()) {
            String input = open.pop();
            if (seen.add(input)) {
                open.addAll(inputs.getOrDefault(input, List.of()));
                Optional.ofNullable(actions.get(input)).ifPresent(before::add);
            }
        }
        before.remove(actions.get(id));
        return before;
    }
}
