package org.quorate.compose.cabling;

import java.util.Optional;
import org.quorate.model.Element;
import org.quorate.model.ElementId;
import org.quorate.model.PlaceTree;
import org.quorate.model.Rack;
import org.quorate.model.Topology;

/// The site and rack of a device or switch, as far as the design specifies them.
record DevicePlace(Optional<ElementId> site, Optional<ElementId> rack) {

    static DevicePlace of(Topology topology, Element element) {
        Optional<ElementId> rack = topology.find(PlaceTree.place(element), Rack.class).map(Rack::id);
        return new DevicePlace(PlaceTree.of(topology).site(element), rack);
    }

    DevicePlace wholeSite() {
        return new DevicePlace(site, Optional.empty());
    }

}
