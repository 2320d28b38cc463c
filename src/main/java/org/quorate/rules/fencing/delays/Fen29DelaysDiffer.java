package org.quorate.rules.fencing.delays;

import java.util.List;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.fencing.availability.FenceDelays;
import org.quorate.analysis.nodes.Node;
import org.quorate.analysis.values.Durations;
import org.quorate.rules.BuiltInRule;
import org.quorate.rules.Coverage;
import org.quorate.rules.Problem;
import org.quorate.rules.RequiredInputs;

final class Fen29DelaysDiffer extends BuiltInRule {

    Fen29DelaysDiffer() {
        super(declare("FEN-29").inputs(RequiredInputs.CIB.andCorosync()).coverage(Coverage.WARNINGS));
    }

    @Override
    public Stream<Problem> check(Facts facts) {
        if (!FenceDelays.of(facts).isRace() || FenceDelays.of(facts).inRace() == 0) {
            return Stream.empty();
        }
        List<Node> nodes = facts.nodes().clusterNodes();
        Problem problem = Problem.of("%s and %s have the same fencing delay."
                .formatted(nodes.getFirst().name(), nodes.getLast().name()),
                nodes.stream().map(Node::element).toList())
                        .because("After a split, both nodes wait %s and can then fence each other at the same time."
                                .formatted(Durations.seconds(FenceDelays.of(facts).inRace())));
        return Stream.of(DelayRemedy.choice(facts, problem, nodes.getFirst(), nodes.getLast()));
    }
}
