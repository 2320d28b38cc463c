package org.quorate.simulate.goal;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.quorate.analysis.Lazy;
import org.quorate.simulate.sweep.ConfigurationShapes;
import org.quorate.simulate.whatif.WhatIf;

/// The parts of a search that all kinds of failure share.
///
/// @param allPlaces    by service
/// @param isExhaustive whether there are so few resting places that each one is simulated with each failure
/// @param isLarge      whether there are so many nodes that [LocalFailures] share simulations
record SearchContext(WhatIf whatIf, Lazy<ConfigurationShapes> shapes, GoalFailures failures, RestingPlaces places, TrialRunner runner,
        Map<String, List<RestingPlaces.Place>> allPlaces, boolean isExhaustive, boolean isLarge) {

    /// @param mostMoves the limit for an exhaustive search
    static SearchContext of(WhatIf whatIf, ServiceEffects effects, int mostMoves) {
        Lazy<ConfigurationShapes> shapes = new Lazy<>(() -> new ConfigurationShapes(whatIf));
        RestingPlaces places = new RestingPlaces(whatIf);
        Map<String, List<RestingPlaces.Place>> all = new LinkedHashMap<>();
        effects.services().forEach(service -> all.put(service.name(), places.of(service)));
        long moves = all.values().stream().flatMap(List::stream).flatMap(place -> place.move().stream()).distinct().count();
        int nodes = whatIf.facts().nodes().all().size();
        return new SearchContext(whatIf, shapes, new GoalFailures(whatIf, shapes), places, new TrialRunner(whatIf, effects), all,
                moves <= mostMoves && nodes <= mostMoves, nodes > 4 * mostMoves);
    }
}
