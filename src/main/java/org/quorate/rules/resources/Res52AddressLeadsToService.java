package org.quorate.rules.resources;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.quorate.agents.AgentPurpose;
import org.quorate.analysis.Actions;
import org.quorate.analysis.Facts;
import org.quorate.analysis.Resources;
import org.quorate.analysis.ToldAttributes;
import org.quorate.model.Clone;
import org.quorate.model.ColocationConstraint;
import org.quorate.model.Group;
import org.quorate.model.Primitive;
import org.quorate.rules.Problem;
import org.quorate.rules.Rule;

final class Res52AddressLeadsToService implements Rule {

    @Override
    public String id() {
        return "RES-52";
    }

    @Override
    public Stream<Problem> check(Facts facts) {
        return Stream.of(probesAlone(facts), facts.topology().all(Group.class).flatMap(group -> beforeExport(facts, group).stream()),
                facts.colocations().all().stream().flatMap(each -> withAnyInstance(facts, each).stream())).flatMap(each -> each);
    }

    /// A cloud's load balancer sends the clients to the node that answers its health probe.
    private static Stream<Problem> probesAlone(Facts facts) {
        return facts.topology().all(Primitive.class).filter(each -> Set.of("azure-lb", "gcp-ilb").contains(each.agent().type()))
                .filter(probe -> facts.resources().parent(probe.name()).isEmpty() && facts.locations().allowed(probe).size() > 1
                        && facts.locations().of(probe).isEmpty()
                        && facts.topology().all(Primitive.class).anyMatch(each -> FloatingAddress.of(each).isPresent())
                        && facts.colocations().all().stream().noneMatch(each -> each.resources().contains(probe.name())))
                .map(probe -> Problem.of("%s draws the load balancer's clients to its node, and no address runs with it."
                        .formatted(probe.name()), probe.id()).withCase("load-balancer"));
    }

    private static Optional<Problem> beforeExport(Facts facts, Group group) {
        List<Primitive> members = facts.resources().primitives(group).toList();
        List<Primitive> later = members.stream().dropWhile(each -> FloatingAddress.of(each).isEmpty()).toList();
        return later.stream().filter(each -> Set.of("exportfs", "iSCSILogicalUnit").contains(each.agent().type())).findFirst()
                .filter(_ -> facts.topology().all(Primitive.class).noneMatch(each -> each.agent().type().equals("portblock")))
                .map(export -> Problem.of("%s answers clients while %s is not exported.".formatted(later.getFirst().name(), export.name()),
                        group.id())
                        .withCase("before-export").atValue(later.getFirst().name())
                        .because("It starts earlier in %s, and stops later: at each move clients can get %s."
                                .formatted(group.name(),
                                        export.agent().type().equals("exportfs") ? "\"Stale file handle\"" : "I/O errors")));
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
                && resources.primitives(address).allMatch(each -> AgentPurpose.isAddress(each.agent())
                        && !new Promotion(facts, clone).isBefore(each)))
                .map(address -> Problem.of("%s may lead to a replica of %s: %s names no role.".formatted(address.name(), clone.name(),
                        colocation.name()), colocation.id(), address.id()).withCase("no-role"));
    }
}
