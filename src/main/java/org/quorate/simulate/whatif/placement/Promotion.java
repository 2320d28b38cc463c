package org.quorate.simulate.whatif.placement;

/// Whether an instance of a promotable clone is promoted.
///
/// @param before before the events
/// @param after  once the cluster has done what it can
public record Promotion(boolean before, boolean after) {

    static final Promotion NEVER = new Promotion(false, false);
}
