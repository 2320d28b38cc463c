package org.quorate.advice;

import java.util.List;
import org.quorate.analysis.Facts;
import org.quorate.analysis.cabling.MissingSiteLinks;
import org.quorate.analysis.cabling.MissingSiteLinks.Pair;
import org.quorate.compose.Fresh;
import org.quorate.compose.cabling.SiteLinks;
import org.quorate.model.Design;
import org.quorate.model.ElementId;
import org.quorate.model.Site;
import org.quorate.model.edit.Edit;

/// Offers the links that a user can confirm for a site. Only the user knows whether one exists, so none is applied automatically.
public final class SiteLinkAnswers {

    private SiteLinkAnswers() {
    }

    /// Returns the missing links that a verdict needs. A site that lacks no particular link may have one to any other site.
    public static List<Pair> of(Facts facts, ElementId site) {
        List<Pair> missing = MissingSiteLinks.of(facts).all().stream().filter(pair -> pair.second().id().equals(site)).toList();
        return !missing.isEmpty() ? missing : facts.topology().find(site, Site.class).stream()
                .flatMap(own -> facts.topology().all(Site.class).filter(other -> !other.equals(own)).map(other -> new Pair(other, own)))
                .toList();
    }

    public static Edit edit(Pair pair) {
        return Edit.of("Add the link between " + pair.names(),
                design -> Edit.put("", SiteLinks.between(pair.first(), pair.second(), new Fresh(design, Design.EMPTY))).apply(design));
    }
}
