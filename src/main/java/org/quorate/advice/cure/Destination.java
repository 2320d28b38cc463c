package org.quorate.advice.cure;

import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.analysis.paths.Endpoints;
import org.quorate.compose.drop.PaletteItem;
import org.quorate.model.ElementId;
import org.quorate.model.PhysicalElement;
import org.quorate.model.PlaceTree;
import org.quorate.model.Site;
import org.quorate.model.SiteCables;
import org.quorate.model.SiteLink;
import org.quorate.model.Switch;
import org.quorate.model.Topology;
import org.quorate.text.Count;
import org.quorate.text.Names;

/// A rack or site for a host or a quorum device, with everything that the design needs to reach it.
///
/// @param added  the site, rack and site links that are not in the design yet
/// @param phrase follows "in" or "to": `a separate site with links to east and west`
record Destination(ElementId place, Optional<ElementId> site, List<PhysicalElement> added, String phrase) {

    private static final int NAMED = 3;

    static Destination existing(ElementId place, Trouble trouble) {
        return linked(place, trouble.name(place), new EditSequence(trouble), trouble);
    }

    static Destination newRack(Optional<ElementId> site, Trouble trouble) {
        EditSequence edits = new EditSequence(trouble);
        return new Destination(edits.drop(PaletteItem.RACK, site), site, edits.added(), "a separate rack");
    }

    static Destination newSite(boolean withRack, Trouble trouble) {
        EditSequence edits = new EditSequence(trouble);
        ElementId site = edits.drop(PaletteItem.SITE, Optional.empty());
        return linked(withRack ? edits.drop(PaletteItem.RACK, Optional.of(site)) : site, "a separate site", edits, trouble);
    }

    /// Returns a site besides some others, preferably that of the quorum device. It is new if the design has none.
    static Destination thirdSite(Collection<ElementId> others, Trouble trouble) {
        Optional<ElementId> ofQnetd = trouble.topology().quorumDevice().flatMap(Endpoints.of(trouble.facts())::place)
                .flatMap(PlaceTree.of(trouble.topology())::site);
        return Stream.concat(ofQnetd.stream(), trouble.topology().all(Site.class).map(Site::id)).filter(site -> !others.contains(site))
                .findFirst().map(site -> existing(site, trouble)).orElseGet(() -> newSite(false, trouble));
    }

    /// Adds the missing links from each site with cluster nodes. If the design does not show how those sites are joined, new links
    /// would route the whole cluster through this site.
    private static Destination linked(ElementId place, String phrase, EditSequence edits, Trouble trouble) {
        Optional<ElementId> own = PlaceTree.of(edits.topology()).site(place);
        List<ElementId> sites = new Places(trouble).clusterSites();
        boolean showsLinks = showsPathBetween(sites, trouble.topology());
        List<ElementId> unlinked = !showsLinks || own.isEmpty() || sites.contains(own.get()) ? List.of()
                : sites.stream().filter(other -> !areJoined(own.get(), other, trouble)).toList();
        unlinked.forEach(other -> edits.link(other, own.orElseThrow()));
        String links = unlinked.isEmpty() ? ""
                : " with %s to %s".formatted(Count.form(unlinked.size(), "a new link", "new links"),
                        Names.listed(unlinked.stream().map(trouble::name).toList(), NAMED));
        return new Destination(place, own, edits.added(), phrase + links);
    }

    /// If only one of the sites has switches, the cables of the other sites lead to it.
    private static boolean showsPathBetween(List<ElementId> sites, Topology topology) {
        PlaceTree places = PlaceTree.of(topology);
        long withSwitches = topology.all(Switch.class).flatMap(each -> places.site(each).stream()).filter(sites::contains).distinct()
                .count();
        return withSwitches == 1 || topology.all(SiteLink.class).anyMatch(link -> sites.containsAll(List.of(link.from(), link.to())))
                || SiteCables.of(topology).all().stream().anyMatch(cable -> sites.containsAll(cable.sites()));
    }

    private static boolean areJoined(ElementId one, ElementId other, Trouble trouble) {
        return trouble.topology().all(SiteLink.class).anyMatch(link -> List.of(link.from(), link.to()).containsAll(List.of(one, other)));
    }
}
