package org.quorate.compose.drop;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.nodes.Node;
import org.quorate.compose.Draft;
import org.quorate.compose.Fresh;
import org.quorate.compose.Offer;
import org.quorate.compose.Verdict;
import org.quorate.compose.Words;
import org.quorate.compose.cabling.DirectCableOffers;
import org.quorate.compose.cabling.SiteLinks;
import org.quorate.compose.cabling.Wiring;
import org.quorate.compose.services.FurtherNode;
import org.quorate.compose.services.Location;
import org.quorate.model.ColocationConstraint;
import org.quorate.model.ConstraintNames;
import org.quorate.model.Design;
import org.quorate.model.Element;
import org.quorate.model.ElementId;
import org.quorate.model.Foreign;
import org.quorate.model.Host;
import org.quorate.model.OrderConstraint;
import org.quorate.model.PlaceTree;
import org.quorate.model.Primitive;
import org.quorate.model.Resource;
import org.quorate.model.Score;
import org.quorate.model.Site;
import org.quorate.model.SiteLink;
import org.quorate.model.Switch;
import org.quorate.model.VirtualMachine;

/// Which links may be drawn from one element to another one, and what each states.
public final class Linking {

    private Linking() {
    }

    /// @param facts of the design
    public static Verdict of(Design design, Facts facts, ElementId from, ElementId to) {
        return of(design, facts, from, to, List.of());
    }

    /// @param selection if it contains the object that gets a network or power cable, the others of its kind get one too
    public static Verdict of(Design design, Facts facts, ElementId from, ElementId to, Collection<ElementId> selection) {
        Optional<Element> start = design.topology().find(from);
        Optional<Element> end = design.topology().find(to);
        return start.isPresent() && end.isPresent() ? of(new Draft(design, facts), start.get(), end.get(), selection)
                : Verdict.refused("A line must connect two objects");
    }

    static Verdict of(Draft draft, Element from, Element to) {
        return of(draft, from, to, List.of());
    }

    private static Verdict of(Draft draft, Element from, Element to, Collection<ElementId> selection) {
        if (from.id().equals(to.id())) {
            return Verdict.refused("A line must connect two different objects");
        }
        if (from instanceof Primitive device && draft.topology().isFenceDevice(device)) {
            return new FenceLinking(draft, device).to(to);
        }
        if (to instanceof Primitive device && draft.topology().isFenceDevice(device)) {
            return backwards(draft, from, device);
        }
        Optional<Verdict> storage = StorageLinking.of(draft, from, to);
        if (storage.isPresent()) {
            return storage.get();
        }
        if (from instanceof Site here && to instanceof Site there) {
            return sites(draft, here, there);
        }
        if (from instanceof Switch && to instanceof Switch) {
            return switches(draft, from, to);
        }
        if (from instanceof Host one && to instanceof Host other) {
            return DirectCableOffers.between(draft, one, other);
        }
        Optional<Resource> resource = draft.placedWith(from);
        if (resource.isPresent()) {
            return ofResource(draft, from, resource.get(), to, selection);
        }
        return new Wiring(draft, selection).of(from, to)
                .orElseGet(() -> Verdict.refused("You cannot connect " + Words.a(draft, from) + " to " + Words.a(draft, to)));
    }

    /// Between two sites, the line can also be a site link.
    private static Verdict switches(Draft draft, Element from, Element to) {
        Verdict uplink = new Wiring(draft, List.of()).of(from, to).orElseThrow();
        PlaceTree places = PlaceTree.of(draft.topology());
        List<Site> sites = Stream.of(from, to).flatMap(device -> draft.topology().find(places.site(device), Site.class).stream()).distinct().toList();
        if (sites.size() < 2) {
            return uplink;
        }
        Offer link = sites(draft, sites.getFirst(), sites.getLast()).choices().getFirst();
        String effect = "A site link connects " + sites.getFirst().name() + " and " + sites.getLast().name();
        return new Verdict.Offers(Stream.concat(uplink.choices().stream(), Stream.of(new Offer(effect, link.edit(), link.shows()))).toList());
    }

