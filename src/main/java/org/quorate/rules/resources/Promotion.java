package org.quorate.rules.resources;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.quorate.agents.AgentTrait;
import org.quorate.analysis.Facts;
import org.quorate.analysis.failover.DependentNodes;
import org.quorate.analysis.nodes.Node;
import org.quorate.analysis.resources.Actions;
import org.quorate.model.CibBoolean;
import org.quorate.model.Clone;
import org.quorate.model.ColocationConstraint;
import org.quorate.model.Constraint;
import org.quorate.model.Group;
import org.quorate.model.OrderConstraint;
import org.quorate.model.Resource;
import org.quorate.model.edit.Edit;
import org.quorate.rules.Problem;
import org.quorate.rules.ResourceRemedy;
import org.quorate.simulate.eligibility.Admission;

/// What waits for the promotion of a clone, and what runs beside its promoted instance.
///
/// @param promoted the clone, or what else is promoted
record Promotion(Facts facts, Resource promoted) {

    /// Whether it is a DRBD device, which can be written on the node alone where it is promoted.
    boolean isOfDrbd() {
        return facts.resources().primitives(promoted).anyMatch(primitive -> facts.agent(primitive).is(AgentTrait.REPLICATED_DISK))
                && promoted instanceof Clone clone && clone.isPromotable();
    }

    /// Whether one instance is promoted, and not several.
    boolean isOne() {
        return promoted instanceof Clone clone && clone.promotedMax() == 1;
    }

    /// Whether a resource, or one that it is tied to, is colocated with the promoted instance or kept away from it.
    boolean isBeside(Resource resource) {
        return facts.colocations().all().stream().filter(each -> each.withRole().filter(Actions::isPromoted).isPresent())
                .filter(each -> isOf(each.with(), promoted))
                .map(ColocationConstraint::resource).anyMatch(beside -> facts.colocations().areTied(beside, resource.name()));
    }

    /// Whether a chain of orders and groups makes a resource start after the promotion, or stop before the demotion, which implies it.
    boolean isBefore(Resource resource) {
        Set<String> earlier = earlier(resource.name());
        return facts.startOrder().orders().stream().anyMatch(order -> isOf(order.first(), promoted)
                ? isAction(order.firstAction(), "promote") && starts(order) && earlier.contains(order.then())
                : isOf(order.then(), promoted) && isAction(order.firstAction(), "stop") && isAction(order.thenAction(), "demote")
                        && order.symmetrical().filter(CibBoolean::isFalse).isEmpty() && earlier.contains(order.first()));
    }

    /// Whether an optional order makes a resource wait whenever its start and the promotion are both pending.
    boolean isOptionallyBefore(Resource resource) {
        return facts.startOrder().orders().stream().anyMatch(order -> isOf(order.first(), promoted)
                && isAction(order.firstAction(), "promote") && order.waitingAction().equals("start")
                && earlier(resource.name()).contains(order.then()));
    }

    /// Whether a resource is, or waits for, another one.
    boolean isAfter(Resource resource, Resource other) {
        return earlier(resource.name()).contains(other.name());
    }

    /// The single resources that a constraint ties to it: beside an instance, or after the start of all.
    Stream<Resource> tied() {
        return Stream.concat(
                facts.colocations().all().stream()
                        .filter(each -> each.weight() > 0 && each.nodeAttribute().isEmpty() && isOf(each.with(), promoted))
                        .map(ColocationConstraint::resource),
                facts.startOrder().orders().stream().filter(each -> isOf(each.first(), promoted) && each.waitingAction().equals("start"))
                        .map(OrderConstraint::then))
                .flatMap(name -> facts.resources().find(name).map(facts.resources()::outermost).stream())
                .filter(whole -> !(whole instanceof Clone) && !whole.equals(promoted)).distinct();
    }

    /// Whether any constraint speaks of both.
    boolean isJoined(Resource resource) {
        Resource whole = facts.resources().outermost(resource);
        return Stream.<Constraint>concat(facts.colocations().all().stream(), facts.startOrder().orders().stream())
                .map(Constraint::resources)
                .anyMatch(names -> names.stream().anyMatch(name -> isOf(name, promoted))
                        && names.stream().anyMatch(name -> isOf(name, whole)));
    }

