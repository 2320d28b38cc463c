package org.quorate.rules.capacity;

import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.quorate.analysis.Capacity;
import org.quorate.analysis.Facts;
import org.quorate.analysis.Node;
import org.quorate.model.Element;
import org.quorate.model.ElementId;
import org.quorate.model.Primitive;
import org.quorate.rules.Coverage;
import org.quorate.rules.Problem;
import org.quorate.rules.Rule;
import org.quorate.simulate.trial.PlacementTrials;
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
        PlacementTrials trials = PlacementTrials.ignoringCapacity(facts);
        MeasuredCapacity measured = new MeasuredCapacity(facts, trials);
        return facts.nodes().clusterNodes().stream().flatMap(node -> lacking(facts, trials, measured, node, writing));
    }

    private static Stream<Problem> lacking(Facts facts, PlacementTrials trials, MeasuredCapacity measured, Node node,
            List<Primitive> writing) {
        List<Primitive> shutOut =
                writing.stream().filter(vm -> !missing(facts, measured, node, vm).isEmpty() && trials.mayRunOn(vm, node)).toList();
        if (shutOut.isEmpty()) {
            return Stream.empty();
        }
        Primitive first = shutOut.getFirst();
        List<String> missing = missing(facts, measured, node, first);
        String written = "VirtualDomain sets the utilization %s on %s".formatted(String.join(", ", missing),
                Names.first(shutOut.stream().map(Element::name).toList(), 3));
        List<ElementId> subjects = Stream.concat(Stream.of(node.element()), shutOut.stream().map(Primitive::id)).toList();
        if (missing.stream().allMatch(name -> measured.isZero(node, name, first))) {
            return Stream.of(Problem.of("%s, but NodeUtilization sets that capacity of %s to 0.".formatted(written, node.name()), subjects)
                    .withCase("measured")
                    .because("NodeUtilization measures this capacity only on Xen, so the node can no longer run these virtual machines.")
                    .fix(AutomaticUtilization.disabling(writing, missing).orElseThrow()));
        }
        return Stream.of(Problem.of("%s, but %s declares no such capacity.".formatted(written, node.name()), subjects)
                .because("An undeclared capacity counts as 0, so the node can no longer run these virtual machines.")
                .fix(AutomaticUtilization.disabling(writing).orElseThrow()));
    }

    private static List<String> missing(Facts facts, MeasuredCapacity measured, Node node, Primitive vm) {
        Set<String> declared = Capacity.amounts(facts.nodes().utilization(node.name())).keySet();
        return AutomaticUtilization.writtenBy(vm).stream()
                .filter(name -> measured.isZero(node, name, vm) || !(declared.contains(name) || measured.provides(node, name, vm)))
                .toList();
    }
}