    private static Verdict backwards(Draft draft, Element from, Primitive device) {
        boolean guest = draft.nodeOf(from).filter(node -> node.kind() == Node.Kind.GUEST).isPresent();
        return guest ? Verdict.refused("A guest node cannot run a fence device. Only cluster nodes perform fencing")
                : new FenceLinking(draft, device).to(from);
    }

    private static Verdict ofResource(Draft draft, Element from, Resource resource, Element to, Collection<ElementId> selection) {
        List<Offer> offers = new ArrayList<>();
        draft.nodeOf(to).ifPresent(node -> offers.addAll(locations(draft, from, resource, node)));
        draft.placedWith(to).filter(other -> !other.name().equals(resource.name()))
                .ifPresent(other -> offers.addAll(between(draft, resource, other)));
        if (offers.isEmpty() && from instanceof VirtualMachine) {
            new Wiring(draft, selection).of(from, to).ifPresent(verdict -> offers.addAll(verdict.choices()));
        }
        if (offers.isEmpty()) {
            return Verdict.refused(draft.placedWith(to).isPresent() ? from.name() + " and " + to.name() + " are already placed together"
                    : "You cannot connect " + Words.a(draft, from) + " to " + Words.a(draft, to));
        }
        return new Verdict.Offers(offers);
    }

    /// what a drop would offer, and the opposite
    private static List<Offer> locations(Draft draft, Element from, Resource resource, Node node) {
        FurtherNode further = new FurtherNode(draft, resource, node);
        if (further.hasNodes()) {
            return further.linkOffers(from.name(), from.id());
        }
        Verdict dropped = Relocation.of(draft.design(), draft.facts(), List.of(from.id()), Optional.of(node.machine().orElse(node.element())));
        Location location = new Location(draft, resource.name(), draft.fresh());
        return Stream.concat(dropped.choices().stream(), Stream.of(location.avoiding(from.name(), node.name(), from.id()))).toList();
    }

    private static List<Offer> between(Draft draft, Resource first, Resource second) {
        return List.of(order(draft, first, second), order(draft, second, first), colocation(draft, first, second, Score.INFINITY),
                colocation(draft, first, second, Score.MINUS_INFINITY));
    }

    private static Offer order(Draft draft, Resource first, Resource then) {
        Fresh fresh = draft.fresh();
        String name = fresh.wanted(ConstraintNames.mandatoryOrder(List.of(first.name(), then.name())));
        return Offer.adding("Order " + first.name() + " before " + then.name(), then.name() + " starts after " + first.name(),
                List.of(new OrderConstraint(fresh.id(OrderConstraint.class, name), name, first.name(), Optional.empty(), then.name(), Optional.empty(),
                        Optional.empty(), Optional.empty(), Foreign.NONE)));
    }

    static Offer colocation(Draft draft, Resource resource, Resource with, Score score) {
        Fresh fresh = draft.fresh();
        boolean together = score.equals(Score.INFINITY);
        String name = fresh.wanted(ConstraintNames.colocation(List.of(resource.name(), with.name()), score));
        String effect = together ? resource.name() + " runs where " + with.name() + " runs" : resource.name() + " never runs where " + with.name() + " runs";
        if (together && draft.topology().elements().contains(resource.id()) && draft.facts().locations().areApart(resource, with)) {
            effect += " (it would stop: no node is eligible for both)";
        }
        return Offer.adding(together ? "Colocate " + resource.name() + " with " + with.name() : "Keep " + resource.name() + " apart from " + with.name(), effect,
                List.of(new ColocationConstraint(fresh.id(ColocationConstraint.class, name), name, resource.name(), Optional.empty(), with.name(),
                        Optional.empty(), Optional.of(score), Optional.empty(), Optional.empty(), Foreign.NONE)));
    }

    static Verdict sites(Draft draft, Site from, Site to) {
        boolean linked = draft.all(SiteLink.class).anyMatch(link -> link.from().equals(from.id()) && link.to().equals(to.id())
                || link.from().equals(to.id()) && link.to().equals(from.id()));
        return Verdict.of(Offer.adding("Connect " + from.name() + " and " + to.name(),
                from.name() + " and " + to.name() + (linked ? " get another link" : " are connected"),
                List.of(SiteLinks.between(from, to, draft.fresh()))));
    }
}
