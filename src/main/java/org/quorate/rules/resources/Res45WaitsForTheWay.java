package org.quorate.rules.resources;

import java.util.List;
import java.util.stream.Stream;
import org.quorate.agents.AgentTrait;
import org.quorate.analysis.Facts;
import org.quorate.model.Element;
import org.quorate.model.OrderConstraint;
import org.quorate.model.Resource;
import org.quorate.rules.BuiltInRule;
import org.quorate.rules.Problem;
import org.quorate.text.Count;
import org.quorate.text.Names;

/// A proxy is there to be reached by its address: who waits for the one needs the other.
final class Res45WaitsForTheWay extends BuiltInRule {

    private static final int NAMED = 3;

    Res45WaitsForTheWay() {
        super(declare("RES-45"));
    }

    @Override
    public Stream<Problem> check(Facts facts) {
        return facts.resources().topLevel().filter(whole -> isProxy(facts, whole)).flatMap(proxy -> {
            List<Resource> addresses = facts.resources().topLevel().filter(address -> leadsTo(facts, address, proxy)).toList();
            List<Resource> early = facts.startOrder().orders().stream()
                    .filter(order -> order.isMandatory() && order.waitingAction().equals("start")
                            && facts.resources().isIn(order.first(), proxy))
                    .flatMap(order -> facts.resources().find(order.then()).map(facts.resources()::outermost).stream()).distinct()
                    .filter(service -> !addresses.contains(service)
                            && addresses.stream().noneMatch(address -> isOrdered(facts, address, service, proxy)))
                    .toList();
            return addresses.isEmpty() || early.isEmpty() ? Stream.empty() : Stream.of(problem(proxy, addresses, early));
        });
    }

    private static Problem problem(Resource proxy, List<Resource> addresses, List<Resource> early) {
        return Problem.of(
                "%s %s for load balancer %s but not for %s, which clients use to reach it."
                        .formatted(names(early), Count.form(early.size(), "waits", "wait"),
                                proxy.name(), names(addresses)),
                Stream.concat(early.stream(), addresses.stream()).map(Element::id).toList())
                .because("The service can fail to connect at start.");
    }

    private static String names(List<Resource> resources) {
        return Names.listed(resources.stream().map(Element::name).toList(), NAMED);
    }

    private static boolean isProxy(Facts facts, Resource whole) {
        return facts.resources().primitives(whole).anyMatch(part -> facts.agent(part).is(AgentTrait.PROXY));
    }

    /// Whether it is a floating address, kept where an instance of the proxy runs.
    private static boolean leadsTo(Facts facts, Resource address, Resource proxy) {
        return facts.resources().primitives(address).allMatch(part -> FloatingAddress.of(facts, part).isPresent())
                && facts.colocations().all().stream().filter(each -> each.weight() > 0)
                        .anyMatch(each -> facts.resources().isIn(each.resource(), address) && facts.resources().isIn(each.with(), proxy));
    }

    /// Whether any order, however weak, speaks of the address and what comes after it.
    private static boolean isOrdered(Facts facts, Resource address, Resource service, Resource proxy) {
        return new Promotion(facts, proxy).isAfter(service, address) || new Promotion(facts, proxy).isAfter(address, service)
                || facts.startOrder().orders().stream().filter(order -> facts.resources().isIn(order.first(), address))
                        .map(OrderConstraint::then)
                        .anyMatch(then -> facts.resources().isIn(then, service) || facts.resources().isIn(then, proxy));
    }
}
