package org.quorate.layout;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.quorate.analysis.Facts;
import org.quorate.analysis.nodes.MachineRole;
import org.quorate.model.Design;
import org.quorate.model.ElementId;
import org.quorate.model.Topology;
import org.quorate.simulate.Placement;

/// What the drawing shows inside what: site, rack, host, virtual machine, service; at its edges networks, power, storage,
/// fence devices. Virtual machines and services that the cluster manages stand where it would start them.
///
/// A design without places is fine: what has no known place stands in [#root()] directly.
///
/// @param standIns for each element that is drawn: its box. Elements that are not drawn themselves have the box of the one
///                 that stands for them: a cluster node that of its machine, a clone that of its first instance
/// @param instances for each clone, bundle and resource in one: the boxes of all its instances
/// @param promoted the boxes of promoted instances, and of the groups and bundle replicas around them
/// @param placement where resources are drawn in normal operation
/// @param isExcerpt whether boxes are omitted; see [Excerpt]
/// @param roles of the hosts; those of one role are equally wide
/// @param labelsPorts whether cards have room for the labels of their ports
public record Containment(Box root, Map<ElementId, BoxId> standIns, Map<ElementId, List<BoxId>> instances, Set<BoxId> promoted,
        Placement placement, boolean isExcerpt, Map<BoxId, MachineRole> roles, boolean labelsPorts) {

    /// @param placement where resources run; those that run nowhere are put into a tray
    public static Containment of(Design design, Facts facts, Placement placement) {
        return new ContainmentBuilder(design, facts, placement).build();
    }

    public Optional<BoxId> standIn(ElementId element) {
        return Optional.ofNullable(standIns.get(element));
    }

    Containment withPortLabels(Topology topology) {
        return new Containment(CablingPlan.addTo(root, topology, true), standIns, instances, promoted, placement, isExcerpt, roles, true);
    }
}
