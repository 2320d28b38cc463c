package org.quorate.layout;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.quorate.analysis.hardware.Part;
import org.quorate.layout.Box.Kind;
import org.quorate.model.Element;
import org.quorate.model.ElementId;
import org.quorate.model.SiteLink;
import org.quorate.model.Switch;
import org.quorate.model.Topology;

/// Gives each visible box its [Cabling]: the lines that leave it, and the space that they need.
final class CablingPlan {

    /// The part of their labels for which a PDU and a collapsed place have room without growing.
    private static final double FREE_IN_PDU = 70;
    private static final double FREE_IN_PLACE = 40;
    /// The tracks that a switch spans besides those of its uplinks: one for its trunk, and its corners.
    private static final int SPARE_DOORS = 3;
    /// The visible part of a site link on each side of its label.
    static final double SITE_LINK_LEG = 28;

    private final Topology topology;
    private final boolean labelsPorts;
    private final Cable.OfPorts portCables;
    private final SwitchTiers tiers;
    private final Map<BoxId, BoxId> parents = new HashMap<>();
    /// For each box in a collapsed box, that box.
    private final Map<BoxId, BoxId> collapsedInto = new HashMap<>();
    private final Map<BoxId, List<Lead>> ports = new HashMap<>();
    private final Map<BoxId, List<Lead>> links = new HashMap<>();
    private final Map<BoxId, Integer> tracks = new HashMap<>();
    private final Map<BoxId, Integer> linkTracks = new HashMap<>();
    private final Map<BoxId, Double> siteMargins = new HashMap<>();

    private CablingPlan(Topology topology, boolean labelsPorts) {
        this.labelsPorts = labelsPorts;
        this.topology = topology;
        portCables = new Cable.OfPorts(topology);
        tiers = new SwitchTiers(topology);
    }

    static Box addTo(Box root, Topology topology, boolean labelsPorts) {
        CablingPlan plan = new CablingPlan(topology, labelsPorts);
        List<Box> visible = new ArrayList<>();
        plan.collect(root, visible);
        visible.forEach(plan::findLeads);
        plan.countTrunks();
        plan.countLinks();
        if (SiteTrio.canCloseUp(root)) {
            plan.siteMargins.clear();
        }
        return plan.cabled(root, 0, 0);
    }

    private void collect(Box place, List<Box> visible) {
        for (Box box : place.children()) {
            parents.put(box.id(), place.id());
            if (box.isOpenPlace()) {
                collect(box, visible);
                continue;
            }
            visible.add(box);
            if (box.folded()) {
                box.all().forEach(inside -> collapsedInto.put(inside.id(), box.id()));
            }
        }
    }

    private void findLeads(Box box) {
        List<Cable> fromPorts = new ArrayList<>();
        List<Cable> fromLinks = new ArrayList<>();
        for (Box each : box.folded() ? box.all().toList() : List.of(box)) {
            Element element = topology.find(each.id().element(), Element.class).orElse(null);
            if (element instanceof SiteLink link) {
                for (ElementId site : List.of(link.from(), link.to())) {
                    siteMargins.merge(BoxId.of(site), NetworkBoxes.width(each, link, topology) + SITE_LINK_LEG, Math::max);
                }
            }
            if (element != null) {
                fromLinks.addAll(Cable.links(element, topology));
                fromPorts.addAll(portCables.of(element));
            }
        }
        fromPorts.stream().filter(Cable::beginsDirectLine).forEach(fromLinks::add);
        fromPorts.removeIf(cable -> box.folded() && cable.farPort().isPresent());
        ports.put(box.id(), leads(box, fromPorts));
        links.put(box.id(), leads(box, fromLinks));
    }

    private List<Lead> leads(Box box, List<Cable> cables) {
        List<Lead> leads = new ArrayList<>();
        Map<Optional<BoxId>, List<Cable>> bundles = new LinkedHashMap<>();
        for (Cable cable : cables) {
            Optional<BoxId> to = cable.to().map(BoxId::of).map(id -> collapsedInto.getOrDefault(id, id));
            boolean leaves = !to.equals(Optional.of(box.id()));
            if (!box.folded() || (leaves && cable.farPort().isPresent())) {
                leads.add(new Lead(to, List.of(cable)));
            } else if (leaves) {
                bundles.computeIfAbsent(to, _ -> new ArrayList<>()).add(cable);
            }
        }
        bundles.forEach((to, bundle) -> leads.add(new Lead(to, bundle)));
        return leads;
    }

    /// All cables to one switch share a trunk.
    private void countTrunks() {
        sources(ports, lead -> !lead.isDirect()).forEach((hub, sources) -> {
            if (addTrack(sources, hub, tracks) > 1) {
                tracks.put(hub, 1);
            }
        });
    }

    private void countLinks() {
        sources(links, _ -> true).forEach((hub, sources) -> {
            boolean isShared = sources.size() > Cabling.MOST_SEPARATE_UPLINKS;
            for (List<BoxId> line : isShared ? List.of(sources) : sources.stream().map(List::of).toList()) {
                addTrack(line, hub, linkTracks);
                if (topology.find(hub.element(), Switch.class).isPresent()) {
                    linkTracks.merge(hub, 1, Integer::sum);
                }
            }
        });
    }

