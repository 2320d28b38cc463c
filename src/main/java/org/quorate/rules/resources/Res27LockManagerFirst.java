package org.quorate.rules.resources;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.quorate.agents.Asset;
import org.quorate.analysis.Facts;
import org.quorate.model.Group;
import org.quorate.model.Primitive;
import org.quorate.model.Resource;
import org.quorate.rules.Problem;
import org.quorate.rules.Rule;
import org.quorate.text.Names;

/// Interleaving is a matter of RES-09.
final class Res27LockManagerFirst implements Rule {

    @Override
    public String id() {
        return "RES-27";
    }

    @Override
    public Stream<Problem> check(Facts facts) {
        List<Primitive> storage = facts.topology().all(Primitive.class).toList();
        return storage.stream().flatMap(user -> facts.agent(user).used(Asset.SERVICE).flatMap(type -> {
            List<Primitive> managers =
                    storage.stream().filter(each -> facts.agent(each).provided(Asset.SERVICE).anyMatch(type::equals)).toList();
            return managers.isEmpty() || managers.stream().anyMatch(manager -> lacking(facts, user, manager).isEmpty()) ? Stream.empty()
                    : Stream.of(problem(user, managers.getFirst(), lacking(facts, user, managers.getFirst())));
        }));
    }

    private static Problem problem(Primitive user, Primitive manager, List<String> lacking) {
        return Problem.of("%s needs %s on its node, and there is no %s.".formatted(user.name(), manager.name(),
                Names.listed(lacking).replace(" and ", " and no ")), user.id(), manager.id());
    }

    private static List<String> lacking(Facts facts, Primitive user, Primitive manager) {
        Resource own = facts.resources().outermost(user);
        Resource others = facts.resources().outermost(manager);
        if (own.equals(others)) {
            return facts.resources().groupOf(user.name()).map(Group::members).filter(members ->
                    members.indexOf(manager.name()) < members.indexOf(user.name())).isPresent() ? List.of() : List.of("order");
        }
        boolean ordered = isJoined(own, others, unit -> facts.startOrder().orders().stream()
                .filter(order -> unit.equals(unit(facts, order.then()))).map(order -> unit(facts, order.first())));
        boolean colocated = isJoined(own, others, unit -> facts.colocations().all().stream().filter(each -> each.weight() > 0)
                .filter(each -> unit.equals(unit(facts, each.resource()))).map(each -> unit(facts, each.with())));
        return Stream.concat(ordered ? Stream.empty() : Stream.of("order"), colocated ? Stream.empty() : Stream.of("colocation")).toList();
    }

    private static String unit(Facts facts, String name) {
        return facts.resources().find(name).map(facts.resources()::outermost).map(Resource::name).orElse(name);
    }

    /// Whether a chain of constraints leads from one resource to another.
    private static boolean isJoined(Resource from, Resource to, Function<String, Stream<String>> next) {
        Set<String> seen = new HashSet<>(Set.of(from.name()));
        Deque<String> open = new ArrayDeque<>(seen);
        while (!open.isEmpty()) {
            next.apply(open.remove()).filter(seen::add).forEach(open::add);
        }
        return seen.contains(to.name());
    }
}
