package org.quorate.rules.fencing.delays;

import java.util.List;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.fencing.FenceDevice;
import org.quorate.analysis.fencing.availability.FenceDelays;
import org.quorate.analysis.nodes.Node;
import org.quorate.finding.Trait;
import org.quorate.rules.BuiltInRule;
import org.quorate.rules.Coverage;
import org.quorate.rules.Problem;
import org.quorate.rules.RequiredInputs;
import org.quorate.text.Count;
import org.quorate.text.Names;

final class Fen28TwoNodesNeedDelay extends BuiltInRule {

    Fen28TwoNodesNeedDelay() {
        super(declare("FEN-28").inputs(RequiredInputs.CIB.andCorosync()).coverage(Coverage.WARNINGS)
                .traits(Trait.FENCING_METHOD, Trait.FENCE_RACE));
    }

    @Override
    public Stream<Problem> check(Facts facts) {
        if (!FenceDelays.of(facts).isRace() || FenceDelays.of(facts).inRace() > 0) {
            return Stream.empty();
        }
        List<Node> nodes = facts.nodes().clusterNodes();
        List<String> prompt = nodes.stream().flatMap(FenceDelays.of(facts)::prompt).map(FenceDevice::name).distinct().toList();
        Problem problem = Problem.of("%s and %s can fence each other at the same time: %s."
                .formatted(nodes.getFirst().name(), nodes.getLast().name(),
                FenceDelays.of(facts).longest() == 0 ? "no fence device has a delay"
                        : "%s %s no delay".formatted(Names.listed(prompt, 3), Count.form(prompt.size(), "has", "have"))),
                nodes.stream().map(Node::element).toList())
                .because("After a split, both nodes can be fenced, which stops all resources.");
        return Stream.of(DelayRemedy.choice(facts, problem, nodes.getFirst(), nodes.getLast()));
    }
}
