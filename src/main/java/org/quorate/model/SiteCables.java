package org.quorate.model;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/// Finds the [SiteCable]s of a design, and the sites that they join.
public record SiteCables(Topology topology, List<SiteCable> all) {

    public static SiteCables of(Topology topology) {
        Comparator<Switch> byId = Comparator.comparing(Switch::id);
        Map<Switch, Set<Switch>> peers = new TreeMap<>(byId);
        for (Switch device : topology.all(Switch.class).toList()) {
            for (ElementId uplink : device.uplinks()) {
                Switch other = topology.find(uplink, Switch.class).orElse(null);
                if (other != null && needsCable(topology, sites(topology, device, other))) {
                    List<Switch> ends = List.of(device, other);
                    peers.computeIfAbsent(Collections.min(ends, byId), _ -> new TreeSet<>(byId)).add(Collections.max(ends, byId));
                }
            }
        }
        List<SiteCable> cables = new ArrayList<>();
        peers.forEach((first, seconds) -> {
            int number = 1;
            for (Switch second : seconds) {
                cables.add(new SiteCable(first, second, number++, sites(topology, first, second)));
            }
        });
        return new SiteCables(topology, List.copyOf(cables));
    }

    private static List<ElementId> sites(Topology topology, Switch one, Switch other) {
        PlaceTree places = PlaceTree.of(topology);
        return List.of(one, other).stream().flatMap(each -> places.site(each).stream()).distinct().toList();
    }

    private static boolean needsCable(Topology topology, List<ElementId> sites) {
        return sites.size() == 2 && topology.all(SiteLink.class).noneMatch(link -> List.of(link.from(), link.to()).containsAll(sites));
    }

    public Optional<SiteCable> find(ElementId firstSwitch, int number) {
        return all.stream().filter(each -> each.first().id().equals(firstSwitch) && each.number() == number).findFirst();
    }

    public boolean join(ElementId oneSwitch, ElementId otherSwitch) {
        return all.stream().anyMatch(each -> each.joins(oneSwitch, otherSwitch));
    }

    public boolean endAt(Switch device) {
        return all.stream().anyMatch(each -> each.first().equals(device) || each.second().equals(device));
    }

    /// Returns the cables on which a network relies. One whose other end lacks the network counts too, if the network's only switch
    /// in a site has no other way to that of the other site.
    public SiteCables of(ElementId network) {
        return new SiteCables(topology, all.stream().filter(each -> each.carries(network) || isOnlyWay(each, network)).toList());
    }

    private boolean isOnlyWay(SiteCable cable, ElementId network) {
        List<Switch> near = carriers(cable.sites().getFirst(), network);
        List<Switch> far = carriers(cable.sites().getLast(), network);
        return !near.isEmpty() && !far.isEmpty() && (near.equals(List.of(cable.first())) || far.equals(List.of(cable.second())));
    }

    /// Whether a network has switches in two sites, but no cables between them. Its connection is then not drawn.
    public boolean omit(ElementId network, ElementId oneSite, ElementId otherSite) {
        return !carriers(oneSite, network).isEmpty() && !carriers(otherSite, network).isEmpty()
                && !of(network).joinedTo(oneSite).contains(otherSite);
    }

    private List<Switch> carriers(ElementId site, ElementId network) {
        PlaceTree places = PlaceTree.of(topology);
        return topology.all(Switch.class).filter(each -> each.carries(network) && places.site(each).equals(Optional.of(site))).toList();
    }

    /// Returns the sites that have a cable, in the order of the design.
    public List<ElementId> sites() {
        return topology.all(Site.class).map(Site::id).filter(this::reach).toList();
    }

    public boolean reach(ElementId site) {
        return all.stream().anyMatch(each -> each.sites().contains(site));
    }

    /// Returns a site, and those that a chain of cables joins to it.
    public Set<ElementId> joinedTo(ElementId site) {
        Set<ElementId> joined = new LinkedHashSet<>(List.of(site));
        int known = 0;
        while (joined.size() > known) {
            known = joined.size();
            for (SiteCable cable : all) {
                if (!Collections.disjoint(cable.sites(), joined)) {
                    joined.addAll(cable.sites());
                }
            }
        }
        return joined;
    }

    /// Returns those of the joined sites that may have a gateway. If each one denies that, the answers are ignored.
    public List<ElementId> possibleGateways(ElementId site) {
        List<ElementId> joined = sites().stream().filter(joinedTo(site)::contains).toList();
        List<ElementId> possible = joined.stream().filter(each -> stated(each).orElse(true)).toList();
        return possible.isEmpty() ? joined : possible;
    }

    /// Whether a site's own gateway is neither stated nor follows from the other sites.
    public boolean isGatewayAssumed(ElementId site) {
        List<ElementId> possible = possibleGateways(site);
        return possible.size() > 1 && possible.contains(site) && !stated(site).orElse(false);
    }

    private Optional<Boolean> stated(ElementId site) {
        return topology.find(site, Site.class).flatMap(Site::gateway);
    }
}
