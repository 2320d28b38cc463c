package org.quorate.analysis;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/// Keeps the route of a flow, and builds another for each placement of the resources at its ends.
public final class CachedRoute {

    private record Location(List<Part> needs, boolean isStopped) {}

    private final Facts facts;
    private final Route unplaced;
    private final boolean moves;
    private final Map<List<Location>, Route> placed = new ConcurrentHashMap<>();

    public CachedRoute(Facts facts, Flow flow) {
        this.facts = facts;
        unplaced = facts.routes().of(flow);
        moves = flow.movesWithResources();
    }

    /// @param placement the node of each running resource; empty: not known
    public Route get(Optional<Map<String, String>> placement) {
        if (!moves || placement.isEmpty()) {
            return unplaced;
        }
        Flow flow = unplaced.flow();
        List<Location> locations = Stream.concat(Stream.of(flow.source()), flow.destinations().stream())
                .map(each -> facts.endpoints().placed(each, placement.get()))
                .map(each -> new Location(each.needs(), each.resource().isPresent())).toList();
        return placed.computeIfAbsent(locations, _ -> facts.routes().of(flow, placement.get()));
    }
}
