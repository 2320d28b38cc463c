package org.quorate.layout.services;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.resources.Resources;
import org.quorate.layout.services.Edge.Kind;
import org.quorate.model.Bundle;
import org.quorate.model.Clone;
import org.quorate.model.ColocationConstraint;
import org.quorate.model.ColocationSetConstraint;
import org.quorate.model.Constraint;
import org.quorate.model.ElementId;
import org.quorate.model.Group;
import org.quorate.model.LocationConstraint;
import org.quorate.model.OrderConstraint;
import org.quorate.model.OrderSetConstraint;
import org.quorate.model.Primitive;
import org.quorate.model.Resource;
import org.quorate.model.ResourceSet;
import org.quorate.model.Score;
import org.quorate.model.TicketConstraint;

/// Reads the dependency graph from the resources and constraints of a design.
///
/// Source: lib/pacemaker/pcmk_sched_ordering.c (`order_rsc_sets`), pcmk_sched_colocation.c (`colocate_rsc_sets`)
final class GraphReading {

    private final Facts facts;
    private final Resources resources;
    private final Map<String, Vertex> vertices = new LinkedHashMap<>();
    /// the key of the box, by the name of each resource in it
    private final Map<String, String> boxes = new HashMap<>();
    private final List<Edge> edges = new ArrayList<>();
    private final Set<List<String>> loops;

    GraphReading(Facts facts, boolean infrastructure) {
        this.facts = facts;
        resources = facts.resources();
        loops = facts.startOrder().cycles().stream().filter(cycle -> !cycle.constraints().isEmpty())
                .map(cycle -> cycle.constraints().getLast()).map(order -> List.of(order.name(), order.first(), order.then()))
                .collect(Collectors.toSet());
        resources.topLevel().filter(resource -> infrastructure || !isInfrastructure(resource)).forEach(this::addBox);
    }

    private boolean isInfrastructure(Resource resource) {
        List<Primitive> primitives = resources.primitives(resource).toList();
        return !primitives.isEmpty() && primitives.stream().allMatch(each -> facts.isFenceDevice(each) || facts.isRemoteConnection(each));
    }

    private void addBox(Resource top) {
        String key = top.id().value();
        Set<ElementId> contents = new LinkedHashSet<>();
        Deque<Resource> open = new ArrayDeque<>(List.of(top));
        while (!open.isEmpty()) {
            Resource part = open.pop();
            if (contents.add(part.id())) {
                boxes.putIfAbsent(part.name(), key);
                Resources.children(part).forEach(child -> resources.find(child).ifPresent(open::add));
                if (part instanceof Primitive primitive) {
                    primitive.machine().ifPresent(contents::add);
                }
            }
        }
        vertices.put(key, new Vertex(key, List.of(top), contents));
    }

    ServiceGraph graph() {
        List<Resource> shown = vertices.values().stream().map(vertex -> vertex.resources().getFirst()).toList();
        facts.topology().all(Constraint.class).forEach(constraint -> {
            switch (constraint) {
                case OrderConstraint order -> add(order);
                case ColocationConstraint colocation -> join(colocation, meant(colocation.with()), meant(colocation.resource()),
                        kind(colocation.weight()),
                        EdgeLabels.ofColocation(colocation.weight(), role(colocation.withRole(), meant(colocation.with())),
                                role(colocation.role(), meant(colocation.resource())), colocation.nodeAttribute()));
                case OrderSetConstraint sets -> add(sets);
                case ColocationSetConstraint sets -> add(sets);
                case LocationConstraint _, TicketConstraint _ -> {
                }
            }
        });
        shown.forEach(this::addHost);
        return new ServiceGraph(vertices.values(), Edge.merged(edges.stream()));
    }

    private void add(OrderConstraint order) {
        join(order, meant(order.first()), meant(order.then()), Kind.ORDER, EdgeLabels.ofOrder(order.firstAction().orElse("start"),
                order.waitingAction(), order.kind().or(() -> Optional.of("optional").filter(_ -> !order.isMandatory()))));
    }

    private void add(OrderSetConstraint order) {
        for (int i = 0; i < order.sets().size(); i++) {
            ResourceSet set = order.sets().get(i);
            Optional<String> kind = set.option("kind").or(order::kind);
            List<String> labels = EdgeLabels.ofOrder(action(set), action(set), kind);
            if (kind.filter("Serialize"::equalsIgnoreCase).isPresent()) {
                gather(order, members(set), Kind.ORDER, labels);
            } else if (set.isSequential()) {
                chain(order, members(set), Kind.ORDER, labels);
            }
            if (i > 0) {
                ResourceSet first = order.sets().get(i - 1);
                List<String> between = new ArrayList<>(EdgeLabels.ofOrder(action(first), action(set), order.kind()));
                if (!first.isRequireAll()) {
                    between.add("after any");
                }
                join(order, first.isRequireAll() ? end(first, List::getLast) : members(first), end(set, List::getFirst), Kind.ORDER,
                        between);
            }
        }
    }

    private static String action(ResourceSet set) {
        return set.option("action").orElse("start");
    }

    private void add(ColocationSetConstraint colocation) {
        int score = colocation.score().map(Score::orZero).orElse(0);
        for (int i = 0; i < colocation.sets().size(); i++) {
            ResourceSet set = colocation.sets().get(i);
            int own = set.option("score").map(text -> new Score(text).orZero()).orElse(score);
            List<String> labels = EdgeLabels.ofColocation(own, role(set), Optional.empty(), Optional.empty());
            List<String> members = members(set);
            if (set.isSequential() && own < 0 && members.size() > 2) {
                gather(colocation, members, kind(own), labels);
            } else if (set.isSequential()) {
                boolean backwards = set.option("ordering").filter(ordering -> !ordering.equalsIgnoreCase("group")).isPresent();
                chain(colocation, backwards ? members.reversed() : members, kind(own), labels);
            }
            if (i > 0) {
                ResourceSet dependent = colocation.sets().get(i - 1);
                join(colocation, end(set, List::getLast), end(dependent, List::getFirst), kind(score),
                        EdgeLabels.ofColocation(score, role(set), role(dependent), Optional.empty()));
            }
        }
    }

