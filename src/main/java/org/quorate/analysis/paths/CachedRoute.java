package org.quorate.analysis.paths;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.quorate.analysis.Facts;
import org.quorate.analysis.nodes.Node;
import org.quorate.model.Primitive;

/// Keeps the route of a flow, and builds another for each placement of the resources at its ends.
public final class CachedRoute {

    private final Facts facts;
    private final Route unplaced;
    private final boolean moves;
    /// by the nodes that [#addNodes] lists
    private final Map<List<String>, Route> placed = new ConcurrentHashMap<>();

    public CachedRoute(Facts facts, Flow flow) {
        this.facts = facts;
        unplaced = Routes.of(facts).of(flow);
        moves = flow.movesWithResources();
    }

    /// @param placement the node of each running resource; empty: not known
    public Route get(Optional<Map<String, String>> placement) {
        if (!moves || placement.isEmpty()) {
            return unplaced;
        }
        Flow flow = unplaced.flow();
        List<String> nodes = new ArrayList<>();
        addNodes(flow.source(), placement.get(), nodes);
        for (Endpoint destination : flow.destinations()) {
            addNodes(destination, placement.get(), nodes);
        }
        Route known = placed.get(nodes);
        return known != null ? known : placed.computeIfAbsent(nodes, _ -> Routes.of(facts).of(flow, placement.get()));
    }

    /// Adds the node of an endpoint's resource, and the nodes on which that one runs. A stopped resource has an empty name.
    private void addNodes(Endpoint endpoint, Map<String, String> placement, List<String> nodes) {
        List<String> visited = new ArrayList<>();
        Optional<Primitive> resource = endpoint.resource();
        while (resource.isPresent() && !visited.contains(resource.get().name())) {
            visited.add(resource.get().name());
            Optional<Node> node = facts.nodes().find(placement.getOrDefault(resource.get().name(), ""));
            nodes.add(node.map(Node::name).orElse(""));
            resource = node.isPresent() ? Endpoints.of(facts).of(node.get()).resource() : Optional.empty();
        }
    }
}
