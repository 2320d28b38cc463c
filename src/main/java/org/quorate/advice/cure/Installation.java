package org.quorate.advice.cure;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.quorate.compose.drop.NewFeed;
import org.quorate.model.Design;
import org.quorate.model.Element;
import org.quorate.model.ElementId;
import org.quorate.model.Equipment;
import org.quorate.model.Host;
import org.quorate.model.NaturalId;
import org.quorate.model.Pdu;
import org.quorate.model.PlaceTree;
import org.quorate.model.Port;
import org.quorate.model.Ports;
import org.quorate.model.PowerFeed;
import org.quorate.model.PowerSupply;
import org.quorate.model.Rack;
import org.quorate.model.Site;
import org.quorate.model.Switch;

/// Chooses a location, power and switches for hardware that is added or moved. New hardware that lacked them could never fail with a rack
/// or feed, and would seem better than it is.
record Installation(Trouble trouble) {

    private static final int MOST_PLACES = 3;

    Optional<ElementId> site(Optional<ElementId> object) {
        return object.flatMap(PlaceTree.of(trouble.facts().topology())::site);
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

    /// Returns the sites that are known to have cluster nodes.
    List<ElementId> clusterSites() {
        return trouble.facts().nodes().clusterNodes().stream().flatMap(node -> site(node.machine()).stream()).distinct().toList();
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

    /// An object in its place, and the feeds that the place lacked.
    record Installed(Equipment equipment, List<PowerFeed> feeds) {

        List<Element> elements() {
            return Stream.<Element>concat(feeds.stream(), Stream.of(equipment)).toList();
        }
    }

    /// Puts an object in an existing place, and connects it to the power and the switches there.
    Installed installed(Equipment equipment, Optional<ElementId> place) {
        Installed powered = powered(equipment, place, site(place));
        return new Installed((Equipment) Ports.with(powered.equipment(), reconnected(Ports.of(equipment), place)), powered.feeds());
    }

    /// Puts an object in a place, with as many supplies as it has, but without outlets. Sources that it does not use yet come first.
    Installed powered(Equipment equipment, Optional<ElementId> place, Optional<ElementId> site) {
        List<ElementId> present = equipment.supplies().stream().flatMap(supply -> supply.source().stream()).distinct().toList();
        List<ElementId> used = present.stream().map(this::feed).toList();
        List<ElementId> pdus = trouble.topology().all(Pdu.class).filter(pdu -> pdu.rack().equals(place)).map(Pdu::id).toList();
        List<ElementId> sources = new ArrayList<>(pdus.isEmpty() ? feeds(site) : pdus);
        sources.sort(Comparator.comparing(source -> used.contains(feed(source))));
        if (sources.isEmpty() && place.equals(equipment.place())) {
            sources.addAll(present);
        }
        List<PowerFeed> added = sources.isEmpty() ? newFeeds(site, present.size()) : List.of();
        added.forEach(feed -> sources.add(feed.id()));
        List<PowerSupply> supplies = IntStream.range(0, equipment.supplies().size())
                .mapToObj(i -> sources.isEmpty() ? Optional.<ElementId>empty() : Optional.of(sources.get(i % sources.size())))
                .map(source -> new PowerSupply(source, Optional.empty())).toList();
        return new Installed(equipment.withPlace(place).withSupplies(supplies), added);
    }

    /// Returns a host that is installed like another one, and beside it.
    Equipment hostBeside(Host model, String wanted) {
        String name = trouble.freeName(wanted);
        Host host = Host.named(NaturalId.free(trouble.topology().elements(), Host.class, name), name).withPlace(model.place())
                .withSupplies(model.supplies()).withPorts(withoutAddresses(model.ports()));
        return installedBeside(host);
    }

    /// Gives the copy of an object its own power connections. That needs no new feed, because the original has power there.
    Equipment installedBeside(Equipment copy) {
        return powered(copy, copy.place(), site(copy.place())).equipment();
    }

    /// Returns the feeds that may serve a site.
    List<ElementId> feeds(Optional<ElementId> site) {
        return trouble.topology().all(PowerFeed.class).filter(feed -> site.isEmpty() || feed.site().isEmpty() || feed.site().equals(site))
                .map(PowerFeed::id).toList();
    }

    private List<PowerFeed> newFeeds(Optional<ElementId> site, int count) {
        Design design = trouble.design();
        for (int i = 0; i < count; i++) {
            design = NewFeed.unused(design, trouble.facts(), site).edit().apply(design);
        }
        return design.topology().all(PowerFeed.class).filter(feed -> trouble.topology().find(feed.id()).isEmpty()).toList();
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

    /// Connects the ports and the BMC of a host to the switches that another host in its place uses for the same networks.
    Host cabledInPlace(Host host) {
        Optional<Host> peer = trouble.facts().topology().all(Host.class)
                .filter(other -> !other.id().equals(host.id()) && other.place().equals(host.place())).findFirst();
        List<Port> model = peer.map(Ports::all).orElse(List.of());
        Map<ElementId, Integer> used = new HashMap<>();
        return (Host) Ports.changeAll(host, port -> {
            List<Port> alike = model.stream().filter(each -> each.network().equals(port.network()) && each.through().isPresent()).toList();
            int position = used.merge(port.network(), 1, Integer::sum) - 1;
            return alike.isEmpty() ? port : new Port(port.network(), alike.get(position % alike.size()).through(), port.address());
        });
    }

    /// Spreads ports over the switches at a location. A port keeps its switch if there is none.
    private List<Port> reconnected(List<Port> ports, Optional<ElementId> place) {
        List<Port> result = new ArrayList<>();
        for (Port port : ports) {
            List<ElementId> local = new ArrayList<>(switches(port.network(), place));
            // Ports on different switches stay so, even if one of these is down in this failure.
            List<ElementId> used = ports.stream().filter(each -> each.network().equals(port.network()))
                    .flatMap(each -> each.through().stream()).distinct().toList();
            for (ElementId old : used) {
                if (!local.isEmpty() && local.size() < used.size() && !local.contains(old) && isSameSite(Optional.of(old), place)) {
                    local.add(old);
                }
            }
            int earlier = (int) result.stream().filter(each -> each.network().equals(port.network())).count();
            result.add(local.isEmpty() || port.through().isEmpty() ? port
                    : new Port(port.network(), Optional.of(local.get(earlier % local.size())), port.address()));
        }
        return result;
    }

    /// Returns a working site that has neither of two locations, preferably that of the quorum device.
    Optional<ElementId> thirdSite(Optional<ElementId> one, Optional<ElementId> other) {
        if (isSameSite(one, other)) {
            return Optional.empty();
        }
        Optional<ElementId> ofQnetd = site(trouble.topology().quorumDevice().flatMap(trouble.facts().endpoints()::place));
        return Stream.concat(ofQnetd.stream(), trouble.topology().all(Site.class).map(Site::id))
                .filter(site -> !isSameSite(Optional.of(site), one) && !isSameSite(Optional.of(site), other))
                .filter(trouble.outage()::works).findFirst();
    }

    static List<Port> withoutAddresses(List<Port> ports) {
        return ports.stream().map(port -> new Port(port.network(), port.through(), Optional.empty())).toList();
    }
}
