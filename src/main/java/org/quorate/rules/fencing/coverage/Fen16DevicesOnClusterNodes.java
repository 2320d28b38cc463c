package org.quorate.rules.fencing.coverage;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.nodes.Node;
import org.quorate.model.LocationConstraint;
import org.quorate.model.Score;
import org.quorate.rules.BuiltInRule;
import org.quorate.rules.GoalImpact;
import org.quorate.rules.Problem;
import org.quorate.rules.ResourceRemedy;

final class Fen16DevicesOnClusterNodes extends BuiltInRule {

    Fen16DevicesOnClusterNodes() {
        super(declare("FEN-16").goalImpact(GoalImpact.SIMULATED));
    }

    @Override
    public Stream<Problem> check(Facts facts) {
        return facts.fencing().devices().stream().flatMap(device -> facts.locations().of(device.primitive()).stream()
                .flatMap(constraint -> wrongNode(facts, constraint).stream()
                        .map(node -> Problem.of(constraint.name() + " places fence device " + device.name() + " on " + node.kind().term()
                                + " " + node.name() + ".",
                                device.primitive().id(), constraint.id())
                                .because("Fence devices run only on cluster nodes, so Pacemaker never starts the device there.")
                                .fix(ResourceRemedy.drop(List.of(constraint))))));
    }

    private static Optional<Node> wrongNode(Facts facts, LocationConstraint constraint) {
        return constraint.place() instanceof LocationConstraint.OnNode(String name, Score score) && score.orZero() > 0
                ? facts.nodes().find(name).filter(node -> !node.isClusterNode()) : Optional.empty();
    }
}
