package org.quorate.advice.cure;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.quorate.advice.cure.Candidate.Effort;
import org.quorate.compose.Fresh;
import org.quorate.compose.cabling.SiteLinks;
import org.quorate.model.Design;
import org.quorate.model.ElementId;
import org.quorate.model.SiteLink;
import org.quorate.model.Topology;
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
                candidates.add(adding("a second site link", copy(link, trouble), link.id(), trouble));
            } else {
                neighbours.addAll(working);
            }
        }
        List<ElementId> sites = List.copyOf(neighbours);
        sites.stream().skip(1).filter(other -> !areLinked(sites.getFirst(), other, trouble)).forEach(
                other -> candidates.add(adding("a direct site link", between(sites.getFirst(), other, trouble), sites.getFirst(),
                        trouble)));
        return candidates;
    }

    private static boolean areLinked(ElementId one, ElementId other, Trouble trouble) {
        return trouble.topology().all(SiteLink.class)
                .anyMatch(link -> link.networks().isEmpty() && List.of(link.from(), link.to()).containsAll(List.of(one, other)));
    }

    private static SiteLink between(ElementId from, ElementId to, Trouble trouble) {
        Topology topology = trouble.topology();
        return SiteLinks.between(topology.find(from).orElseThrow(), topology.find(to).orElseThrow(), new Fresh(trouble.design(),
                Design.EMPTY));
    }

    private static SiteLink copy(SiteLink model, Trouble trouble) {
        SiteLink link = between(model.from(), model.to(), trouble);
        return new SiteLink(link.id(), link.name(), link.from(), link.to(), model.roundTrip(), model.networks());
    }

    private static Candidate adding(String what, SiteLink link, ElementId shown, Trouble trouble) {
        String label = "Add %s between %s and %s".formatted(what, trouble.name(link.from()), trouble.name(link.to()));
        return new Candidate(Edit.put(label, link), Optional.of(shown), Effort.EQUIPMENT);
    }
}
