package org.quorate.rules.capacity;

import java.util.List;
import java.util.stream.Stream;
import org.quorate.agents.RuntimeWriters;
import org.quorate.analysis.Facts;
import org.quorate.analysis.capacity.Capacity;
import org.quorate.finding.Severity;
import org.quorate.model.Element;
import org.quorate.model.Primitive;
import org.quorate.rules.BuiltInRule;
import org.quorate.rules.Coverage;
import org.quorate.rules.Problem;
import org.quorate.rules.Remedy;
import org.quorate.text.Count;
import org.quorate.text.Names;

final class Cap02UtilizationNeedsStrategy extends BuiltInRule {

    Cap02UtilizationNeedsStrategy() {
        super(declare("CAP-02").coverage(Coverage.NONE));
    }

    @Override
    public Stream<Problem> check(Facts facts) {
        if (Capacity.of(facts).isHeeded()) {
            return Stream.empty();
        }
        List<Primitive> demanding = facts.resources().all().filter(Primitive.class::isInstance).map(Primitive.class::cast)
                .filter(primitive -> !primitive.utilization().isEmpty()).toList();
        if (demanding.isEmpty()) {
            return Stream.empty();
        }
        Problem problem = Problem.of("%s %s utilization attributes, but placement-strategy is default."
                .formatted(Names.first(demanding.stream().map(Element::name).toList(), 3), Count.form(demanding.size(), "has", "have")),
                demanding.stream().map(Primitive::id).toList()).atCluster("placement-strategy");
        return Stream.of(isOnlyMeasured(facts, demanding)
                ? problem.because("The agent writes these values itself, and no node has a capacity.").as(Severity.INFO)
                : problem.because("Pacemaker ignores utilization and can overcommit the nodes.")
                        .fix(Remedy.setProperty("placement-strategy", "balanced")));
    }

    private static boolean isOnlyMeasured(Facts facts, List<Primitive> demanding) {
        RuntimeWriters writers = new RuntimeWriters(facts.topology());
        return facts.nodes().all().stream().allMatch(node -> facts.nodes().utilization(node.name()).isEmpty())
                && demanding.stream().allMatch(resource -> Capacity.amounts(resource.utilization()).keySet().stream()
                        .allMatch(name -> writers.writesUtilization(resource, name)));
    }
}
