package org.quorate.compose.drop;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.constraints.Colocations.Bond;
import org.quorate.analysis.nodes.Node;
import org.quorate.compose.Draft;
import org.quorate.compose.Fresh;
import org.quorate.compose.Offer;
import org.quorate.compose.Verdict;
import org.quorate.compose.naming.CopyNames;
import org.quorate.compose.services.Location;
import org.quorate.model.Clone;
import org.quorate.model.ColocationConstraint;
import org.quorate.model.Element;
import org.quorate.model.ElementId;
import org.quorate.model.OrderConstraint;
import org.quorate.model.Resource;
import org.quorate.model.Score;
import org.quorate.model.edit.Edit;
import org.quorate.text.Names;

/// Adjusts the mandatory colocations of a resource that is dropped elsewhere. Offers only changes that let the resource run there.
final class ColocationsOnMove {

    private final Draft draft;
    private final Resource resource;
    private final ElementId shows;
    private final Set<String> moving;
    private final List<Bond> bonds;

    /// @param resource one that stands in no other
    /// @param moving   the names of those that are dropped with it
    ColocationsOnMove(Draft draft, Resource resource, ElementId shows, Set<String> moving) {
        this.draft = draft;
        this.resource = resource;
        this.shows = shows;
        this.moving = moving;
        bonds = draft.facts().colocations().bonds(resource).stream()
                .filter(bond -> !(bond.together() && moving.contains(bond.with().name()))).toList();
    }

    /// Whether it runs where another service does.
    boolean follows() {
        return bonds.stream().anyMatch(ColocationsOnMove::isToService);
    }

    private static boolean isToService(Bond bond) {
        return bond.together() && !(bond.with() instanceof Clone);
    }

    /// The offers of a drop on a node, where no colocation stands against them; else those that work.
    ///
    /// @param stating the offers for a resource, as if it were alone
    Verdict onNode(Node node, BiFunction<Resource, Fresh, List<Offer>> stating) {
        List<Offer> alone = stating.apply(resource, draft.fresh());
        List<Bond> against = against(node);
        if (against.isEmpty()) {
            return withFollowers(alone, node);
        }
        String obstacle = "%s cannot %s %s on %s".formatted(resource.name(), against.getFirst().together() ? "run with" : "run apart from",
                against.getFirst().with().name(), node.name());
        String why = against.getFirst().together() ? ", which cannot run there" : ", which runs there";
        List<Offer> offers = new ArrayList<>();
        for (Offer offer : alone) {
            offers.add(offer.and("lose its colocation with " + names(against) + (offers.isEmpty() ? why : ""), released(against)));
        }
        offers.add(1, along(node, stating));
        offers.removeIf(offer -> !mayRun(offer.edit(), node));
        return offers.isEmpty() ? Verdict.refused(obstacle + ": change " + against.getFirst().constraint().name() + " first")
                : withFollowers(offers, node);
    }

    /// Those that must run with it come along: they lose a rule that keeps them on cluster nodes, and who cannot come is named.
    private Verdict withFollowers(List<Offer> offers, Node node) {
        Facts facts = draft.facts();
        List<Resource> held = facts.resources().topLevel().filter(other -> !moving.contains(other.name())
                && facts.colocations().followed(other).contains(resource) && !facts.locations().allows(other, node)).toList();
        if (held.isEmpty()) {
            return new Verdict.Offers(offers);
        }
        Edit release = Edit.remove("", held.stream().filter(_ -> !node.isClusterNode())
                .flatMap(other -> new Location(draft, other.name(), draft.fresh()).keeping().stream()).toList());
        Facts after = Facts.of(release.apply(draft.design()).topology());
        Map<Boolean, List<String>> come = held.stream().collect(Collectors.partitioningBy(other -> after.locations().allows(other, node),
                Collectors.mapping(Resource::name, Collectors.toList())));
        String words = said(come.getOrDefault(true, List.of()), "; %s will also be allowed outside the cluster nodes")
                + said(come.getOrDefault(false, List.of()), "; the colocated %s cannot run there");
        return new Verdict.Offers(
                offers.stream().map(offer -> new Offer(offer.effect() + words, offer.edit().then(release), offer.shows())).toList());
    }

    private static String said(List<String> names, String sentence) {
        return names.isEmpty() ? "" : sentence.formatted(Names.listed(names, 3));
    }

    private List<Bond> against(Node node) {
        return bonds.stream().filter(bond -> excludes(draft.facts(), bond, node)).toList();
    }

    private static boolean excludes(Facts facts, Bond bond, Node node) {
        List<String> places = facts.colocations().places(bond.with(), facts.locations()).stream().map(Node::name).toList();
        return bond.together() ? !places.contains(node.name()) : places.equals(List.of(node.name()));
    }

