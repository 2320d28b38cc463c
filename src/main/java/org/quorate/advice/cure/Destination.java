package org.quorate.advice.cure;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.quorate.model.ElementId;
import org.quorate.model.NaturalId;
import org.quorate.model.PhysicalElement;
import org.quorate.model.Rack;
import org.quorate.model.Site;
import org.quorate.model.SiteLink;
import org.quorate.text.Count;
import org.quorate.text.Names;

/// A rack or site for a host or a quorum device, with everything that the design needs to reach it.
///
/// @param added  the site, rack and site links that are not in the design yet
/// @param phrase follows "in" or "to": `a separate site with links to east and west`
record Destination(ElementId place, Optional<ElementId> site, List<PhysicalElement> added, String phrase) {

    private static final int NAMED = 3;

    static Destination existing(ElementId place, Trouble trouble) {
        Optional<ElementId> site = new Installation(trouble).site(Optional.of(place));
        Destination unlinked = new Destination(place, site, List.of(), trouble.name(place));
        return site.map(id -> unlinked.linked(id, trouble.name(id), trouble)).orElse(unlinked);
    }

    static Destination newRack(String wanted, Optional<ElementId> site, Trouble trouble) {
        String name = trouble.freeName(wanted);
        Rack rack = new Rack(NaturalId.free(trouble.topology().elements(), Rack.class, name), name, site);
        return new Destination(rack.id(), site, List.of(rack), "a separate rack");
    }

    static Destination newSite(String wanted, boolean withRack, Trouble trouble) {
        String name = trouble.freeName(wanted);
        Site site = new Site(NaturalId.free(trouble.topology().elements(), Site.class, name), name);
        List<PhysicalElement> added = new ArrayList<>(List.of(site));
        if (withRack) {
            added.addAll(newRack(name + "-rack", Optional.of(site.id()), trouble).added());
        }
        return new Destination(added.getLast().id(), Optional.of(site.id()), added, "a separate site").linked(site.id(), name, trouble);
    }

    /// Adds the missing links from each site with cluster nodes. If no link joins those sites, the design does not show site links, and
    /// new ones would route the whole cluster through this site.
    private Destination linked(ElementId own, String ownName, Trouble trouble) {
        List<ElementId> sites = new Installation(trouble).clusterSites();
        boolean showsLinks = trouble.topology().all(SiteLink.class).anyMatch(link -> sites.containsAll(List.of(link.from(), link.to())));
        List<ElementId> unlinked = sites.stream().filter(other -> !areJoined(own, other, trouble)).toList();
        if (!showsLinks || sites.contains(own) || unlinked.isEmpty()) {
            return this;
        }
        List<PhysicalElement> all = new ArrayList<>(added);
        for (ElementId other : unlinked) {
            String name = trouble.freeName(trouble.name(other) + "-" + ownName);
            all.add(new SiteLink(NaturalId.free(trouble.topology().elements(), SiteLink.class, name), name, other, own, Optional.empty()));
        }
        String others = Names.listed(unlinked.stream().map(trouble::name).toList(), NAMED);
        return new Destination(place, site, all,
                "%s with %s to %s".formatted(phrase, Count.form(unlinked.size(), "a new link", "new links"), others));
    }

    private static boolean areJoined(ElementId one, ElementId other, Trouble trouble) {
        return trouble.topology().all(SiteLink.class).anyMatch(link -> List.of(link.from(), link.to()).containsAll(List.of(one, other)));
    }
}
