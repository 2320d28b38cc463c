package org.quorate.rules.resources;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.agents.AgentTrait;
import org.quorate.analysis.Facts;
import org.quorate.analysis.addresses.Addresses;
import org.quorate.model.Bundle;
import org.quorate.model.Clone;
import org.quorate.model.Nv;
import org.quorate.model.Primitive;
import org.quorate.model.Resource;
import org.quorate.model.Score;
import org.quorate.rules.BuiltInRule;
import org.quorate.rules.GoalImpact;
import org.quorate.rules.Problem;
import org.quorate.rules.ResourceRemedy;

/// Some parameters name an address that has to be on the resource's own node: it listens there, or announces it.
final class Res44WhereItsAddressIs extends BuiltInRule {

    private static final Set<String> OWN =
            Set.of("master_ip", "listen_address", "listen_addr", "listen_ip", "listen", "bind_address", "bind_addr",
                    "bind_ip", "bind", "mgmt_address", "portals", "iser_portals", "addr", "nfs_ip", "source_host", "source", "ipaddress",
                    "vip", "ip",
                    "address", "secondary_private_ip", "private_ip_address", "alias_ip");

    Res44WhereItsAddressIs() {
        super(declare("RES-44").warnsOfFailedRecovery().goalImpact(GoalImpact.ANY));
    }

    @Override
    public Stream<Problem> check(Facts facts) {
        if (facts.nodes().all().size() < 2) {
            return Stream.empty();
        }
        List<Brought> addresses = facts.topology().all(Primitive.class)
                .flatMap(each -> FloatingAddress.of(facts, each).filter(Addresses::isNumeric).map(address -> new Brought(each, address))
                        .stream())
                .toList();
        return facts.topology().all(Primitive.class)
                .filter(each -> !facts.isFenceDevice(each) && !facts.isRemoteConnection(each) && !facts.agent(each).mayBe(AgentTrait.DNS))
                .filter(each -> FloatingAddress.of(facts, each).isEmpty())
                .flatMap(user -> user.instanceAttributes().stream().flatMap(set -> set.pairs().stream())
                        .filter(pair -> OWN.contains(pair.name())).distinct()
                        .flatMap(pair -> {
                            Set<String> named = named(pair);
                            return addresses.stream().filter(brought -> named.contains(brought.address()))
                                    .flatMap(brought -> problem(facts, user, pair.name(), brought).stream());
                        }));
    }

    /// An address, and the resource that brings it.
    private record Brought(Primitive by, String address) {
    }

    /// The addresses that a resource has to find on its node.
    static Stream<String> ownAddresses(Primitive user) {
        return user.instanceAttributes().stream().flatMap(set -> set.pairs().stream()).filter(pair -> OWN.contains(pair.name()))
                .flatMap(pair -> named(pair).stream());
    }

    /// The addresses in a value, without their ports.
    private static Set<String> named(Nv pair) {
        return pair.text().stream().flatMap(text -> Stream.of(text.split("[\\s,;]+")))
                .map(text -> Addresses.plain(text.replaceFirst("^\\[(.*)](:\\d+)?$", "$1").replaceFirst("^([0-9.]+):\\d+$", "$1")))
                .collect(Collectors.toSet());
    }

    private static Optional<Problem> problem(Facts facts, Primitive user, String parameter, Brought address) {
        Resource whole = facts.resources().outermost(user);
        Resource brought = facts.resources().outermost(address.by());
        boolean isPromotable = whole instanceof Clone clone && clone.isPromotable();
        if (whole.equals(brought) || brought instanceof Clone || whole instanceof Bundle || whole instanceof Clone && !isPromotable
                || isJoined(facts, whole, brought) || facts.locations().allowed(whole).size() < 2) {
            return Optional.empty();
        }
        if (isPromotable) {
            Promotion promotion = new Promotion(facts, whole);
            return promotion.isBeside(brought) ? Optional.empty() : Optional.of(promotion.remedied(
                    Problem.of("%s needs %s on the promoted node, but %s is not colocated with the promoted role.".formatted(user.name(),
                            address.address(), address.by().name()), address.by().id(), user.id())
                            .withCase("promoted").atValue(address.address())
                            .because("The address is set in %s. If it runs on a replica, clients cannot write.".formatted(parameter)),
                    brought));
        }
        Problem problem = Problem.of("%s uses the IP address of %s but is not colocated with it."
                .formatted(user.name(), address.by().name()),
                user.id(), address.by().id())
                .withCase("not-colocated").at(parameter)
                .because("%s is %s, and the service cannot use that address on a different node."
                        .formatted(parameter, user.parameter(parameter).orElse("")));
        return Optional.of(facts.colocations().apart(whole.name(), brought.name()).isPresent() ? problem
                : problem.fix(
                        ResourceRemedy.colocate("Colocate %s with %s".formatted(whole.name(), brought.name()), whole.name(), brought.name(),
                                Score.INFINITY)));
    }

    /// Whether a colocation of any strength brings them together, in either direction; with instances of a clone only by their role.
    private static boolean isJoined(Facts facts, Resource user, Resource address) {
        return facts.colocations().areTied(user.name(), address.name())
                || facts.colocations().all().stream().filter(each -> each.weight() > 0)
                        .anyMatch(each -> facts.resources().isIn(each.resource(), user) && facts.resources().isIn(each.with(), address)
                                || facts.resources().isIn(each.resource(), address) && facts.resources().isIn(each.with(), user)
                                        && (!(user instanceof Clone) || each.withRole().isPresent()));
    }
}