    /// For each box at which leads end, the box at which each of them begins.
    private static Map<BoxId, List<BoxId>> sources(Map<BoxId, List<Lead>> leads, Predicate<Lead> counts) {
        Map<BoxId, List<BoxId>> sources = new HashMap<>();
        for (Map.Entry<BoxId, List<Lead>> source : leads.entrySet()) {
            for (Lead lead : source.getValue()) {
                lead.to().filter(_ -> counts.test(lead)).ifPresent(to -> sources.computeIfAbsent(to, _ -> new ArrayList<>()).add(source
                        .getKey()));
            }
        }
        return sources;
    }

    /// A line needs a track in each place between its ends. Returns the number of these places.
    private int addTrack(List<BoxId> sources, BoxId hub, Map<BoxId, Integer> counts) {
        Set<BoxId> passed = new HashSet<>();
        sources.stream().map(this::parent).distinct().forEach(place -> passed.addAll(placesBetween(place, parent(hub))));
        passed.forEach(place -> counts.merge(place, 1, Integer::sum));
        return passed.size();
    }

    private Set<BoxId> placesBetween(BoxId one, BoxId other) {
        List<BoxId> first = lineage(one);
        List<BoxId> second = lineage(other);
        BoxId common = first.stream().filter(second::contains).findFirst().orElse(BoxId.ROOT);
        Set<BoxId> between = new HashSet<>(first.subList(0, first.indexOf(common) + 1));
        between.addAll(second.subList(0, second.indexOf(common)));
        return between;
    }

    private List<BoxId> lineage(BoxId place) {
        List<BoxId> lineage = new ArrayList<>(List.of(place));
        while (!lineage.getLast().equals(BoxId.ROOT)) {
            lineage.add(parent(lineage.getLast()));
        }
        return lineage;
    }

    private BoxId parent(BoxId box) {
        return parents.getOrDefault(box, BoxId.ROOT);
    }

    /// The cards of one place have the same column of labels and the same margin, so that they line up.
    private Box cabled(Box box, double labelWidth, double cardMargin) {
        List<Lead> ownPorts = ports.getOrDefault(box.id(), List.of());
        List<Lead> ownLinks = links.getOrDefault(box.id(), List.of());
        int ownTracks = tracks.getOrDefault(box.id(), 0);
        int ownLinkTracks = linkTracks.getOrDefault(box.id(), 0);
        return switch (box.kind()) {
            case HOST, STORAGE, PDU -> box.with(new Cabling(ownPorts, ownLinks, labelWidth, cardMargin, 0));
            case SWITCH, SITE_LINK, NETWORK -> {
                double width = NetworkBoxes.width(box, topology.find(box.id().element(), Element.class).orElseThrow(), topology);
                double doors = (Math.max(ownLinkTracks, ownLinks.size()) + SPARE_DOORS) * Cabling.TRACK;
                int tier = box.id().element().map(tiers::of).orElse(0);
                yield box.with(new Cabling(ownPorts, ownLinks, Math.max(width, doors), 0, ownTracks, ownLinkTracks, tier));
            }
            case ROOT, SITE, RACK -> {
                double margin = (ownPorts.isEmpty() ? 0 : cardMargin) + siteMargins.getOrDefault(box.id(), 0.0);
                Box place = box.folded() ? box : box.withChildren(cabledChildren(box));
                double width = labelWidth(ownPorts, box, FREE_IN_PLACE);
                yield place.with(new Cabling(ownPorts, ownLinks, width, margin, ownTracks + ownLinkTracks, ownLinkTracks, 0));
            }
            case VM, GROUP, SERVICE, QUORUM_DEVICE, FENCE_STRIP, FENCE_DEVICE, TRAY, NOTE -> box;
        };
    }

    /// Returns what a box grows by for the labels of its ports. It is positive exactly if it has labels.
    private double labelWidth(List<Lead> leads, Box box, double free) {
        return labelsPorts && !leads.isEmpty() ? Math.max(1, Cabling.labelWidth(leads, box.id()) - free) : 0;
    }

    private List<Box> cabledChildren(Box place) {
        Set<BoxId> trunks = new HashSet<>();
        Set<Set<Part>> direct = new HashSet<>();
        double labelWidth = 0;
        boolean hasPorts = false;
        for (Box child : place.children()) {
            List<Lead> leads = ports.getOrDefault(child.id(), List.of());
            leads.stream().filter(lead -> !lead.isDirect()).forEach(lead -> lead.to().ifPresent(trunks::add));
            leads.stream().filter(Lead::isDirect).forEach(lead -> direct.add(lead.cables().getFirst().ends()));
            hasPorts |= !leads.isEmpty();
            if (child.kind() != Kind.SITE && child.kind() != Kind.RACK) {
                labelWidth = Math.max(labelWidth, labelWidth(leads, child, child.kind() == Kind.PDU ? FREE_IN_PDU : 0));
            }
        }
        double margin = hasPorts ? Cabling.STUB + (trunks.size() + direct.size()) * Cabling.TRACK : 0;
        List<Box> children = new ArrayList<>();
        for (Box child : place.children()) {
            children.add(cabled(child, labelWidth, margin));
        }
        return children;
    }
}
