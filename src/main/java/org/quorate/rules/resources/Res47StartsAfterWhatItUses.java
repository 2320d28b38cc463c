package org.quorate.rules.resources;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.agents.AgentTrait;
import org.quorate.analysis.Facts;
import org.quorate.analysis.agents.Prerequisite;
import org.quorate.analysis.faults.UnmetPrerequisites;
import org.quorate.finding.Severity;
import org.quorate.model.CibBoolean;
import org.quorate.model.Clone;
import org.quorate.model.Group;
import org.quorate.model.OrderConstraint;
import org.quorate.model.Primitive;
import org.quorate.model.Resource;
import org.quorate.model.edit.Edit;
import org.quorate.rules.BuiltInRule;
import org.quorate.rules.FixExemption;
import org.quorate.rules.GoalImpact;
import org.quorate.rules.Problem;
import org.quorate.rules.Remedy;
import org.quorate.rules.ResourceRemedy;

final class Res47StartsAfterWhatItUses extends BuiltInRule {

    Res47StartsAfterWhatItUses() {
        super(declare("RES-47").warnsOfFailedRecovery().goalImpact(GoalImpact.RESTART).caseImpact(GoalImpact.KNOWN_FAULT, "unordered")
                .fixExemption(FixExemption.PROTECTS_DATA));
    }

    @Override
    public Stream<Problem> check(Facts facts) {
        return Stream.concat(Stream.concat(new UnmetPrerequisites(facts).unordered().map(need -> problem(facts, need)), unmounted(facts)),
                facts.topology().all(Group.class).flatMap(group -> sapBeforeAddress(facts, group).stream()));
    }

    /// An order that holds for the start alone lets a file system be taken from under its user.
    private static Stream<Problem> unmounted(Facts facts) {
        List<OrderConstraint> orders = facts.startOrder().orders();
        return orders.stream().filter(order -> order.symmetrical().filter(CibBoolean::isFalse).isPresent()
                && order.firstAction().orElse("start").equals("start") && order.waitingAction().equals("start"))
                .filter(order -> facts.topology().named(Primitive.class, order.first())
                        .filter(one -> facts.agent(one).is(AgentTrait.LOCAL_MOUNT)).isPresent()
                        && facts.colocations().areTied(order.first(), order.then())
                        && facts.resources().groupOf(order.first()).isEmpty()
                        && orders.stream().noneMatch(other -> other.then().equals(order.first())
                                && other.waitingAction().equals("stop")))
                .map(order -> Problem.of("%s can be unmounted while %s is still running, because %s has symmetrical=false."
                        .formatted(order.first(), order.then(), order.name()), order.id()).withCase("asymmetrical").at("symmetrical"));
    }

    /// An instance of SAP goes by a virtual host name, which stands for the address of its group.
    private static Optional<Problem> sapBeforeAddress(Facts facts, Group group) {
        List<Primitive> members = facts.resources().primitives(group).toList();
        return members.stream()
                .filter(each -> FloatingAddress.of(facts, each).isPresent() || facts.agent(each).is(AgentTrait.ROUTED_ADDRESS))
                .findFirst().flatMap(address -> members
                        .subList(0, members.indexOf(address)).stream().filter(each -> facts.agent(each).is(AgentTrait.VIRTUAL_HOST))
                        .findFirst()
                        .map(sap -> Problem.of("%s starts before %s, which provides the IP address of its virtual host name."
                                .formatted(sap.name(), address.name()), sap.id(), address.id()).withCase("sap-address")
                                .because("The members of group %s start in the listed order.".formatted(group.name()))));
    }

    private static Problem problem(Facts facts, Prerequisite need) {
        Primitive user = need.user();
        Primitive bringer = need.bringer();
        boolean isReversed = facts.startOrder().isBefore(user, bringer);
        Problem problem = Problem.of("%s uses %s but %s before %s, which provides it.".formatted(user.name(), need.what(),
                isReversed ? "starts" : "can start", bringer.name()), user.id(), bringer.id()).withCase("unordered").atValue(need.what());
        Optional<Group> group = facts.resources().groupOf(user.name()).filter(each -> each.members().contains(bringer.name()));
        if (group.isEmpty() || !isReversed) {
            Problem explained = isReversed ? problem.as(Severity.ERROR).because("The ordering constraint is reversed.")
                    : problem.because("No ordering constraint links the two resources, and colocation does not control the start order.");
            return ordering(facts, need, isReversed).map(explained::choice).orElse(explained);
        }
        Problem explained = problem.as(Severity.ERROR).because("The members of group %s start in the listed order."
                .formatted(group.get().name()));
        return isFreeToMove(facts, group.get(), need) ? explained.fix(move(group.get(), user.name(), bringer.name())) : explained;
    }

    /// Adds the missing constraint, or turns the reversed one round. A set or a chain of constraints needs a decision.
    private static Optional<Edit> ordering(Facts facts, Prerequisite need, boolean isReversed) {
        Resource first = facts.resources().outermost(need.bringer());
        Resource then = facts.resources().outermost(need.user());
        if (first.equals(then)) {
            return Optional.empty();
        }
        if (!isReversed) {
            return Optional.of(first instanceof Clone clone && clone.isPromotable()
                    ? ResourceRemedy.startAfterPromotion(then.name(), first.name()) : ResourceRemedy.startAfter(then.name(), first.name()));
        }
        return facts.topology().all(OrderConstraint.class)
                .filter(order -> facts.resources().isIn(order.first(), then) && facts.resources().isIn(order.then(), first)).findFirst()
                .map(order -> Remedy.change("Start %s after %s (reverse %s)".formatted(order.first(), order.then(), order.name()),
                        order.id(), OrderConstraint.class, each -> each.withFirst(order.then()).withThen(order.first())
                                .withActions(order.waitingAction(), order.firstAction().orElse("start"))));
    }

    /// Whether it passes only storage and addresses that do not need it, and no order of its own stands in the way.
    private static boolean isFreeToMove(Facts facts, Group group, Prerequisite need) {
        List<Primitive> between = facts.resources().primitives(group).dropWhile(each -> !each.equals(need.user())).skip(1)
                .takeWhile(each -> !each.equals(need.bringer())).toList();
        return (between.isEmpty() || !Prerequisite.isBringer(facts.agent(need.user()))
                && between.stream().map(facts::agent).allMatch(Prerequisite::isBringer))
                && facts.startOrder().orders().stream()
                        .noneMatch(order -> order.first().equals(need.user().name()) || order.then().equals(need.user().name()));
    }

    private static Edit move(Group group, String user, String bringer) {
        return Remedy.change("Move %s after %s in group %s".formatted(user, bringer, group.name()), group.id(), Group.class, each -> {
            List<String> members = new ArrayList<>(each.members());
            if (members.remove(user)) {
                members.add(members.indexOf(bringer) + 1, user);
            }
            return each.withMembers(members);
        });
    }
}
