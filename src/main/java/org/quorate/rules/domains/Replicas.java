package org.quorate.rules.domains;

import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.nodes.Node;
import org.quorate.model.Clone;
import org.quorate.model.Primitive;

/// Two virtual machines that hold replicas of one service.
record Replicas(String service, List<Primitive> machines) {

    /// All of a design: what is kept apart, or cloned, and meant for guest nodes.
    static Stream<Replicas> of(Facts facts) {
        return Stream.concat(apart(facts), cloned(facts));
    }

    static Map<String, List<Replicas>> byService(Facts facts) {
        return of(facts).collect(Collectors.groupingBy(Replicas::service, LinkedHashMap::new, Collectors.toList()));
    }

    static List<Primitive> machines(List<Replicas> pairs) {
        return pairs.stream().flatMap(pair -> pair.machines().stream()).distinct().toList();
    }

    Primitive first() {
        return machines.getFirst();
    }

    Primitive second() {
        return machines.getLast();
    }

    /// Whether a colocation keeps their machines apart by an attribute of nodes: the rack, the site.
    boolean areInDifferentPlaces(Facts facts) {
        return facts.colocations().all().stream().filter(each -> each.nodeAttribute().isPresent() && each.weight() < 0)
                .anyMatch(each -> Set.copyOf(List.of(first().name(), second().name()))
                        .equals(Set.copyOf(List.of(each.resource(), each.with()))));
    }

    private static Stream<Replicas> apart(Facts facts) {
        return facts.colocations().constraints().stream().filter(each -> each.weight() < 0)
                .flatMap(each -> pairs(machines(facts, each.resource()), machines(facts, each.with()))
                        .map(pair -> new Replicas(each.resource() + " and " + each.with(), pair)));
    }

    private static Stream<Replicas> cloned(Facts facts) {
        return facts.topology().all(Clone.class).flatMap(clone -> {
            List<Primitive> machines = machines(facts, clone.name());
            return pairs(machines, machines).map(pair -> new Replicas("the instances of " + clone.name(), pair));
        });
    }

    /// the machines of the guest nodes that a resource is meant for; none if it is meant for other nodes too
    private static List<Primitive> machines(Facts facts, String name) {
        List<Node> nodes = facts.resources().find(name).map(resource -> {
            List<Node> preferred = facts.locations().preferred(resource);
            return preferred.isEmpty() ? facts.locations().allowed(resource) : preferred;
        }).orElse(List.of());
        return nodes.stream().allMatch(node -> node.kind() == Node.Kind.GUEST)
                ? nodes.stream().flatMap(node -> facts.topology().find(node.element(), Primitive.class).stream()).toList() : List.of();
    }

    private static Stream<List<Primitive>> pairs(List<Primitive> ones, List<Primitive> others) {
        Set<Set<String>> seen = new HashSet<>();
        return ones.stream()
                .flatMap(one -> others.stream().filter(other -> !one.equals(other) && seen.add(Set.of(one.name(), other.name())))
                        .map(other -> List.of(one, other))).toList().stream();
    }
}