    /// With the remedy that makes a resource run beside the promoted instance, unless other constraints are against it.
    Problem placed(Problem problem, Resource resource) {
        Resource whole = facts.resources().outermost(resource);
        return offering(problem, whole, ResourceRemedy.runBesidePromoted(whole.name(), promoted.name()));
    }

    /// With the remedy that makes a resource wait for the promotion and run beside it, unless other constraints are against it.
    Problem remedied(Problem problem, Resource resource) {
        Resource whole = facts.resources().outermost(resource);
        Edit beside = ResourceRemedy.runBesidePromoted(whole.name(), promoted.name());
        Edit after = ResourceRemedy.startAfterPromotion(whole.name(), promoted.name());
        if (isBeside(whole) && !isBefore(resource) && isAddress(whole)) {
            // An order alone changes no placement, so the location constraints can stay.
            return isAgainst(whole) ? problem : problem.fix(after);
        }
        return offering(problem, whole, isBefore(resource) ? beside : isBeside(whole) ? after
                : Edit.of(after.label() + ", and colocate it with the promoted role", after.then(beside)::apply));
    }

    /// An address must also be allowed wherever the clone can be promoted. Its location constraints may be intended, so removing them is a
    /// choice.
    private Problem offering(Problem problem, Resource whole, Edit edit) {
        if (isAgainst(whole)) {
            return problem;
        }
        List<Node> allowed = facts.locations().allowed(whole);
        List<Node> promotable = facts.locations().allowed(promoted);
        List<Node> missing = DependentNodes.missing(facts, whole, promoted, true);
        boolean isConfined = allowed.stream().noneMatch(promotable::contains) || allowed.size() == 1 && promotable.size() > 1;
        if (isAddress(whole) && !missing.isEmpty() && (isConfined || !allowed.containsAll(facts.nodes().clusterNodes()))) {
            return new Admission(facts, whole).releasing(missing).map(release -> problem.choice(release.and(edit))).orElse(problem);
        }
        return isConfined ? problem : problem.fix(edit);
    }

    /// Whether a resource consists only of IP addresses, which need no software or data on their node.
    boolean isAddress(Resource whole) {
        return facts.resources().primitives(whole).allMatch(each -> facts.agent(each).is(AgentTrait.ADDRESS));
    }

    /// Whether the promotion waits for a resource, or a colocation keeps one of the two away from something.
    boolean isAgainst(Resource whole) {
        return whole instanceof Clone || earlier(promoted.name()).contains(whole.name())
                || facts.colocations().all().stream().anyMatch(each -> each.weight() < 0
                        && each.resources().stream().anyMatch(name -> isOf(name, promoted) || isOf(name, whole)));
    }

    private boolean isOf(String name, Resource whole) {
        return facts.resources().isIn(name, whole);
    }

    private static boolean isAction(Optional<String> written, String action) {
        return written.filter(action::equals).isPresent();
    }

    /// A promotion of what is never promoted holds nothing up.
    private boolean starts(OrderConstraint order) {
        String action = order.waitingAction();
        return order.isMandatory() && (action.equals("start")
                || action.equals("promote") && facts.resources().find(order.then()).map(facts.resources()::outermost)
                        .filter(then -> then instanceof Clone clone && clone.isPromotable()).isPresent());
    }

    /// The resource, what it stands in, and all that has to start before it.
    private Set<String> earlier(String resource) {
        Set<String> seen = new LinkedHashSet<>(Set.of(resource));
        Deque<String> open = new ArrayDeque<>(seen);
        while (!open.isEmpty()) {
            String name = open.remove();
            Stream<String> around = facts.resources().parent(name).stream().flatMap(parent -> Stream.concat(Stream.of(parent.name()),
                    parent instanceof Group group ? group.members().subList(0, group.members().indexOf(name)).stream() : Stream.empty()));
            Stream<String> ordered = facts.startOrder().orders().stream().filter(order -> order.then().equals(name) && starts(order))
                    .flatMap(order -> Stream.concat(Stream.of(order.first()), facts.resources().find(order.first()).stream()
                            .flatMap(facts.resources()::primitives).map(Resource::name)));
            Stream.concat(around, ordered).filter(seen::add).forEach(open::add);
        }
        return seen;
    }
}
