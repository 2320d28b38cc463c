package org.quorate.simulate.prevention;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.quorate.analysis.Part;
import org.quorate.model.Element;
import org.quorate.model.ElementId;
import org.quorate.model.Equipment;
import org.quorate.model.Host;
import org.quorate.model.Machine;
import org.quorate.model.Pdu;
import org.quorate.model.Port;
import org.quorate.model.PowerFeed;
import org.quorate.model.PowerSupply;
import org.quorate.model.Rack;
import org.quorate.model.SharedStorage;
import org.quorate.model.Site;
import org.quorate.model.Switch;

/// Chooses a location, power and switches for hardware that is added or moved. New hardware that lacked them could never fail with a rack
/// or feed, and would seem better than it is.
record Installation(Trouble trouble) {

    private static final int MOST_PLACES = 3;

    Optional<ElementId> site(Optional<ElementId> object) {
        return object.flatMap(id -> trouble.facts().endpoints().of(Part.of(id)).site());
    }

    /// Returns one other working rack in each site, or the site itself if it has no racks. Those with the most hosts come first.
    List<ElementId> otherPlaces(Equipment equipment) {
        List<Rack> racks = trouble.topology().all(Rack.class).toList();
        Stream<ElementId> bareSites = trouble.topology().all(Site.class).map(Site::id)
                .filter(site -> racks.stream().noneMatch(rack -> rack.site().equals(Optional.of(site))));
        Map<Optional<ElementId>, ElementId> bySite = new LinkedHashMap<>();
        Stream.concat(racks.stream().map(Rack::id), bareSites)
                .filter(place -> trouble.outage().works(place) && !equipment.place().equals(Optional.of(place)))
                .sorted(Comparator.comparingLong(place -> -hosts(place)))
                .forEach(place -> bySite.putIfAbsent(site(Optional.of(place)), place));
        return bySite.values().stream().limit(MOST_PLACES).toList();
    }

    private long hosts(ElementId place) {
        return trouble.topology().all(Host.class).filter(host -> host.place().equals(Optional.of(place))).count();
    }

    boolean hasClusterNodes(Optional<ElementId> place) {
        return trouble.facts().nodes().clusterNodes().stream().anyMatch(node -> isSameSite(node.machine(), place));
    }

    boolean isSameSite(Optional<ElementId> one, Optional<ElementId> other) {
        return site(one).isEmpty() || site(other).isEmpty() || site(one).equals(site(other));
    }

    /// Returns ` in rack-b`, or nothing for an unknown location.
    String in(Optional<ElementId> place) {
        return place.map(id -> " in " + trouble.name(id)).orElse("");
    }

    /// Returns as many supplies as the model has, without outlets. Sources that the model does not use come first.
    List<PowerSupply> supplies(Equipment model, Optional<ElementId> place) {
        List<ElementId> used = model.supplies().stream().flatMap(supply -> supply.source().stream()).map(this::feed).toList();
        List<ElementId> sources = sources(place).stream().sorted(Comparator.comparing(source -> used.contains(feed(source)))).toList();
        return IntStream.range(0, model.supplies().size())
                .mapToObj(i -> sources.isEmpty() ? Optional.<ElementId>empty() : Optional.of(sources.get(i % sources.size())))
                .map(source -> new PowerSupply(source, Optional.empty())).toList();
    }

    private List<ElementId> sources(Optional<ElementId> place) {
        List<ElementId> pdus = trouble.topology().all(Pdu.class).filter(pdu -> pdu.rack().equals(place)).map(Pdu::id).toList();
        return !pdus.isEmpty() ? pdus
                : trouble.topology().all(PowerFeed.class).filter(feed -> isSameSite(feed.site(), place)).map(PowerFeed::id).toList();
    }

    private ElementId feed(ElementId source) {
        return trouble.topology().find(source, Pdu.class).flatMap(Pdu::feed).orElse(source);
    }

    /// Returns the working switches of a network in the site of an object.
    List<ElementId> switches(ElementId network, Optional<ElementId> near) {
        return trouble.topology().all(Switch.class)
                .filter(each -> each.carries(network) && trouble.outage().works(each.id()) && isSameSite(each.place(), near))
                .map(Switch::id).toList();
    }

    /// Spreads ports over the switches at a location. A port keeps its switch if there is none.
    List<Port> reconnected(List<Port> ports, Optional<ElementId> place) {
        List<Port> result = new ArrayList<>();
        for (Port port : ports) {
            List<ElementId> local = switches(port.network(), place);
            int earlier = (int) result.stream().filter(each -> each.network().equals(port.network())).count();
            result.add(local.isEmpty() || port.through().isEmpty() ? port
                    : new Port(port.network(), Optional.of(local.get(earlier % local.size())), port.address()));
        }
        return result;
    }

    static List<Port> withoutAddresses(List<Port> ports) {
        return ports.stream().map(port -> new Port(port.network(), port.through(), Optional.empty())).toList();
    }

    static List<Port> ports(Element element) {
        return switch (element) {
            case Machine machine -> machine.ports();
            case SharedStorage storage -> storage.ports();
            default -> List.of();
        };
    }

    static Element withPorts(Element element, List<Port> ports) {
        return switch (element) {
            case Machine machine -> machine.withPorts(ports);
            case SharedStorage storage -> storage.withPorts(ports);
            default -> element;
        };
    }
}
