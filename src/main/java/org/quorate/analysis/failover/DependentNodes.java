package org.quorate.analysis.failover;

import java.util.List;
import org.quorate.analysis.Facts;
import org.quorate.analysis.nodes.Node;
import org.quorate.model.Bundle;
import org.quorate.model.Clone;
import org.quorate.model.Resource;

/// Compares the allowed nodes of a colocated resource with those of its primary.
///
/// Source: Pacemaker Explained, "Placing Resources Relative to other Resources"
public final class DependentNodes {

    private DependentNodes() {
    }

    /// Returns the nodes where the primary can run but the dependent cannot. A mandatory colocation stops the dependent while the primary
    /// is on one of them. The colocation need not exist yet.
    ///
    /// @param promoted whether the dependent follows the promoted role; otherwise any instance of a clone or bundle is enough
    public static List<Node> missing(Facts facts, Resource dependent, Resource primary, boolean promoted) {
        Resource outermost = facts.resources().outermost(primary);
        List<Node> places = facts.colocations().places(outermost, facts.locations()).stream()
                .filter(node -> !promoted || facts.locations().allowsPromotion(outermost, node)).toList();
        List<Node> missing = places.stream().filter(node -> !facts.locations().allows(dependent, node)).toList();
        boolean hasChoice = !promoted && (outermost instanceof Clone || outermost instanceof Bundle);
        return hasChoice && missing.size() < places.size() ? List.of() : missing;
    }
}
