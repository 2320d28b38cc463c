package org.quorate.compose.services;

import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.compose.Fresh;
import org.quorate.model.CibBoolean;
import org.quorate.model.Constraint;
import org.quorate.model.ConstraintNames;
import org.quorate.model.Foreign;
import org.quorate.model.OrderConstraint;
import org.quorate.model.OrderSetConstraint;
import org.quorate.model.Resource;
import org.quorate.text.Sentence;

/// The ordering constraints that delay the start of the selected resources.
public final class StartsAfter extends ConstraintList<OrderConstraint> {

    private static final String START = "start";
    private static final String MANDATORY = "Mandatory";

    public StartsAfter(ResourceSelection selection) {
        super(selection, OrderConstraint.class, "first");
    }

    @Override
    Optional<String> owner(OrderConstraint constraint) {
        boolean fits = constraint.waitingAction().equals(START) && constraint.symmetrical().map(CibBoolean::isTrue).orElse(true)
                && isPlain(constraint.foreign()) && selection.facts().resources().exists(constraint.first());
        return fits ? Optional.of(constraint.then()) : Optional.empty();
    }

    @Override
    String peer(OrderConstraint constraint) {
        return constraint.first();
    }

    @Override
    OrderConstraint withPeer(OrderConstraint constraint, String peer) {
        return constraint.withFirst(peer);
    }

    /// The primaries of colocations come first.
    @Override
    List<String> peers() {
        Set<String> primaries = selection.placed().stream().flatMap(resource -> selection.facts().colocations().followed(resource).stream())
                .map(Resource::name).collect(Collectors.toSet());
        return selection.otherResources().stream().sorted(Comparator.comparing(name -> !primaries.contains(name))).toList();
    }

    @Override
    OrderConstraint create(Resource resource, String peer, Fresh fresh) {
        String name = fresh.wanted(ConstraintNames.order(peer, resource.name()));
        OrderConstraint order = new OrderConstraint(fresh.id(OrderConstraint.class, name), name, peer, Optional.empty(), resource.name(),
                Optional.empty(), Optional.empty(), Optional.empty(), Foreign.NONE);
        return selection.isPromotable(peer) ? order.withActions("promote", START) : order;
    }

    /// `then-action` defaults to `first-action`, so it is written too.
    @Override
    List<Setting> settings(List<OrderConstraint> row) {
        boolean hasRoles = row.stream().allMatch(each -> selection.isPromotable(each.first()));
        return List.of(
                setting("first-action", row,
                        each -> Sentence.capitalised(each.firstAction().filter(action -> !action.isEmpty()).orElse(START)),
                        hasRoles ? List.of("Promote", "Start", "Demote", "Stop") : List.of("Start", "Stop"),
                        (each, action) -> each.withActions(action.toLowerCase(Locale.ROOT), START)),
                setting("kind", row, each -> each.kind().orElse(MANDATORY), List.of(MANDATORY, "Optional", "Serialize"),
                        (each, kind) -> each.withKind(Optional.of(kind))));
    }

    @Override
    Stream<Constraint> affecting() {
        return selection.facts().topology().all(Constraint.class).filter(constraint -> switch (constraint) {
            case OrderConstraint pair -> selection.isMeantBy(pair.then());
            case OrderSetConstraint sets -> sets.resources().stream().anyMatch(selection::isMeantBy);
            default -> false;
        });
    }

    @Override
    String noun() {
        return "ordering constraint";
    }
}
