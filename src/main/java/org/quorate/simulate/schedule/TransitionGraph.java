package org.quorate.simulate.schedule;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.cib.XmlElement;
import org.quorate.simulate.schedule.Action.Task;

/// Reads the graph that `crm_simulate --save-graph` writes.
public final class TransitionGraph {

    private static final Map<String, Task> TASKS =
            Map.of("demote", Task.DEMOTE, "stop", Task.STOP, "migrate_from", Task.MIGRATE, "start", Task.START, "promote", Task.PROMOTE);

    private final List<Synapse> synapses;

    /// @param action empty for pseudo-actions, monitors, notifications and unfencing
    private record Synapse(String id, Optional<Action> action, List<String> inputs) {
    }

    TransitionGraph(XmlElement graph) {
        synapses = CibTree.children(graph, "synapse").map(TransitionGraph::synapse).toList();
    }

    private static Synapse synapse(XmlElement synapse) {
        XmlElement event = CibTree.children(synapse, "action_set").findFirst().orElseThrow().children().getFirst();
        List<String> inputs =
                CibTree.children(synapse, "inputs").flatMap(XmlElement::all).flatMap(input -> input.attribute("id").stream()).toList();
        return new Synapse(event.attribute("id").orElseThrow(), action(event), inputs);
    }

    private static Optional<Action> action(XmlElement event) {
        String node = event.attribute("on_node").orElse("");
        if (event.name().equals("crm_event")) {
            return attribute(event, "attributes", "CRM_meta_stonith_action").filter(kind -> !kind.equals("on"))
                    .map(_ -> Action.fence(node));
        }
        return attribute(event, "primitive", "id").map(Assignment::resource)
                .flatMap(resource -> event.attribute("operation").map(TASKS::get).map(task -> new Action(task, resource, node)));
    }

    private static Optional<String> attribute(XmlElement event, String child, String name) {
        return CibTree.children(event, child).findFirst().flatMap(element -> element.attribute(name));
    }

    /// Returns the actions that the DC can complete, in a possible order. Actions in an ordering loop never begin.
    ///
    /// @param isFenceable whether the fencing of a node succeeds
    public List<Action> executed(Predicate<String> isFenceable) {
        List<Synapse> pending = new ArrayList<>(synapses);
        pending.removeIf(each -> each.action().filter(action -> action.task() == Task.FENCE && !isFenceable.test(action.node())).isPresent());
        Set<String> done = new HashSet<>();
        List<Action> actions = new ArrayList<>();
        do {
            for (Synapse synapse : pending) {
                if (done.containsAll(synapse.inputs())) {
                    done.add(synapse.id());
                    synapse.action().ifPresent(actions::add);
                }
            }
        } while (pending.removeIf(synapse -> done.contains(synapse.id())));
        return actions;
    }

    /// Reduces the transition summary to what the graph achieves. The summary includes actions in a loop, and a promotion after
    /// a restart that only the next transition executes.
    public Assignment achieved(Assignment summary) {
        Set<Action> done = Set.copyOf(executed(_ -> true));
        Set<Action> planned = synapses.stream().flatMap(synapse -> synapse.action().stream()).collect(Collectors.toSet());
        Map<String, Placed> places = new LinkedHashMap<>(summary.places());
        places.replaceAll((instance, placed) -> {
            Action start = new Action(Task.START, Assignment.resource(instance), placed.node().orElse(""));
            if (Stream.of(start, start.as(Task.MIGRATE)).anyMatch(action -> planned.contains(action) && !done.contains(action))) {
                return placed.before().stream().filter(node -> !done.contains(new Action(Task.STOP, start.resource(), node))).findFirst()
                        .map(placed::unpromotedOn).orElseGet(placed::undone);
            }
            boolean lacksPromotion = placed.role() == Role.PROMOTED && !done.contains(start.as(Task.PROMOTE))
                    && (placed.starts() || planned.contains(start.as(Task.PROMOTE)));
            return lacksPromotion ? placed.unpromotedOn(start.node()) : placed;
        });
        return new Assignment(summary.engine(), places, summary.fenced());
    }
}
