package org.quorate.drawing.link;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.drawing.link.LinkEnds.Role;
import org.quorate.drawing.scene.Directory;
import org.quorate.drawing.scene.Link;
import org.quorate.drawing.scene.LinkKind;
import org.quorate.drawing.scene.Scene;
import org.quorate.drawing.scene.Statement;
import org.quorate.drawing.scene.ZoomedArrangement;
import org.quorate.layout.Box;
import org.quorate.layout.BoxId;
import org.quorate.layout.Placed;
import org.quorate.model.ColocationConstraint;
import org.quorate.model.ColocationSetConstraint;
import org.quorate.model.Constraint;
import org.quorate.model.ElementId;
import org.quorate.model.LocationConstraint;
import org.quorate.model.OrderConstraint;
import org.quorate.model.OrderSetConstraint;
import org.quorate.model.Score;
import org.quorate.model.TicketConstraint;

/// Order, colocation and location constraints between what is drawn.
final class ConstraintLinks {

    private final Scene scene;
    private final Directory directory;
    private final ZoomedArrangement seen;
    private final Routes routes;
    private final LinkEnds ends;

    ConstraintLinks(Scene scene, Directory directory, ZoomedArrangement seen, Routes routes) {
        this.scene = scene;
        this.directory = directory;
        this.seen = seen;
        this.routes = routes;
        this.ends = new LinkEnds(scene);
    }

    /// Between what is meant: of tags and templates what they stand for, of sets one line for each dependency that they make.
    Stream<Link> all() {
        Map<ElementId, List<OrderConstraint>> orders = scene.facts().startOrder().orders().stream().collect(Collectors.groupingBy(OrderConstraint::id));
        Map<ElementId, List<ColocationConstraint>> colocations = scene.facts().colocations().all().stream().collect(Collectors.groupingBy(ColocationConstraint::id));
        return scene.facts().topology().all(Constraint.class).flatMap(constraint -> switch (constraint) {
            case OrderConstraint _, OrderSetConstraint _ -> orders(constraint, orders.getOrDefault(constraint.id(), List.of()));
            case ColocationConstraint _, ColocationSetConstraint _ ->
                    colocations.getOrDefault(constraint.id(), List.of()).stream().flatMap(pair -> together(constraint, pair).stream());
            case LocationConstraint location -> location.resources().stream().flatMap(resource -> location(location, resource));
            case TicketConstraint _ -> Stream.<Link>empty();
        });
    }

    private Stream<Link> orders(Constraint constraint, List<OrderConstraint> pairs) {
        return pairs.stream().filter(pair -> !isImplied(pair, pairs)).flatMap(pair -> link(constraint,
                new End(pair.first(), Role.acting(pair.firstAction().orElse("start"))), new End(pair.then(), Role.acting(pair.waitingAction())), LinkKind.ORDER,
                Link.End.NONE, Link.End.TRIANGLE, word(pair), 0, pair.first() + " before " + pair.then()).stream());
    }

    /// `a` before `c` goes without a line where `a` is before `b` and `b` before `c`.
    private static boolean isImplied(OrderConstraint pair, List<OrderConstraint> pairs) {
        Set<String> next = pairs.stream().filter(other -> other.first().equals(pair.first())).map(OrderConstraint::then).collect(Collectors.toSet());
        return pairs.stream().anyMatch(other -> other.then().equals(pair.then()) && next.contains(other.first()));
    }

    private static String word(OrderConstraint pair) {
        return pair.kind().filter(text -> !text.equals("Mandatory"))
                .orElse(pair.thenAction().or(pair::firstAction).filter(text -> !text.equals("start")).orElse(""));
    }

    private Optional<Link> together(Constraint constraint, ColocationConstraint pair) {
        boolean together = pair.weight() >= 0;
        String score = pair.score().map(Score::text).filter(_ -> Math.abs(pair.weight()) < Score.LIMIT).orElse("");
        return link(constraint, new End(pair.resource(), Role.named(pair.role())), new End(pair.with(), Role.named(pair.withRole())),
                together ? LinkKind.COLOCATION : LinkKind.APART,
                together ? Link.End.NONE : Link.End.BAR, together ? Link.End.DIAMOND : Link.End.BAR, score, 1,
                pair.resource() + (together ? " with " : " apart from ") + pair.with());
    }

    private record End(String resource, Role role) {
    }

    private Optional<Link> link(Constraint constraint, End from, End to, LinkKind kind, Link.End start, Link.End end, String label, int lane, String caption) {
        Optional<LinkEnds.Pair> pair = ends.pair(ends.instances(from.resource(), from.role()), ends.instances(to.resource(), to.role()));
        Optional<Placed> source = pair.flatMap(both -> seen.find(both.from().id()));
        Optional<Placed> target = pair.flatMap(both -> seen.find(both.to().id()));
        if (source.isEmpty() || target.isEmpty() || source.equals(target)) {
            return Optional.empty();
        }
        return Optional.of(new Link(id(constraint, from.resource() + " " + to.resource()), kind, caption, Set.of(BoxId.of(constraint.id()), source.get().id(), target.get().id()), new Statement.Whole(constraint.id()),
                routes.beside(source.get(), target.get(), lane), start, end, label(source.get(), target.get(), label)));
    }

    /// What runs nowhere stands so close beside each other that a label would lie on names.
    private String label(Placed from, Placed to, String text) {
        return Stream.of(from, to).anyMatch(placed -> seen.find(placed.parent()).filter(parent -> parent.kind() == Box.Kind.TRAY).isPresent()) ? "" : text;
    }

    /// a constraint of one line is that line
    private static BoxId id(Constraint constraint, String part) {
        boolean single = constraint instanceof OrderConstraint || constraint instanceof ColocationConstraint
                || constraint instanceof LocationConstraint location && location.subject() instanceof LocationConstraint.Named;
        return single ? BoxId.of(constraint.id()) : BoxId.of(constraint.id(), part);
    }

    /// The instance of a resource on a node, else its first one.
    private Optional<Placed> show(String resource, Role role, Optional<Placed> node) {
        List<Placed> instances = ends.instances(resource, role).stream().flatMap(instance -> seen.find(instance.id()).stream()).toList();
        return instances.stream().filter(instance -> node.filter(box -> box.bounds().contains(instance.bounds())).isPresent()).findFirst()
                .or(() -> instances.stream().findFirst());
    }

    /// Drawn where the resource runs elsewhere than on the node it speaks of.
    private Stream<Link> location(LocationConstraint location, String named) {
        if (!(location.place() instanceof LocationConstraint.OnNode(String name, Score score))) {
            return Stream.empty();
        }
        Optional<Placed> target = scene.facts().nodes().find(name).map(directory::box).flatMap(seen::show);
        boolean prefers = score.orZero() >= 0;
        return scene.facts().resources().meant(named).stream().sorted().flatMap(resource -> show(resource, Role.named(location.role()), target).flatMap(source -> target.filter(node -> !node.bounds().contains(source.bounds())).map(node ->
                new Link(id(location, resource), LinkKind.LOCATION, resource + " " + LocationWords.verb(location, score) + " " + name,
                        Set.of(BoxId.of(location.id()), source.id(), node.id()), new Statement.Whole(location.id()), routes.beside(source, node, 2),
                        Link.End.NONE, prefers ? Link.End.SQUARE : Link.End.HOLLOW, label(source, node, score.text())))).stream());
    }
}
