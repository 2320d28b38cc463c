package org.quorate.lab.compare;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.quorate.lab.LabState;
import org.quorate.lab.Observation;
import org.quorate.simulate.whatif.placement.Fate;
import org.quorate.simulate.whatif.placement.Promotion;
import org.quorate.simulate.whatif.placement.Turn;
import org.quorate.simulate.whatif.playback.Snapshot;
import org.quorate.simulate.whatif.playback.Snapshot.Progress;

/// Describes the resource instances of a lab under the names by which the views know them.
///
/// @param stuck the nodes whose fencing has failed
record ObservedRuns(LabState state, Set<String> stuck) {

    /// @param earlier the instances before the events
    List<Snapshot.Run> after(List<Fate> earlier) {
        Map<String, List<Fate>> byResource =
                earlier.stream().collect(Collectors.groupingBy(Fate::resource, LinkedHashMap::new, Collectors.toList()));
        return byResource.entrySet().stream().flatMap(entry -> runs(entry.getKey(), entry.getValue()).stream()).toList();
    }

    /// An instance keeps its number while it stays on its node. A resource that runs more often than configured gets more numbers.
    private List<Snapshot.Run> runs(String resource, List<Fate> earlier) {
        Deque<String> nodes =
                state.instancesOf(resource).stream().map(LabState.Instance::node).collect(Collectors.toCollection(ArrayDeque::new));
        state.nodes().stream().filter(LabState.NodeState::isPowered).map(LabState.NodeState::name)
                .filter(node -> !nodes.contains(node) && isStarting(resource, node)).toList().forEach(nodes::add);
        List<Fate> staying = earlier.stream().filter(fate -> fate.to().filter(nodes::remove).isPresent()).toList();
        List<Snapshot.Run> runs = new ArrayList<>();
        earlier.forEach(fate -> runs.add(run(fate, staying.contains(fate) ? fate.to() : Optional.ofNullable(nodes.poll()))));
        nodes.forEach(node -> runs.add(run(fate(resource + ":" + runs.size(), Optional.empty(), Optional.empty(), Turn.IDLE,
                new Promotion(false, false)), Optional.of(node))));
        return runs;
    }

    private Snapshot.Run run(Fate before, Optional<String> node) {
        Optional<LabState.Instance> running =
                state.instancesOf(before.resource()).stream().filter(each -> node.equals(Optional.of(each.node()))).findFirst();
        Promotion role = new Promotion(before.role().after(), running.filter(LabState.Instance::promoted).isPresent());
        Turn turn = node.map(name -> turn(before, name, role)).orElseGet(() -> stopped(before));
        Progress progress;
        if (node.isPresent()) {
            progress = running.isEmpty() ? Progress.STARTING : turn == Turn.KEPT ? Progress.UNTOUCHED : Progress.SETTLED;
        } else {
            boolean hasFailed =
                    before.to().filter(from -> !history(before.resource(), from).contains(Observation.Kind.STOPPED)).isPresent();
            progress = hasFailed && !state.isStable() ? Progress.WAITING : Progress.SETTLED;
        }
        return new Snapshot.Run(fate(before.instance(), before.to(), node, turn, role), progress, running.map(LabState.Instance::node),
                List.of());
    }

    private Turn turn(Fate before, String node, Promotion role) {
        List<Observation.Kind> history = history(before.resource(), node);
        if (!before.to().equals(Optional.of(node))) {
            return before.to().isEmpty() ? Turn.STARTED : history.contains(Observation.Kind.MIGRATED) ? Turn.MIGRATED : Turn.MOVED;
        }
        if (history.contains(Observation.Kind.STARTING)) {
            return Turn.RESTARTED;
        }
        return role.before() == role.after() ? Turn.KEPT : role.after() ? Turn.PROMOTED : Turn.DEMOTED;
    }

    private Turn stopped(Fate before) {
        if (before.turn() == Turn.IDLE) {
            return Turn.IDLE;
        }
        if (before.to().filter(stuck::contains).isPresent()) {
            return Turn.BLOCKED;
        }
        boolean isNodeDown = state.nodes().stream().anyMatch(node -> !node.isPowered() && before.to().equals(Optional.of(node.name())));
        return isNodeDown && !state.instancesOf(before.resource()).isEmpty() ? Turn.ENDED : Turn.LOST;
    }

    private boolean isStarting(String resource, String node) {
        List<Observation.Kind> history = history(resource, node);
        return !state.isStable() && !history.isEmpty() && history.getLast() == Observation.Kind.STARTING;
    }

    private List<Observation.Kind> history(String resource, String node) {
        return state.observations().stream().filter(each -> each.subject().equals(resource) && each.node().equals(node))
                .map(Observation::kind).toList();
    }

    /// Returns the instances of a lab that has just started, as if they had always been where they are.
    ///
    /// @param configured supplies the names, and tells which instances are meant to run
    List<Snapshot.Run> atStart(List<Fate> configured) {
        return after(configured).stream().map(run -> new Snapshot.Run(fate(run.fate().instance(), run.place(), run.place(),
                run.place().isPresent() ? Turn.KEPT : run.fate().turn(), new Promotion(run.isPromoted(), run.isPromoted())),
                Progress.SETTLED, run.place(), List.of())).toList();
    }

    private static Fate fate(String instance, Optional<String> from, Optional<String> to, Turn turn, Promotion role) {
        return new Fate(instance, from, to, turn, Optional.empty(), role, Optional.empty());
    }
}
