package org.quorate.simulate.schedule;

import java.util.List;
import java.util.function.Predicate;
import org.quorate.analysis.software.PacemakerVersion;

/// The steps of placement that differ between Pacemaker versions. No other part of the scheduler asks for the version to place a resource.
sealed interface PlacementRules permits EarlierPlacement, CurrentPlacement {

    static PlacementRules of(PacemakerVersion version) {
        return version.isAtLeast(CurrentPlacement.SINCE) ? new CurrentPlacement() : new EarlierPlacement();
    }

    /// Returns the colocations that count with the resource as the dependent.
    List<Colocation> thisWith(Rsc rsc);

    /// Returns the colocations that count with the resource as the primary.
    List<Colocation> withThis(Rsc rsc);

    /// Returns the colocations of each pass that a primitive makes over its primaries and dependents.
    List<Predicate<Colocation>> passes();

    /// Prepares a group for the assignment of its members.
    void enter(Rsc group);

    /// Returns the resource whose colocations rank an instance among those of its clone or bundle.
    Rsc rankedBy(Rsc instance);

    /// Returns the colocations whose primaries add their node scores to the promotion scores of a clone.
    List<Colocation> promotionPrimaries(Rsc clone);

    /// Whether the next roles of two primitives let a colocation affect the dependent's node.
    boolean rolesMatch(Rsc dependent, Rsc primary, Colocation colocation);

    /// Whether a colocation with a primitive affects the promotion of its dependent.
    boolean affectsPromotion(Rsc primary, Colocation colocation);

    /// Whether a cloned group's promotion score includes what colocations add to its members.
    boolean sumsMemberPriorities();

    ScoreMerge merge(Work work);

    Instances instances(Work work, Assigner assigner, ScoreMerge merge);
}
