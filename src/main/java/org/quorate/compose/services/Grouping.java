package org.quorate.compose.services;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.quorate.compose.Draft;
import org.quorate.compose.Fresh;
import org.quorate.compose.Offer;
import org.quorate.model.ColocationConstraint;
import org.quorate.model.Constraint;
import org.quorate.model.Design;
import org.quorate.model.ElementId;
import org.quorate.model.Foreign;
import org.quorate.model.Group;
import org.quorate.model.OrderConstraint;
import org.quorate.model.Primitive;
import org.quorate.model.Resource;
import org.quorate.model.Score;
import org.quorate.model.edit.Edit;
import org.quorate.text.Count;
import org.quorate.text.Names;

/// Puts resources into a group, and reorders its members.
public final class Grouping {

    private Grouping() {
    }

    /// Groups the resources of each stack, in start order and otherwise in the given order. A group among them takes the others.
    ///
    /// @return empty unless each stack consists of top-level primitives and at most one group
    public static Optional<Offer> of(Draft draft, List<List<ElementId>> stacks) {
        List<List<Resource>> resources = stacks.stream()
                .map(ids -> ids.stream().flatMap(id -> draft.topology().find(id, Resource.class).stream()).toList()).toList();
        if (stacks.isEmpty() || !IntStream.range(0, stacks.size())
                .allMatch(i -> resources.get(i).size() == stacks.get(i).size() && isPossible(draft, resources.get(i)))) {
            return Optional.empty();
        }
        Fresh fresh = draft.fresh();
        List<Offer> offers = resources.stream().map(stack -> group(draft, inStartOrder(draft, stack), fresh)).toList();
        String label = offers.size() == 1 ? offers.getFirst().edit().label() : "Group " + Count.of(offers.size(), "stack");
        return Optional.of(Offer.together(label, label, offers));
    }

    private static boolean isPossible(Draft draft, List<Resource> stack) {
        long groups = stack.stream().filter(Group.class::isInstance).count();
        return groups <= 1 && stack.size() > groups
                && stack.stream().allMatch(each -> draft.facts().resources().parent(each.name()).isEmpty()
                        && (each instanceof Group
                                || (each instanceof Primitive primitive && !draft.topology().isRemoteConnection(primitive))));
    }

    private static List<Resource> inStartOrder(Draft draft, List<Resource> stack) {
        List<Resource> open = new ArrayList<>(stack);
        List<Resource> sorted = new ArrayList<>();
        while (!open.isEmpty()) {
            Resource next = open.stream().filter(each -> open.stream()
                    .noneMatch(other -> !other.id().equals(each.id()) && draft.facts().startOrder().isBefore(other, each))).findFirst()
                    .orElse(open.getFirst());
            open.remove(next);
            sorted.add(next);
        }
        return sorted;
    }

    private static Offer group(Draft draft, List<Resource> stack, Fresh fresh) {
        List<String> members =
                stack.stream().flatMap(each -> each instanceof Group group ? group.members().stream() : Stream.of(each.name())).toList();
        Group group = stack.stream().filter(Group.class::isInstance).map(Group.class::cast).findFirst().orElseGet(() -> {
            String name = fresh.wanted(members.getLast() + "-group");
            return new Group(fresh.id(Group.class, name), name, Optional.empty(), List.of(), List.of(), List.of(), Foreign.NONE);
        }).withMembers(members);
        Set<String> inside = Stream.concat(members.stream(), Stream.of(group.name())).collect(Collectors.toSet());
        List<ElementId> implied =
                draft.topology().all(Constraint.class).filter(each -> isImplied(each) && inside.containsAll(each.resources()))
                        .map(Constraint::id).toList();
        String label = "Group " + Names.listed(stack.stream().map(Resource::name).toList(), 3)
                + (implied.isEmpty() ? "" : ", replacing " + Count.of(implied.size(), "constraint"));
        return new Offer(label, Edit.put(label, group).then(Edit.remove(label, implied)), List.of(group.id()));
    }

    /// Returns whether a group has the effect of a constraint between its members.
    private static boolean isImplied(Constraint constraint) {
        return switch (constraint) {
            case OrderConstraint order ->
                    order.isMandatory() && order.firstAction().orElse("start").equals("start") && order.waitingAction().equals("start");
            case ColocationConstraint colocation -> colocation.weight() >= Score.LIMIT;
            default -> false;
        };
    }

    /// Moves a member of a group by one place; empty: it is no member, or already at that end.
    ///
    /// @param step -1 for an earlier start, 1 for a later one
    public static Optional<Edit> move(Design design, ElementId member, int step) {
        return design.topology().find(member, Primitive.class).map(Primitive::name).flatMap(name -> design.topology().all(Group.class)
                .filter(group -> group.members().contains(name)).findFirst().flatMap(group -> {
                    List<String> members = new ArrayList<>(group.members());
                    int from = members.indexOf(name);
                    if (from + step < 0 || from + step >= members.size()) {
                        return Optional.empty();
                    }
                    Collections.swap(members, from, from + step);
                    return Optional.of(Edit.put("Move %s %s in %s".formatted(name, step < 0 ? "up" : "down", group.name()),
                            group.withMembers(members)));
                }));
    }
}
