package org.quorate.rules.resources;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.agents.AgentTrait;
import org.quorate.agents.Asset;
import org.quorate.analysis.Facts;
import org.quorate.analysis.nodes.ToldAttributes;
import org.quorate.analysis.resources.Actions;
import org.quorate.analysis.resources.Resources;
import org.quorate.finding.Severity;
import org.quorate.model.Bundle;
import org.quorate.model.Clone;
import org.quorate.model.ColocationConstraint;
import org.quorate.model.Group;
import org.quorate.model.Primitive;
import org.quorate.rules.BuiltInRule;
import org.quorate.rules.Problem;

final class Res52AddressLeadsToService extends BuiltInRule {

    Res52AddressLeadsToService() {
        super(declare("RES-52"));
    }

    @Override
    public Stream<Problem> check(Facts facts) {
        return Stream.of(probesAlone(facts), facts.topology().all(Group.class).flatMap(group -> beforeExport(facts, group).stream()),
                facts.colocations().all().stream().flatMap(each -> withAnyInstance(facts, each).stream()),
                facts.colocations().all().stream().flatMap(each -> beforePromotion(facts, each).stream())).flatMap(each -> each);
    }

    /// A cloud's load balancer sends the clients to the node that answers its health probe.
    private static Stream<Problem> probesAlone(Facts facts) {
        return facts.primitives(AgentTrait.HEALTH_PROBE)
                .filter(probe -> facts.resources().parent(probe.name()).isEmpty() && facts.locations().allowed(probe).size() > 1
                        && facts.locations().of(probe).isEmpty()
                        && facts.topology().all(Primitive.class).anyMatch(each -> FloatingAddress.of(facts, each).isPresent())
                        && facts.colocations().all().stream().noneMatch(each -> each.resources().contains(probe.name())))
                .map(probe -> Problem.of("Load balancer probe %s is not colocated with a floating IP address."
                        .formatted(probe.name()), probe.id())
                        .because("The load balancer can send clients to a node that does not have the address.")
                        .withCase("load-balancer"));
    }

    private static Optional<Problem> beforeExport(Facts facts, Group group) {
        List<Primitive> members = facts.resources().primitives(group).toList();
        List<Primitive> later = members.stream().dropWhile(each -> FloatingAddress.of(facts, each).isEmpty()).toList();
        return later.stream().filter(each -> facts.agent(each).is(AgentTrait.EXPORT)).findFirst()
                .filter(_ -> facts.topology().all(Primitive.class).noneMatch(each -> facts.agent(each).is(AgentTrait.PORT_FILTER)))
                .map(export -> Problem.of("IP address %s starts before export %s and stops after it."
                        .formatted(later.getFirst().name(), export.name()),
                        group.id())
                        .withCase("before-export").atValue(later.getFirst().name())
                        .because("Each time group %s moves, clients can get %s."
                                .formatted(group.name(),
                                        facts.agent(export).claims(Asset.FSID) ? "\"Stale file handle\"" : "I/O errors")));
    }

    /// A promotion that waits for the address is meant so. A DRBD device serves no clients.
    private static Optional<Problem> beforePromotion(Facts facts, ColocationConstraint colocation) {
        Resources resources = facts.resources();
        return resources.find(colocation.with()).map(resources::outermost)
                .filter(primary -> colocation.weight() > 0 && colocation.withRole().filter(Actions::isPromoted).isPresent())
                .filter(primary -> (primary instanceof Clone clone && clone.isPromotable())
                        || (primary instanceof Bundle bundle && bundle.isPromotable()))
                .map(primary -> new Promotion(facts, primary)).filter(promotion -> !promotion.isOfDrbd())
                .flatMap(promotion -> resources.find(colocation.resource()).stream().flatMap(resources::primitives)
                        .filter(each -> facts.agent(each).claims(Asset.ADDRESS)).findFirst()
                        .filter(address -> !promotion.isBefore(address) && !promotion.isOptionallyBefore(address)
                                && !facts.startOrder().isBefore(address, promotion.promoted()))
                        .map(address -> promotion.remedied(Problem
                                .of("%s can start before %s is promoted."
                                        .formatted(address.name(), promotion.promoted().name()), address.id(), colocation.id())
                                .because("Clients can then reach a read-only replica.")
                                .withCase("before-promotion").as(Severity.INFO), address)));
    }

    /// RES-26 speaks of what waits for the promotion.
    private static Optional<Problem> withAnyInstance(Facts facts, ColocationConstraint colocation) {
        Resources resources = facts.resources();
        if (colocation.weight() <= 0 || colocation.withRole().filter(role -> !role.equalsIgnoreCase("Started")).isPresent()
                || !(resources.find(colocation.with()).orElse(null) instanceof Clone clone) || !clone.isPromotable()
                || clone.promotedMax() != 1) {
            return Optional.empty();
        }
        // beside an address for writers, another one may be for readers
        boolean hasRoles = facts.colocations().all().stream().anyMatch(each -> each.resources().contains(clone.name())
                && Stream.concat(each.withRole().stream(), each.role().stream()).anyMatch(Actions::isPromoted));
        return resources.find(colocation.resource()).filter(address -> !hasRoles && !(address instanceof Clone)
                && facts.locations().of(address).stream().flatMap(ToldAttributes::asked).findAny().isEmpty()
                && resources.primitives(address).allMatch(each -> facts.agent(each).is(AgentTrait.ADDRESS)
                        && !new Promotion(facts, clone).isBefore(each)))
                .map(address -> new Promotion(facts, clone)
                        .remedied(Problem.of("%s can run on a read-only replica of %s, because %s specifies no role."
                                .formatted(address.name(), clone.name(),
                                        colocation.name()), colocation.id(), address.id()).withCase("no-role"), address));
    }
}
