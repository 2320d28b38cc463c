package org.quorate.simulate.whatif.event;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.quorate.analysis.Facts;
import org.quorate.analysis.hardware.Part;
import org.quorate.analysis.paths.Unreachable;
import org.quorate.analysis.replicas.ReplicaSet;
import org.quorate.model.Topology;

/// Something that happens to the cluster.
public sealed interface Event {

    /// It fails, and stays so until it returns.
    record Fail(Part part) implements Event {
    }

    /// A virtual machine or a resource dies and can be started again.
    ///
    /// @param at the node on which one instance of a clone does; empty: all that there is of it
    record Crash(Part part, Optional<String> at) implements Event {

        public Crash(Part part) {
            this(part, Optional.empty());
        }
    }

    /// It works again; a node also after it was shut down or fenced.
    record Return(Part part) implements Event {
    }

    /// A node is put into standby, or out of it.
    record Standby(String node, boolean on) implements Event {
    }

    /// A node is put into maintenance, or out of it.
    record Maintenance(String node, boolean on) implements Event {
    }

    /// A cluster node leaves in order: resources move first, and nobody fences it.
    record Shutdown(Part node) implements Event {
    }

    /// The administrator moves a resource, one instance of a clone or the promoted role to a node, and then clears the constraint.
    record Move(String resource, String node) implements Event {
    }

    /// A ticket is granted or revoked.
    record Ticket(String name, boolean granted) implements Event {
    }

    /// A resource cannot be started on a node.
    record StartFails(String resource, String node) implements Event {
    }

    /// A resource cannot be stopped where it runs.
    ///
    /// @param resource for a clone, either one instance, or a name that stands for its first
    record StopFails(String resource) implements Event {
    }

    /// The replication link of a resource on a node is cut or restored. Corosync is not affected.
    record Cut(String resource, String node, boolean on) implements Event {

        public boolean affects(Facts facts, ReplicaSet set) {
            return facts.resources().find(resource).stream().flatMap(facts.resources()::primitives).anyMatch(set.resource()::equals);
        }
    }

    /// A destination stops answering, or answers again.
    record Reachability(Unreachable destination, boolean isLost) implements Event {

        /// Updates the unreachable destinations. A return without a node applies to all nodes.
        public static void apply(Event event, Topology topology, Set<Unreachable> unreachable) {
            switch (event) {
                case Reachability(Unreachable lost, boolean isLost) when isLost -> unreachable.add(lost);
                case Reachability(Unreachable back, _) ->
                        unreachable.removeIf(each -> back.node().isEmpty() ? each.address().equals(back.address()) : each.equals(back));
                case Return(Part part) -> topology.find(part.element())
                        .ifPresent(back -> unreachable.removeIf(each -> each.address().equalsIgnoreCase(back.name())));
                default -> { }
            }
        }
    }

    /// The cluster network parts: nodes of different groups no longer hear each other. Those in no group stand alone together.
    record Split(List<Set<String>> groups) implements Event {

        public Split {
            groups = List.copyOf(groups);
        }
    }

    /// Everything loses power and starts again. Times count from the moment when the machines have booted.
    ///
    /// @param without the part that stays down
    record ColdStart(Optional<Part> without) implements Event {

        public static boolean isAmong(List<Event> events) {
            return events.stream().anyMatch(ColdStart.class::isInstance);
        }
    }

    /// The parted network is whole again.
    record Join() implements Event {
    }
}
