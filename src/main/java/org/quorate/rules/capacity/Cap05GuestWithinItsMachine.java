package org.quorate.rules.capacity;

import java.util.Map;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.capacity.Capacity;
import org.quorate.analysis.nodes.Node;
import org.quorate.model.Primitive;
import org.quorate.rules.BuiltInRule;
import org.quorate.rules.Problem;

final class Cap05GuestWithinItsMachine extends BuiltInRule {

    Cap05GuestWithinItsMachine() {
        super(declare("CAP-05"));
    }

    @Override
    public Stream<Problem> check(Facts facts) {
        return facts.nodes().of(Node.Kind.GUEST).flatMap(guest -> facts.topology().find(guest.element(), Primitive.class).stream()
                .flatMap(vm -> larger(facts, guest, vm)));
    }

    private static Stream<Problem> larger(Facts facts, Node guest, Primitive vm) {
        Map<String, Integer> size = Capacity.amounts(vm.utilization());
        return Capacity.amounts(facts.nodes().utilization(guest.name())).entrySet().stream()
                .filter(offer -> size.containsKey(offer.getKey()) && offer.getValue() > size.getOrDefault(offer.getKey(), 0))
                .map(offer ->
                        Problem.of("Guest node %s has a capacity of %d for %s, but its virtual machine %s reserves only %d on the host."
                        .formatted(guest.name(), offer.getValue(), offer.getKey(),
                        vm.name(), size.getOrDefault(offer.getKey(), 0)), vm.id()).at(offer.getKey())
                        .because("Pacemaker can place more resources in the guest node than the virtual machine can run."));
    }
}
