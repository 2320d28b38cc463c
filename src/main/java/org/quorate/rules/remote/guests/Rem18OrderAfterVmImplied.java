package org.quorate.rules.remote.guests;

import java.util.List;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.nodes.Node;
import org.quorate.rules.BuiltInRule;
import org.quorate.rules.Problem;
import org.quorate.rules.RequiredInputs;
import org.quorate.rules.ResourceRemedy;

final class Rem18OrderAfterVmImplied extends BuiltInRule {

    Rem18OrderAfterVmImplied() {
        super(declare("REM-18").inputs(RequiredInputs.CIB.andNodes()));
    }

    @Override
    public Stream<Problem> check(Facts facts) {
        return facts.startOrder().orders().stream().flatMap(order -> facts.guests().of(order.then()).stream()
                .filter(remote -> remote.resource().name().equals(order.first()))
                .filter(remote -> isConfined(facts, order.then(), remote.node()))
                .map(remote -> Problem.of(order.name() + " is redundant: " + order.then() + " runs inside VM " + order.first()
                + ", which always starts first.",
                        order.id(), remote.resource().id())
                        .fix(ResourceRemedy.drop(List.of(order)))));
    }

    /// The constraint stops a resource that only prefers the guest node, when the VM stops. Without it, the resource would move.
    private static boolean isConfined(Facts facts, String name, Node guest) {
        return facts.resources().find(name).filter(resource -> facts.locations().allowed(resource).equals(List.of(guest))).isPresent();
    }
}
