package org.quorate.simulate.safety;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import org.quorate.analysis.Facts;
import org.quorate.analysis.hardware.Part;
import org.quorate.analysis.nodes.Node;
import org.quorate.analysis.work.Lazy;
import org.quorate.simulate.schedule.ClusterState;
import org.quorate.simulate.schedule.FreshStart;
import org.quorate.simulate.schedule.Startup;
import org.quorate.simulate.sweep.SingleFailures;
import org.quorate.simulate.whatif.event.Event;
import org.quorate.simulate.whatif.fencing.FencingPlan;

/// Keeps what runs in a newly started cluster after the loss or standby of each node. Safe for several threads.
///
/// It asks only the scheduler, so that a lack of quorum or fencing does not hide what the constraints allow.
final class NodeOutages {

    enum Kind {
        /// The node does not return. The VM of a guest node cannot run.
        LOSS, STANDBY
    }

    private record Key(Node node, Kind kind) {
    }

    private final Facts facts;
    private final Map<Key, Lazy<RunningResources>> results = new ConcurrentHashMap<>();
    private final Lazy<Map<Event, Integer>> lossClasses = new Lazy<>(this::classifyLosses);

    private NodeOutages(Facts facts) {
        this.facts = facts;
    }

    static NodeOutages of(Facts facts) {
        return facts.keep(NodeOutages.class, () -> new NodeOutages(facts));
    }

    RunningResources withAllNodes() {
        return RunningResources.of(facts, FreshStart.unblocked(facts).startup());
    }

    RunningResources after(Node node, Kind kind) {
        return results.computeIfAbsent(new Key(node, kind), _ -> new Lazy<>(() -> simulate(node, kind))).get();
    }

    private RunningResources simulate(Node node, Kind kind) {
        ClusterState started = FreshStart.unblocked(facts).startup().state();
        ClusterState changed;
        if (kind == Kind.STANDBY) {
            changed = started.with(Map.of(node.name(), state -> state.resting(true, state.maintenance())));
        } else if (node.isClusterNode()) {
            changed = started.without(List.of(node.name()));
        } else {
            changed = started.banning(List.of(started.problem().container(node.name()).orElse(node.name())));
        }
        return RunningResources.of(facts, Startup.from(changed));
    }

    /// Returns the membership and the fencing after the loss of a node.
    FencingPlan plan(Node node) {
        return SingleFailures.of(facts).plan(List.of(loss(node)));
    }

    /// Returns a number that is equal for interchangeable nodes.
    int classOf(Node node) {
        return Objects.requireNonNull(lossClasses.get().get(loss(node)));
    }

    private Map<Event, Integer> classifyLosses() {
        List<List<Event>> classes = SingleFailures.of(facts).equivalents().classes(facts.nodes().all().stream().map(this::loss).toList());
        Map<Event, Integer> numbers = new HashMap<>();
        for (int number = 0; number < classes.size(); number++) {
            for (Event loss : classes.get(number)) {
                numbers.put(loss, number);
            }
        }
        return numbers;
    }

    private Event loss(Node node) {
        return new Event.Fail(Part.of(node.element()));
    }
}
