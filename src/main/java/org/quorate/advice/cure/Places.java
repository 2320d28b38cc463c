package org.quorate.advice.cure;

import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.analysis.paths.Endpoints;
import org.quorate.model.ElementId;
import org.quorate.model.Equipment;
import org.quorate.model.Host;
import org.quorate.model.PlaceTree;
import org.quorate.model.Rack;
import org.quorate.model.Site;
import org.quorate.model.Switch;

/// Finds the sites, racks and switches that a cure can use.
record Places(Trouble trouble) {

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

    /// Returns the working switches of a network in the site of an object.
    List<ElementId> switches(ElementId network, Optional<ElementId> near) {
        return trouble.topology().all(Switch.class)
                .filter(each -> each.carries(network) && trouble.outage().works(each.id()) && isSameSite(each.place(), near))
                .map(Switch::id).toList();
    }

    /// Returns a working site that has neither of two locations, preferably that of the quorum device.
    Optional<ElementId> thirdSite(Optional<ElementId> one, Optional<ElementId> other) {
        if (isSameSite(one, other)) {
            return Optional.empty();
        }
        Optional<ElementId> ofQnetd = site(trouble.topology().quorumDevice().flatMap(Endpoints.of(trouble.facts())::place));
        return Stream.concat(ofQnetd.stream(), trouble.topology().all(Site.class).map(Site::id))
                .filter(site -> !isSameSite(Optional.of(site), one) && !isSameSite(Optional.of(site), other))
                .filter(trouble.outage()::works).findFirst();
    }
}
