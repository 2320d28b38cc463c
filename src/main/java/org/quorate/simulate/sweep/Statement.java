package org.quorate.simulate.sweep;

import java.util.List;
import org.quorate.simulate.schedule.Assignment;
import org.quorate.simulate.schedule.ClusterState;

/// One part of a cluster's configuration or state, with the names of nodes and resources taken out.
///
/// @param form  the text, with a placeholder for each name
/// @param names in the order of their placeholders
public record Statement(String form, List<String> names) {

    /// States that an instance runs on a node.
    public static Statement ofInstance(ClusterState state, String instance, String node) {
        boolean isPromoted = state.problem().isPromotable(instance) && state.isPromoted(instance, node);
        return new Statement(isPromoted ? "promoted" : "runs", List.of(Assignment.resource(instance), node));
    }
}
