package org.quorate.rules.capacity;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.capacity.Capacity;
import org.quorate.analysis.capacity.MeasuredCapacity;
import org.quorate.analysis.capacity.MeasuredCapacity.Reading;
import org.quorate.analysis.nodes.Node;
import org.quorate.model.Element;
import org.quorate.model.ElementId;
import org.quorate.model.Primitive;
import org.quorate.rules.BuiltInRule;
import org.quorate.rules.Coverage;
import org.quorate.rules.GoalImpact;
import org.quorate.rules.Problem;
import org.quorate.simulate.trial.PlacementTrials;
import org.quorate.text.Names;

final class Cap06VirtualDomainUtilization extends BuiltInRule {

    Cap06VirtualDomainUtilization() {
        super(declare("CAP-06").coverage(Coverage.NONE).warnsOfFailedRecovery().goalImpact(GoalImpact.RESTART));
    }

    @Override
    public Stream<Problem> check(Facts facts) {
        List<Primitive> writing = Capacity.of(facts).isHeeded() ? AutomaticUtilization.writers(facts) : List.of();
        PlacementTrials trials = PlacementTrials.ignoringCapacity(facts);
        MeasuredCapacity measured = new MeasuredCapacity(facts, trials::startNodes);
        return facts.nodes().clusterNodes().stream().flatMap(node -> lacking(facts, trials, measured, node, writing).stream());
    }

    /// Reports the most certain cause.
    private static Optional<Problem> lacking(Facts facts, PlacementTrials trials, MeasuredCapacity measured, Node node,
            List<Primitive> writing) {
        for (Reading cause : List.of(Reading.NOT_WRITTEN, Reading.ZERO, Reading.UNKNOWN)) {
            List<Primitive> shutOut = writing.stream()
                    .filter(vm -> !missing(facts, measured, node, vm, cause).isEmpty() && trials.mayRunOn(vm, node)).toList();
            if (!shutOut.isEmpty()) {
                return Optional.of(problem(node, cause, missing(facts, measured, node, shutOut.getFirst(), cause), shutOut, writing));
            }
        }
        return Optional.empty();
    }

    private static Problem problem(Node node, Reading cause, List<String> missing, List<Primitive> shutOut, List<Primitive> writing) {
        String written = "VirtualDomain sets the utilization %s on %s".formatted(String.join(", ", missing),
                Names.first(shutOut.stream().map(Element::name).toList(), 3));
        List<ElementId> subjects = Stream.concat(Stream.of(node.element()), shutOut.stream().map(Primitive::id)).toList();
        if (cause == Reading.NOT_WRITTEN) {
            return Problem.of("%s, but %s declares no such capacity.".formatted(written, node.name()), subjects)
                    .because("An undeclared capacity counts as 0, so the node can no longer run these virtual machines.")
                    .fix(AutomaticUtilization.disabling(writing).orElseThrow());
        }
        String zero = "%s, but NodeUtilization sets that capacity of %s to 0".formatted(written, node.name());
        Problem problem = cause == Reading.ZERO
                ? Problem.of(zero + ".", subjects).withCase("measured").because(
                        "NodeUtilization measures this capacity only on Xen, so the node can no longer run these virtual machines.")
                : Problem.of(zero + " unless the node runs Xen.", subjects).withCase("unknown-hypervisor")
                        .because("The hypervisor is not specified. Without Xen, the node can no longer run these virtual machines.");
        return problem.fix(AutomaticUtilization.disabling(writing, missing).orElseThrow());
    }

    private static List<String> missing(Facts facts, MeasuredCapacity measured, Node node, Primitive vm, Reading cause) {
        Map<String, Integer> declared = Capacity.amounts(facts.nodes().utilization(node.name()));
        return AutomaticUtilization.writtenBy(vm).stream().filter(name -> measured.reading(node, name, vm) == cause)
                .filter(name -> switch (cause) {
                    case NOT_WRITTEN -> !declared.containsKey(name);
                    case ZERO -> true;
                    // A value above 0 may be the agent's own measurement on Xen.
                    case UNKNOWN -> declared.getOrDefault(name, 0) == 0;
                    case MEASURED -> false;
                }).toList();
    }
}
