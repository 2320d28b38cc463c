package org.quorate.compose.cabling;

import java.util.List;
import java.util.Optional;
import org.quorate.model.Element;
import org.quorate.model.ElementId;
import org.quorate.model.PlaceTree;
import org.quorate.model.Rack;
import org.quorate.model.Switch;
import org.quorate.model.Topology;

/// The site and rack of a device or switch, as far as the design specifies them.
record DevicePlace(Optional<ElementId> site, Optional<ElementId> rack) {

    static DevicePlace of(Topology topology, Element element) {
        Optional<ElementId> rack = topology.find(PlaceTree.place(element), Rack.class).map(Rack::id);
        return new DevicePlace(PlaceTree.of(topology).site(element), rack);
    }

    /// Whether both this site and another are known, and differ.
    boolean isApartFrom(Optional<ElementId> other) {
        return site.isPresent() && other.isPresent() && !site.equals(other);
    }

    List<Switch> switchesOfSite(Topology topology) {
        return topology.all(Switch.class).filter(each -> PlaceTree.of(topology).site(each).equals(site)).toList();
    }

    DevicePlace wholeSite() {
        return new DevicePlace(site, Optional.empty());
    }

}
