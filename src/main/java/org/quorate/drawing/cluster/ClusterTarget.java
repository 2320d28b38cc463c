package org.quorate.drawing.cluster;

import java.util.List;
import java.util.Optional;
import org.quorate.layout.cluster.ClusterLayout;
import org.quorate.layout.cluster.NodeBox;
import org.quorate.model.ElementId;

/// A part of the Cluster view that reacts to the pointer.
///
/// @param ids     the objects that a click selects
/// @param failing the object that a click fails in what-if
/// @param spot    empty for lines, places and the quorum device
/// @param shield  whether the pointer is on the box's fencing state
public record ClusterTarget(List<ElementId> ids, Optional<ElementId> failing, Optional<ClusterLayout.Spot> spot, boolean shield) {

    static ClusterTarget of(List<ElementId> ids) {
        return new ClusterTarget(ids, ids.stream().findFirst().filter(_ -> ids.size() == 1), Optional.empty(), false);
    }

    static ClusterTarget of(ClusterLayout.Spot spot, boolean shield) {
        NodeBox box = spot.box();
        return new ClusterTarget(box.ids(), Optional.of(box.first().machine()).filter(_ -> !box.isFold() && !box.isOutline()),
                Optional.of(spot), shield);
    }

    public Optional<NodeBox> box() {
        return spot.map(ClusterLayout.Spot::box);
    }
}
