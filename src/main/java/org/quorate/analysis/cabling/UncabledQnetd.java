package org.quorate.analysis.cabling;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.paths.Endpoints;
import org.quorate.model.Element;
import org.quorate.model.ElementId;
import org.quorate.model.Pdu;
import org.quorate.model.PlaceTree;
import org.quorate.model.PowerFeed;
import org.quorate.model.QuorumDevice;
import org.quorate.model.Rack;
import org.quorate.model.Site;
import org.quorate.model.Switch;
import org.quorate.model.Topology;

/// A qnetd host that is located in a site or rack, but is no host of the design. It therefore has no port and no power supply.
///
/// @param switches those of its site
/// @param sources  the feeds and PDUs of its site
public record UncabledQnetd(QuorumDevice device, List<ElementId> switches, List<ElementId> sources) {

    public static Optional<UncabledQnetd> in(Facts facts) {
        Topology topology = facts.topology();
        Optional<QuorumDevice> device = topology.quorumDevice();
        Optional<Element> place = device.flatMap(Endpoints.of(facts)::place).flatMap(topology::find)
                .filter(each -> each instanceof Site || each instanceof Rack);
        if (place.isEmpty()) {
            return Optional.empty();
        }
        Optional<ElementId> site = PlaceTree.of(topology).site(place.get().id());
        Stream<ElementId> feeds = topology.all(PowerFeed.class).filter(feed -> feed.site().equals(site)).map(Element::id);
        List<ElementId> sources = Stream.concat(feeds, located(topology, Pdu.class, site)).toList();
        return Optional.of(new UncabledQnetd(device.orElseThrow(), located(topology, Switch.class, site).toList(), sources));
    }

    private static Stream<ElementId> located(Topology topology, Class<? extends Element> type, Optional<ElementId> site) {
        return topology.all(type).map(Element::id).filter(id -> PlaceTree.of(topology).site(id).equals(site));
    }
}