    private Optional<String> role(ResourceSet set) {
        return role(set.option("role"), members(set));
    }

    /// A role is shown only for resources that have roles.
    private Optional<String> role(Optional<String> written, List<String> names) {
        return written.filter(_ -> names.stream().flatMap(name -> resources.find(name).stream()).map(resources::outermost)
                .anyMatch(top -> (top instanceof Clone clone && clone.isPromotable())
                        || (top instanceof Bundle bundle && bundle.isPromotable())));
    }

    private static Kind kind(int score) {
        return score < 0 ? Kind.ANTI_COLOCATION : Kind.COLOCATION;
    }

    /// Returns the names of the shown resources that a name in a constraint means.
    private List<String> meant(String name) {
        return resources.meant(name).stream().filter(boxes::containsKey).toList();
    }

    private List<String> members(ResourceSet set) {
        return set.resources().stream().flatMap(name -> meant(name).stream()).toList();
    }

    /// A sequential set meets its neighbour with one end, any other set with all members.
    private List<String> end(ResourceSet set, Function<List<String>, String> end) {
        List<String> members = members(set);
        return set.isSequential() && !members.isEmpty() ? List.of(end.apply(members)) : members;
    }

    private void chain(Constraint constraint, List<String> members, Kind kind, List<String> labels) {
        for (int i = 1; i < members.size(); i++) {
            join(constraint, members.subList(i - 1, i), members.subList(i, i + 1), kind, labels);
        }
    }

    /// Connects members that all constrain each other to one junction.
    private void gather(Constraint constraint, List<String> members, Kind kind, List<String> labels) {
        if (keys(members).size() > 1) {
            junction(constraint, List.of(), members, kind, labels);
        }
    }

    private void join(Constraint constraint, List<String> firsts, List<String> thens, Kind kind, List<String> labels) {
        List<String> from = keys(firsts);
        List<String> to = keys(thens);
        if (from.size() * to.size() > 1) {
            junction(constraint, firsts, thens, kind, labels);
        } else if (from.size() * to.size() == 1) {
            List<String> named = new ArrayList<>(labels);
            member(firsts.getFirst()).ifPresent(name -> named.add("from " + name));
            member(thens.getFirst()).ifPresent(name -> named.add("to " + name));
            edge(constraint, from.getFirst(), to.getFirst(), kind, named, isLoop(constraint, firsts, thens));
        }
    }

    private Optional<String> member(String name) {
        return resources.groupOf(name).map(Group::members).filter(members -> members.size() > 1).map(_ -> name);
    }

    /// An ordering set and a colocation set with the same members share their junction.
    private void junction(Constraint constraint, List<String> firsts, List<String> thens, Kind kind, List<String> labels) {
        String key = "set " + new TreeSet<>(keys(firsts)) + new TreeSet<>(keys(thens));
        Set<ElementId> constraints = new LinkedHashSet<>(vertices.containsKey(key) ? vertices.get(key).contents() : Set.of());
        constraints.add(constraint.id());
        vertices.put(key, new Vertex(key, List.of(), constraints));
        keys(firsts).forEach(first -> edge(constraint, first, key, kind, List.of(), false));
        thens.forEach(
                then -> edge(constraint, key, keys(List.of(then)).getFirst(), kind, labels, isLoop(constraint, firsts, List.of(then))));
    }

    private boolean isLoop(Constraint constraint, List<String> firsts, List<String> thens) {
        return loops.stream()
                .anyMatch(loop -> loop.getFirst().equals(constraint.name()) && firsts.contains(loop.get(1)) && thens.contains(loop.get(2)));
    }

    private List<String> keys(List<String> names) {
        return names.stream().map(name -> Objects.requireNonNull(boxes.get(name))).distinct().toList();
    }

    private void edge(Constraint constraint, String from, String to, Kind kind, List<String> labels, boolean loop) {
        Set<Kind> kinds = EnumSet.of(kind);
        if (loop) {
            kinds.add(Kind.LOOP);
        }
        if (!constraint.resourceSets().isEmpty()) {
            kinds.add(Kind.SET);
        }
        edges.add(new Edge(from, to, kinds, loop ? Stream.concat(Stream.of("loop"), labels.stream()).toList() : labels,
                List.of(constraint.id())));
    }

    /// Connects a resource whose location constraints choose one guest or remote node to the resource of that node.
    private void addHost(Resource resource) {
        Map<String, List<ElementId>> chosen = new HashMap<>();
        for (LocationConstraint location : facts.locations().of(resource)) {
            if (location.place() instanceof LocationConstraint.OnNode(String node, Score score) && score.orZero() > 0) {
                chosen.computeIfAbsent(node, _ -> new ArrayList<>()).add(location.id());
            }
        }
        if (chosen.size() == 1) {
            chosen.forEach((name, constraints) -> facts.nodes().find(name).filter(node -> !node.isClusterNode())
                    .flatMap(node -> facts.topology().find(node.element())).map(host -> boxes.get(host.name()))
                    .ifPresent(
                            host -> edges.add(new Edge(host, resource.id().value(), Set.of(Kind.HOSTS), List.of("hosts"), constraints))));
        }
    }
}
