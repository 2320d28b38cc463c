package org.quorate.advice.cure;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.quorate.advice.cure.Candidate.Effort;
import org.quorate.model.Element;
import org.quorate.model.ElementId;
import org.quorate.model.NaturalId;
import org.quorate.model.SiteLink;
import org.quorate.model.edit.Edit;

/// Duplicates a failed site link, or joins two sites that were connected only through a failed site.
final class AddSiteLink implements Cure {

    @Override
    public List<Candidate> against(Trouble trouble) {
        List<Candidate> candidates = new ArrayList<>();
        Set<ElementId> neighbours = new LinkedHashSet<>();
        for (SiteLink link : trouble.topology().all(SiteLink.class).filter(each -> !trouble.outage().works(each.id())).toList()) {
            List<ElementId> working = Stream.of(link.from(), link.to()).filter(trouble.outage()::works).toList();
            if (working.size() == 2) {
                candidates.add(adding("a second site link", link, trouble));
            } else {
                neighbours.addAll(working);
            }
        }
        List<ElementId> sites = List.copyOf(neighbours);
        sites.stream().skip(1).filter(other -> !areLinked(sites.getFirst(), other, trouble)).forEach(other -> {
            String name = trouble.name(sites.getFirst()) + "-" + trouble.name(other);
            SiteLink direct = new SiteLink(id(name, trouble), name, sites.getFirst(), other, Optional.empty());
            candidates.add(adding("a direct site link", direct, trouble));
        });
        return candidates;
    }

    private static boolean areLinked(ElementId one, ElementId other, Trouble trouble) {
        return trouble.topology().all(SiteLink.class)
                .anyMatch(link -> link.networks().isEmpty() && List.of(link.from(), link.to()).containsAll(List.of(one, other)));
    }

    private static ElementId id(String name, Trouble trouble) {
        return NaturalId.free(trouble.topology().elements(), SiteLink.class, name);
    }

    private static Candidate adding(String what, SiteLink model, Trouble trouble) {
        String name = trouble.freeName(model.name());
        SiteLink link = new SiteLink(id(name, trouble), name, model.from(), model.to(), model.roundTrip(), model.networks());
        String label = "Add %s between %s and %s".formatted(what, trouble.name(link.from()), trouble.name(link.to()));
        ElementId shown = trouble.topology().find(model.id()).map(Element::id).orElse(link.from());
        return new Candidate(Edit.put(label, link), Optional.of(shown), Effort.EQUIPMENT);
    }
}
