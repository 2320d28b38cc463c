package org.quorate.advice.cure;

import java.util.List;
import java.util.Optional;
import org.quorate.advice.cure.Candidate.Effort;
import org.quorate.analysis.paths.Flow;
import org.quorate.model.Site;
import org.quorate.model.edit.Edit;

/// Connects a site to the clients directly, if they reach it only through a site that has failed.
final class AddGateway implements Cure {

    @Override
    public List<Candidate> against(Trouble trouble) {
        if (trouble.cuts().noneMatch(cut -> cut.route().flow().purpose() == Flow.Purpose.CLIENTS)) {
            return List.of();
        }
        Places places = new Places(trouble);
        return trouble.topology().all(Site.class).filter(site -> !site.gateway().orElse(false) && trouble.outage().works(site.id()))
                .filter(site -> places.hasClusterNodes(Optional.of(site.id()))).map(AddGateway::candidate).toList();
    }

    private static Candidate candidate(Site site) {
        Edit edit = Edit.put("Give %s its own gateway to the clients".formatted(site.name()),
                new Site(site.id(), site.name(), Optional.of(true)));
        return new Candidate(edit, Optional.of(site.id()), Effort.EQUIPMENT);
    }
}
