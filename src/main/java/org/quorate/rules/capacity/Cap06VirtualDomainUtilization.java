package org.quorate.rules.capacity;

import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.analysis.Capacity;
import org.quorate.analysis.Facts;
import org.quorate.analysis.Node;
import org.quorate.model.Element;
import org.quorate.model.Primitive;
import org.quorate.rules.Coverage;
import org.quorate.rules.Problem;
import org.quorate.rules.Rule;
import org.quorate.text.Names;

final class Cap06VirtualDomainUtilization implements Rule {

    @Override
    public String id() {
        return "CAP-06";
    }

    @Override
    public Coverage coverage() {
        return Coverage.NONE;
    }

    @Override
    public boolean warnsOfFailedRecovery() {
        return true;
    }

    @Override
    public Stream<Problem> check(Facts facts) {
        List<Primitive> writing = facts.capacity().isHeeded() ? AutomaticUtilization.writers(facts) : List.of();
        return writing.isEmpty() ? Stream.empty() : facts.nodes().clusterNodes().stream().flatMap(node -> lacking(facts, node, writing));
    }

    private static Stream<Problem> lacking(Facts facts, Node node, List<Primitive> writing) {
        Set<String> declared = Capacity.amounts(facts.nodes().utilization(node.name())).keySet();
        List<Primitive> shutOut = writing.stream().filter(vm -> facts.locations().allows(vm, node) && !declared.containsAll(AutomaticUtilization.writtenBy(vm))).toList();
        if (shutOut.isEmpty()) {
            return Stream.empty();
        }
        String missing = AutomaticUtilization.writtenBy(shutOut.getFirst()).stream().filter(name -> !declared.contains(name)).collect(Collectors.joining(", "));
        return Stream.of(Problem.of("VirtualDomain sets the utilization %s on %s, but %s declares no such capacity."
                .formatted(missing, Names.first(shutOut.stream().map(Element::name).toList(), 3), node.name()),
                        Stream.concat(Stream.of(node.element()), shutOut.stream().map(Primitive::id)).toList())
                .because("An undeclared capacity counts as 0, so the node can no longer run these virtual machines.")
                .fix(AutomaticUtilization.disabling(writing).orElseThrow()));
    }
}
