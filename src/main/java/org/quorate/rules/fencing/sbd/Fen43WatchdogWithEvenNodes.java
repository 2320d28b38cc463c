package org.quorate.rules.fencing.sbd;

import java.util.Set;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.fencing.availability.FencingMatrix;
import org.quorate.finding.Trait;
import org.quorate.rules.BuiltInRule;
import org.quorate.rules.GoalImpact;
import org.quorate.rules.Problem;
import org.quorate.rules.RequiredInputs;
import org.quorate.rules.RequirementRule;
import org.quorate.rules.TieBreaker;
import org.quorate.simulate.goal.Requirements;

final class Fen43WatchdogWithEvenNodes extends BuiltInRule implements RequirementRule {

    Fen43WatchdogWithEvenNodes() {
        super(declare("FEN-43").inputs(RequiredInputs.CIB.andCorosync()).goalImpact(GoalImpact.SIMULATED));
    }

    @Override
    public Set<Trait> traits(Problem problem) {
        return TieBreaker.traits(problem);
    }

    @Override
    public Stream<Problem> check(Facts facts, Requirements required) {
        int nodes = facts.nodes().clusterNodes().size();
        return nodes <= 2 || nodes % 2 != 0 || facts.topology().quorumDevice().isPresent() || facts.votes().tieBreaker()
                || FencingMatrix.of(facts).byDevice().noneMatch(row -> row.node().isClusterNode() && row.isByWatchdogOnly())
                ? Stream.empty()
                : Stream.of(TieBreaker.problem(nodes + " cluster nodes rely on diskless SBD, but have no quorum device or tie breaker.",
                        "After an even split, neither partition has quorum and every node resets itself.", facts, required));
    }
}
