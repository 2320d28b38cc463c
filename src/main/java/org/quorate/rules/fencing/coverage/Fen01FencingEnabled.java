package org.quorate.rules.fencing.coverage;

import java.util.List;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.nodes.Node;
import org.quorate.finding.Trait;
import org.quorate.model.ClusterPart;
import org.quorate.rules.BuiltInRule;
import org.quorate.rules.Coverage;
import org.quorate.rules.FixExemption;
import org.quorate.rules.Problem;
import org.quorate.rules.Remedy;
import org.quorate.rules.RequiredInputs;
import org.quorate.text.Count;
import org.quorate.text.Names;

final class Fen01FencingEnabled extends BuiltInRule {

    Fen01FencingEnabled() {
        super(declare("FEN-01").inputs(RequiredInputs.CIB.only()).coverage(Coverage.DANGER).traits(Trait.ENABLES_FENCING)
                .suppresses(Trait.NO_FENCE_DEVICE, Trait.UNCOVERED_NODE, Trait.FENCING_METHOD).fixExemption(FixExemption.PROTECTS_DATA));
    }

    @Override
    public Stream<Problem> check(Facts facts) {
        if (facts.fencing().isEnabled()) {
            return Stream.empty();
        }
        String property = facts.topology().cluster().spelling("stonith-enabled");
        Problem problem = Problem.of("Fencing is disabled for the whole cluster.").at(property)
                .because(property + " is false. Resources of an unreachable node can start twice and corrupt shared data.");
        if (!facts.fencing().isKnown() || facts.topology().cluster().unknown().contains(ClusterPart.NODES)) {
            return Stream.of(problem);
        }
        boolean ready = facts.nodes().clusterNodes().stream().anyMatch(facts.fencing()::isCovered);
        if (ready) {
            return Stream.of(problem.fix(Remedy.setProperty(property, "true")));
        }
        List<String> uncovered = facts.nodes().clusterNodes().stream().map(Node::name).toList();
        if (!facts.fencing().hasMeans() || uncovered.isEmpty()) {
            return Stream.of(facts.fencing().hasMeans() ? problem
                    : problem.because("No node has a fence device yet."));
        }
        return Stream.of(problem.because("%s %s no fence device yet. Configure one first, or a failure of %s blocks recovery."
                .formatted(Names.listed(uncovered, 4), Count.form(uncovered.size(), "has", "have"),
                        Count.form(uncovered.size(), "that node", "one of these nodes"))));
    }
}
