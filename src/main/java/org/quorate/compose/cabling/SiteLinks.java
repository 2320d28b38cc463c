package org.quorate.compose.cabling;

import java.util.Optional;
import org.quorate.compose.Fresh;
import org.quorate.model.Element;
import org.quorate.model.SiteLink;

/// Creates links between sites.
public final class SiteLinks {

    private SiteLinks() {
    }

    /// Returns a link for all networks, which is named after its sites.
    public static SiteLink between(Element from, Element to, Fresh fresh) {
        String name = fresh.wanted(from.name() + "-" + to.name());
        return new SiteLink(fresh.id(SiteLink.class, name), name, from.id(), to.id(), Optional.empty());
    }
}
