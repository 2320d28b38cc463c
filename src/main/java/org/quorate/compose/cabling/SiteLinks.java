package org.quorate.compose.cabling;

import java.util.List;
import java.util.Optional;
import org.quorate.compose.Fresh;
import org.quorate.model.Element;
import org.quorate.model.ElementId;
import org.quorate.model.SiteCable;
import org.quorate.model.SiteLink;

/// Creates links between sites.
public final class SiteLinks {

    private SiteLinks() {
    }

    /// Returns a link for all networks, which is named after its sites.
    public static SiteLink between(Element from, Element to, Fresh fresh) {
        String name = fresh.wanted(from.name() + "-" + to.name());
        return new SiteLink(fresh.id(SiteLink.class, name), name, from.id(), to.id(), Optional.empty(), List.of());
    }

    /// Connects a network between two sites, on a link or cable that they have, or else on a new link.
    ///
    /// @param cables those between sites that will stay
    /// @return whether anything has changed
    static boolean join(CablingDraft draft, ElementId from, ElementId to, ElementId network, List<SiteCable> cables) {
        List<ElementId> sites = List.of(from, to);
        List<SiteLink> links = draft.all(SiteLink.class);
        Optional<SiteLink> direct = links.stream().filter(link -> List.of(link.from(), link.to()).containsAll(sites)).findFirst();
        if (direct.isPresent()) {
            draft.carry(direct.get(), network);
        } else if (cables.stream().noneMatch(cable -> cable.sites().containsAll(sites) && cable.carries(network))) {
            draft.put(between(draft.get(from, Element.class), draft.get(to, Element.class), draft.fresh()));
        }
        return !links.equals(draft.all(SiteLink.class));
    }
}
