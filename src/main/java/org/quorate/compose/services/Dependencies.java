package org.quorate.compose.services;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.quorate.compose.Draft;
import org.quorate.compose.Fresh;
import org.quorate.compose.Offer;
import org.quorate.model.Bundle;
import org.quorate.model.Clone;
import org.quorate.model.ColocationConstraint;
import org.quorate.model.Constraint;
import org.quorate.model.ConstraintNames;
import org.quorate.model.Foreign;
import org.quorate.model.OrderConstraint;
import org.quorate.model.Resource;
import org.quorate.model.Score;
import org.quorate.model.edit.Edit;
import org.quorate.text.Ranges;

/// Offers the constraints that make resources depend on others. Two lists of equal length, as in a fold, are paired stack by stack.
public final class Dependencies {

    private final Draft draft;
    private final List<Pair> pairs;

    private record Pair(Resource primary, Resource dependent) {
    }

    /// @param primaries  top-level resources
    /// @param dependents other top-level resources
    public Dependencies(Draft draft, List<Resource> primaries, List<Resource> dependents) {
        this.draft = draft;
        Stream<Pair> all = primaries.size() == dependents.size()
                ? IntStream.range(0, primaries.size()).mapToObj(i -> new Pair(primaries.get(i), dependents.get(i)))
                : primaries.stream().flatMap(primary -> dependents.stream().map(dependent -> new Pair(primary, dependent)));
        pairs = all.filter(pair -> !pair.primary().id().equals(pair.dependent().id())).toList();
    }

    /// Returns Order and colocation, Order, Colocation and Anti-colocation, without those that would repeat a constraint.
    public List<Offer> offers() {
        if (pairs.isEmpty()) {
            return List.of();
        }
        Fresh fresh = draft.fresh();
        List<Constraint> orders = lacking(OrderConstraint.class, pair -> List.of(pair.primary().name(), pair.dependent().name()))
                .map(pair -> order(pair, fresh)).toList();
        List<Pair> free = lacking(ColocationConstraint.class, pair -> List.of(pair.dependent().name(), pair.primary().name())).toList();
        List<Constraint> together = free.stream().map(pair -> colocation(pair, Score.INFINITY, fresh)).toList();
        List<Constraint> apart = free.stream().map(pair -> colocation(pair, Score.MINUS_INFINITY, fresh)).toList();
        String primary = names(Pair::primary);
        String dependent = names(Pair::dependent);
        boolean promotes = pairs.stream().map(Pair::primary).anyMatch(Dependencies::isPromotable);
        String state = pairs.stream().map(Pair::primary).allMatch(Dependencies::isPromotable) ? " is promoted" : " runs or is promoted";
        String after = promotes ? primary + state : primary;
        String where = promotes ? after : primary + " runs";
        String stops = free.stream().anyMatch(pair -> draft.facts().locations().areApart(pair.dependent(), pair.primary()))
                ? " (no node is eligible for both)" : "";
        return Stream.of(
                offer("Order and colocation", "%s starts after %s, on the same node%s".formatted(dependent, after, stops),
                        orders.isEmpty() || together.isEmpty() ? List.of() : Stream.concat(orders.stream(), together.stream()).toList()),
                offer("Order", "%s starts after %s".formatted(dependent, after), orders),
                offer("Colocation", "%s runs where %s%s".formatted(dependent, where, stops), together),
                offer("Anti-colocation", "%s never runs where %s".formatted(dependent, where), apart)).flatMap(Optional::stream)
                .toList();
    }

    private Stream<Pair> lacking(Class<? extends Constraint> type, Function<Pair, List<String>> resources) {
        Set<List<String>> existing = draft.topology().all(type).map(Constraint::resources).collect(Collectors.toSet());
        return pairs.stream().filter(pair -> !existing.contains(resources.apply(pair)));
    }

    private String names(Function<Pair, Resource> side) {
        List<String> names = pairs.stream().map(side).map(Resource::name).distinct().toList();
        return names.size() == 1 ? names.getFirst() : "each of " + Ranges.of(names);
    }

    private Optional<Offer> offer(String kind, String effect, List<Constraint> constraints) {
        String label = "Add %s for %s".formatted(kind.toLowerCase(Locale.ROOT), names(Pair::dependent));
        return constraints.isEmpty() ? Optional.empty()
                : Optional.of(
                        new Offer(kind + ": " + effect, Edit.put(label, constraints), constraints.stream().map(Constraint::id).toList()));
    }

    private static boolean isPromotable(Resource resource) {
        return (resource instanceof Clone clone && clone.isPromotable()) || (resource instanceof Bundle bundle && bundle.isPromotable());
    }

    private static Constraint order(Pair pair, Fresh fresh) {
        String name = fresh.wanted(ConstraintNames.order(pair.primary().name(), pair.dependent().name()));
        OrderConstraint order = new OrderConstraint(fresh.id(OrderConstraint.class, name), name, pair.primary().name(), Optional.empty(),
                pair.dependent().name(), Optional.empty(), Optional.empty(), Optional.empty(), Foreign.NONE);
        return isPromotable(pair.primary()) ? order.withActions("promote", "start") : order;
    }

    private static Constraint colocation(Pair pair, Score score, Fresh fresh) {
        String name = fresh.wanted(ConstraintNames.colocation(List.of(pair.dependent().name(), pair.primary().name()), score));
        return new ColocationConstraint(fresh.id(ColocationConstraint.class, name), name, pair.dependent().name(), Optional.empty(),
                pair.primary().name(), Optional.of("Promoted").filter(_ -> isPromotable(pair.primary())), Optional.of(score),
                Optional.empty(),
                Optional.empty(), Foreign.NONE);
    }
}
