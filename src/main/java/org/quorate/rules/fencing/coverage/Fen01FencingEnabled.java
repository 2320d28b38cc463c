package org.quorate.rules.fencing.coverage;

import java.util.Set;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.finding.Trait;
import org.quorate.model.ClusterPart;
import org.quorate.rules.Coverage;
import org.quorate.rules.Problem;
import org.quorate.rules.Remedy;
import org.quorate.rules.RequiredInputs;
import org.quorate.rules.Rule;

final class Fen01FencingEnabled implements Rule {

    @Override
    public String id() {
        return "FEN-01";
    }

    @Override
    public RequiredInputs inputs() {
        return RequiredInputs.CIB.only();
    }

    @Override
    public Coverage coverage() {
        return Coverage.DANGER;
    }

    @Override
    public Set<Trait> traits(Problem problem) {
        return Set.of(Trait.ENABLES_FENCING);
    }

    @Override
    public Set<Trait> suppresses() {
        return Set.of(Trait.NO_FENCE_DEVICE, Trait.UNCOVERED_NODE, Trait.FENCING_METHOD);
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
        return Stream.of(ready ? problem.fix(Remedy.setProperty(property, "true"))
                : problem.because("No node has a fence device yet. Configure one first, or no resource starts once fencing is enabled."));
    }
}
