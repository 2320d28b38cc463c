package org.quorate.simulate.whatif.reach;

import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.nodes.Node;
import org.quorate.analysis.paths.CachedRoute;
import org.quorate.analysis.paths.Flows;
import org.quorate.analysis.paths.NetworkPath;
import org.quorate.analysis.paths.Outage;
import org.quorate.analysis.paths.Route;
import org.quorate.model.Primitive;
import org.quorate.simulate.whatif.state.ReplicaState;
import org.quorate.simulate.whatif.state.Replication;
import org.quorate.simulate.whatif.state.Replication.Link;

/// Finds the replicas that have no path to their peers. They are treated as after the event `cut:`.
record ReplicationLinks(Facts facts, Outage outage, Map<String, String> placement) {

    /// @param earlier the links that had no path before. Such a link stays cut while it has no peer to test.
    Set<Link> cut(Replication replication, Predicate<Node> isUp, Set<Link> earlier) {
        Set<Link> cut = new HashSet<>();
        for (ReplicaState state : replication.states()) {
            List<Node> replicas = state.members().stream().sorted()
                    .sorted(Comparator.comparing((String name) -> earlier.contains(new Link(state.resource(), name, true)))
                            .thenComparing(name -> !state.primary().equals(Optional.of(name))))
                    .flatMap(name -> facts.nodes().find(name).stream()).filter(isUp).toList();
            List<Node> linked = largestGroup(state.set().resource(), replicas);
            for (Node replica : replicas) {
                Link link = new Link(state.resource(), replica.name(), true);
                boolean hasNoPath = replicas.size() == 1 ? earlier.contains(link) : !linked.contains(replica);
                if (hasNoPath && !state.cut().contains(replica.name())) {
                    cut.add(link);
                }
            }
        }
        return cut;
    }

    /// Of groups with the same size, the one with the first replica wins.
    private List<Node> largestGroup(Primitive resource, List<Node> replicas) {
        List<Node> largest = List.of();
        for (int i = 0; i < replicas.size() && largest.size() * 2 <= replicas.size(); i++) {
            Node centre = replicas.get(i);
            List<Node> group = replicas.stream()
                    .filter(peer -> peer.equals(centre) || (reaches(resource, centre, peer) && reaches(resource, peer, centre))).toList();
            largest = group.size() > largest.size() ? group : largest;
        }
        return largest;
    }

    /// A guest node whose host is down restarts elsewhere, which cuts no link.
    private boolean reaches(Primitive resource, Node from, Node to) {
        return Flows.of(facts).replication(resource, from, to).map(flow -> {
            CachedRoute route = facts.keep(CachedRoute.class, flow, () -> new CachedRoute(facts, flow));
            Route placed = route.get(Optional.of(placement));
            NetworkPath path = placed.paths().getFirst();
            boolean endsRun = Stream.of(path.from().endpoint(), path.to().endpoint())
                    .allMatch(end -> end.resource().isEmpty() && end.needs().stream().allMatch(outage::works));
            return (endsRun ? placed : route.get(Optional.empty())).isOpen(outage);
        }).orElse(true);
    }
}
