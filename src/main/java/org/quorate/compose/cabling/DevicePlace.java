package org.quorate.compose.cabling;

import java.util.Optional;
import org.quorate.model.Element;
import org.quorate.model.ElementId;
import org.quorate.model.Equipment;
import org.quorate.model.Pdu;
import org.quorate.model.Rack;
import org.quorate.model.Site;
import org.quorate.model.Topology;

/// The site and rack of a device or switch, as far as the design specifies them.
record DevicePlace(Optional<ElementId> site, Optional<ElementId> rack) {

    static DevicePlace of(Topology topology, Element element) {
        Optional<ElementId> place = switch (element) {
            case Pdu pdu -> pdu.rack();
            case Equipment equipment -> equipment.place();
            default -> Optional.empty();
        };
        return topology.find(place, Rack.class).map(rack -> new DevicePlace(rack.site(), place))
                .orElseGet(() -> new DevicePlace(topology.find(place, Site.class).map(Site::id), Optional.empty()));
    }

    DevicePlace wholeSite() {
        return new DevicePlace(site, Optional.empty());
    }

}
