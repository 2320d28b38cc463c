package org.quorate.simulate.schedule;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.quorate.cib.XmlElement;
import org.quorate.simulate.schedule.Action.Task;

/// Reads the graph that `crm_simulate --save-graph` writes.
public final class TransitionGraph {

    private static final Map<String, Task> TASKS =
            Map.of("demote", Task.DEMOTE, "stop", Task.STOP, "migrate_from", Task.MIGRATE, "start", Task.START, "promote", Task.PROMOTE);

    private final List<Synapse> synapses;

    /// @param action empty for pseudo-actions, monitors, notifications and unfencing
    private record Synapse(String id, boolean isFencing, Optional<Action> action, List<String> inputs) {
    }

    TransitionGraph(XmlElement graph) {
        synapses = CibTree.children(graph, "synapse").map(TransitionGraph::synapse).toList();
    }

    private static Synapse synapse(XmlElement synapse) {
        XmlElement event = CibTree.children(synapse, "action_set").findFirst().orElseThrow().children().getFirst();
        List<String> inputs =
                CibTree.children(synapse, "inputs").flatMap(XmlElement::all).flatMap(input -> input.attribute("id").stream()).toList();
        return new Synapse(event.attribute("id").orElseThrow(), isFencing(event), action(event), inputs);
    }

    private static Optional<Action> action(XmlElement event) {
        String node = event.attribute("on_node").orElse("");
        if (event.name().equals("crm_event")) {
            return isFencing(event) ? Optional.of(Action.fence(node)) : Optional.empty();
        }
        return attribute(event, "primitive", "id").map(Assignment::resource)
                .flatMap(resource -> event.attribute("operation").map(TASKS::get).map(task -> new Action(task, resource, node)));
    }

    /// Includes the pseudo-action that fences a guest node.
    private static boolean isFencing(XmlElement event) {
        return attribute(event, "attributes", "CRM_meta_stonith_action").filter(kind -> !kind.equals("on")).isPresent();
    }

    private static Optional<String> attribute(XmlElement event, String child, String name) {
        return CibTree.children(event, child).findFirst().flatMap(element -> element.attribute(name));
    }

    /// Returns the actions that the DC can complete. Actions in an ordering loop never begin.
    ///
    /// @param isFenceable whether the fencing of a node succeeds
    public List<Action> executed(Predicate<String> isFenceable) {
        Set<String> done = completed(isFenceable);
        return synapses.stream().filter(synapse -> done.contains(synapse.id())).flatMap(synapse -> synapse.action().stream()).toList();
    }

    private Set<String> completed(Predicate<String> isFenceable) {
        List<Synapse> pending = new ArrayList<>(synapses);
        pending.removeIf(each -> each.isFencing() && each.action().filter(action -> !isFenceable.test(action.node())).isPresent());
        Set<String> done = new HashSet<>();
        do {
            pending.stream().filter(synapse -> done.containsAll(synapse.inputs())).map(Synapse::id).toList().forEach(done::add);
        } while (pending.removeIf(synapse -> done.contains(synapse.id())));
        return done;
    }

    /// Reduces the transition summary to what the graph achieves. The summary includes actions in a loop, and a promotion after
    /// a restart that only the next transition executes.
    public Assignment achieved(Assignment summary) {
        Set<String> completed = completed(_ -> true);
        List<Synapse> pending = synapses.stream().filter(synapse -> !completed.contains(synapse.id())).toList();
        Progress progress = new Progress(Set.copyOf(executed(_ -> true)),
                pending.stream().flatMap(synapse -> synapse.action().stream()).toList(), pending.stream().anyMatch(Synapse::isFencing));
        Map<String, Placed> places = new LinkedHashMap<>(summary.places());
        places.replaceAll((instance, placed) -> progress.applyTo(Assignment.resource(instance), placed));
        return new Assignment(summary.engine(), places, summary.fenced());
    }

    /// @param isTemporary whether the loop contains the fencing of a guest node, which the next transition does not need
    private record Progress(Set<Action> done, List<Action> stalled, boolean isTemporary) {

        Placed applyTo(String resource, Placed placed) {
            Optional<String> kept =
                    placed.before().stream().filter(node -> stalled.contains(new Action(Task.STOP, resource, node))).findFirst();
            if (kept.isPresent()) {
                return isTemporary ? placed.unpromotedOn(kept.get()) : placed.blocked(Reason.DEADLOCK);
            }
            Action start = new Action(Task.START, resource, placed.node().orElse(""));
            if (stalled.contains(start)) {
                return isTemporary ? placed.undone() : placed.blocked(Reason.CIRCLE);
            }
            Action promote = start.as(Task.PROMOTE);
            boolean lacksPromotion = stalled.contains(promote) || (placed.starts() && !done.contains(promote));
            return placed.role() == Role.PROMOTED && lacksPromotion ? placed.unpromotedOn(start.node()) : placed;
        }
    }
}