    private Offer along(Node node, BiFunction<Resource, Fresh, List<Offer>> stating) {
        Fresh fresh = draft.fresh();
        Offer own = stating.apply(resource, fresh).getFirst();
        List<Resource> taken = draft.facts().colocations().followed(resource).stream()
                .filter(other -> !draft.facts().locations().allows(other, node)).toList();
        Edit edit = taken.stream().flatMap(other -> stating.apply(other, fresh).stream().limit(1)).map(Offer::edit)
                .reduce(Edit.of("", design -> design), Edit::then);
        return own.and("move together with " + Names.listed(taken.stream().map(Resource::name).toList(), 3), edit);
    }

    /// It runs with another resource, instead of the services that it has followed. Empty: it does already, or it could not.
    ///
    /// @param node where the other one runs
    Optional<Offer> with(Resource other, Node node) {
        if (other.name().equals(resource.name()) || draft.facts().colocations().followed(resource).contains(other)
                || draft.facts().colocations().followed(other).contains(resource)) {
            return Optional.empty();
        }
        List<Bond> left = bonds.stream()
                .filter(bond -> isToService(bond) || bond.with().equals(other) || excludes(draft.facts(), bond, node)).toList();
        List<Bond> followed = left.stream().filter(Bond::together).toList();
        List<Bond> shunned = left.stream().filter(bond -> !bond.together() && !bond.with().equals(other)).toList();
        Edit edit = Linking.colocation(draft, resource, other, Score.INFINITY).edit().then(released(left))
                .then(reordered(followed, other));
        String effect = resource.name() + " will run with " + other.name() + (followed.isEmpty() ? "" : " instead of " + names(followed))
                + (shunned.isEmpty() ? "" : ", and lose its anti-colocation with " + names(shunned));
        if (!draft.facts().locations().allows(resource, node)) {
            edit = edit.then(new Location(draft, resource.name(), draft.fresh()).freeing(node));
            effect += ", and lose the constraints that ban it from " + node.name();
        }
        return Optional.of(new Offer(effect, edit, List.of(shows))).filter(offer -> mayRun(offer.edit(), node));
    }

    /// An offer that puts it on a node in another way, without the colocations that stand against that.
    Offer freed(Offer offer, Node node) {
        List<Bond> against = against(node);
        return against.isEmpty() ? offer
                : new Offer(offer.effect() + " and loses its colocation with " + names(against), offer.edit().then(released(against)),
                        offer.shows());
    }

    /// What comes from a set, a tag or a template speaks of others too, and stays.
    private Edit released(List<Bond> gone) {
        return Edit.remove("", gone.stream().map(Bond::constraint)
                .filter(pair -> draft.find(pair.id(), ColocationConstraint.class).equals(Optional.of(pair))).map(Element::id).toList());
    }

    /// A plain order with one that it has followed holds with the new one, unless these two have an order already.
    private Edit reordered(List<Bond> followed, Resource other) {
        List<OrderConstraint> old = followed.stream().flatMap(bond -> orders(bond.with())).distinct().toList();
        Edit removal = Edit.remove("", old.stream().map(Element::id).toList());
        return old.stream().filter(order -> Stream.of(order.firstAction(), order.thenAction()).flatMap(Optional::stream)
                .allMatch("start"::equals) && orders(other).findAny().isEmpty()).findFirst().map(order -> {
                    boolean leads = draft.facts().resources().isIn(order.first(), resource);
                    String name = CopyNames.speakingOf(order.name(), leads ? order.then() : order.first(), other.name());
                    Edit put = removal.then(Edit.put("", leads ? order.withThen(other.name()) : order.withFirst(other.name())));
                    return name.equals(order.name()) ? put : put.then(Edit.rename(order.id(), draft.fresh().wanted(name)));
                }).orElse(removal);
    }

    private Stream<OrderConstraint> orders(Resource other) {
        return draft.all(OrderConstraint.class).filter(order -> Stream.of(resource, other)
                .allMatch(end -> order.resources().stream().anyMatch(name -> draft.facts().resources().isIn(name, end))));
    }

    private boolean mayRun(Edit edit, Node node) {
        Facts after = Facts.of(edit.apply(draft.design()).topology());
        return after.resources().find(resource.name()).filter(
                now -> after.locations().allows(now, node) && after.colocations().bonds(now).stream()
                        .filter(bond -> bonds.contains(bond) || !draft.facts().colocations().bonds(resource).contains(bond))
                        .noneMatch(bond -> excludes(after, bond, node)))
                .isPresent();
    }

    private static String names(List<Bond> some) {
        return Names.listed(some.stream().map(bond -> bond.with().name()).distinct().toList(), 3);
    }
}
