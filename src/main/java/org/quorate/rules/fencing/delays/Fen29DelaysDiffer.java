package org.quorate.rules.fencing.delays;

import java.util.List;
import java.util.stream.Stream;
import org.quorate.analysis.Durations;
import org.quorate.analysis.Facts;
import org.quorate.analysis.Node;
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
        if (!facts.fenceDelays().isRace() || facts.fenceDelays().inRace() == 0) {
            return Stream.empty();
        }
        List<Node> nodes = facts.nodes().clusterNodes();
        Problem problem = Problem.of("%s and %s have the same fencing delay."
                .formatted(nodes.getFirst().name(), nodes.getLast().name()),
                nodes.stream().map(Node::element).toList())
                        .because("After a split, both nodes wait %s and can then fence each other at the same time."
                                .formatted(Durations.seconds(facts.fenceDelays().inRace())));
        return Stream.of(DelayRemedy.choice(facts, problem, nodes.getFirst(), nodes.getLast()));
    }
}
