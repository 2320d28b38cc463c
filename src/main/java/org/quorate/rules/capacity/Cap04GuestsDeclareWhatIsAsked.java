package org.quorate.rules.capacity;

import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.capacity.Capacity;
import org.quorate.model.Primitive;
import org.quorate.rules.BuiltInRule;
import org.quorate.rules.GoalImpact;
import org.quorate.rules.Problem;
import org.quorate.simulate.trial.PlacementTrials;

final class Cap04GuestsDeclareWhatIsAsked extends BuiltInRule {

    Cap04GuestsDeclareWhatIsAsked() {
        super(declare("CAP-04").goalImpact(GoalImpact.SIMULATED));
    }

    @Override
    public Stream<Problem> check(Facts facts) {
        PlacementTrials trials = PlacementTrials.ignoringCapacity(facts);
        return Capacity.of(facts).isHeeded() ? facts.resources().all().filter(Primitive.class::isInstance).map(Primitive.class::cast)
                .filter(primitive -> !primitive.utilization().isEmpty()).flatMap(primitive -> lacking(facts, trials, primitive))
                : Stream.empty();
    }

    private static Stream<Problem> lacking(Facts facts, PlacementTrials trials, Primitive primitive) {
        return facts.locations().preferred(primitive).stream().filter(node -> !node.isClusterNode())
                .flatMap(node -> Capacity.amounts(primitive.utilization()).entrySet().stream()
                        .filter(need -> need.getValue() > 0 && !Capacity.amounts(facts.nodes().utilization(node.name())).containsKey(need.getKey()))
                        .filter(_ -> trials.mayRunOn(primitive, node))
                        .map(need -> Problem.of("%s requires %s, but %s %s declares no such capacity."
                                .formatted(primitive.name(), need.getKey(), node.kind().term(), node.name()), primitive.id(), node.element())
                                .at(need.getKey())
                                .because("An undeclared capacity counts as 0, so the resource cannot run on the node that it prefers.")));
    }
}
