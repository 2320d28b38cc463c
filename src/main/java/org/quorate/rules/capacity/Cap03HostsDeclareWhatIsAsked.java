package org.quorate.rules.capacity;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.capacity.Capacity;
import org.quorate.analysis.capacity.MeasuredCapacity;
import org.quorate.analysis.nodes.Node;
import org.quorate.finding.Severity;
import org.quorate.model.Primitive;
import org.quorate.rules.BuiltInRule;
import org.quorate.rules.GoalImpact;
import org.quorate.rules.Problem;
import org.quorate.simulate.trial.PlacementTrials;

final class Cap03HostsDeclareWhatIsAsked extends BuiltInRule {

    Cap03HostsDeclareWhatIsAsked() {
        super(declare("CAP-03").goalImpact(GoalImpact.SIMULATED));
    }

    @Override
    public Stream<Problem> check(Facts facts) {
        if (!Capacity.of(facts).isHeeded()) {
            return Stream.empty();
        }
        PlacementTrials trials = PlacementTrials.ignoringCapacity(facts);
        MeasuredCapacity measured = new MeasuredCapacity(facts, trials::startNodes);
        return facts.nodes().clusterNodes().stream().flatMap(node -> lacking(facts, trials, measured, node));
    }

    private static Stream<Problem> lacking(Facts facts, PlacementTrials trials, MeasuredCapacity measured, Node node) {
        Set<String> declared = Capacity.amounts(facts.nodes().utilization(node.name())).keySet();
        Map<String, Primitive> asked = new LinkedHashMap<>();
        facts.resources().all().filter(Primitive.class::isInstance).map(Primitive.class::cast)
                .filter(primitive -> !primitive.utilization().isEmpty() && facts.locations().allows(primitive, node))
                .forEach(primitive -> Capacity.amounts(primitive.utilization()).forEach((name, amount) -> {
                    if (amount > 0 && !declared.contains(name) && !asked.containsKey(name) && trials.mayRunOn(primitive, node)) {
                        asked.put(name, primitive);
                    }
                }));
        return asked.entrySet().stream().map(entry -> problem(measured, node, entry.getKey(), entry.getValue()));
    }

    private static Problem problem(MeasuredCapacity measured, Node node, String attribute, Primitive resource) {
        Problem problem = Problem.of("%s requires %s, but %s declares no such capacity.".formatted(resource.name(), attribute, node.name()),
                node.element(), resource.id()).at(attribute);
        return switch (measured.reading(node, attribute, resource)) {
            case MEASURED -> problem.because("NodeUtilization sets this capacity only in the running cluster. Predictions count it as 0.")
                    .withCase("measured").as(Severity.INFO);
            case UNKNOWN -> problem.withCase("unknown-hypervisor")
                    .because("NodeUtilization measures this capacity only on Xen. Without Xen, the resource cannot run on that node.");
            case NOT_WRITTEN, ZERO -> problem.because("An undeclared capacity counts as 0, so the resource cannot run on that node.");
        };
    }
}
