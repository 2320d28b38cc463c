package org.quorate.rules.quorum;

import java.util.Set;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.finding.Trait;
import org.quorate.rules.BuiltInRule;
import org.quorate.rules.Problem;
import org.quorate.rules.RequirementRule;
import org.quorate.rules.TieBreaker;
import org.quorate.simulate.goal.Requirements;

final class Quo19EvenNumberNeedsTieBreaker extends BuiltInRule implements RequirementRule {

    Quo19EvenNumberNeedsTieBreaker() {
        super(declare("QUO-19"));
    }

    @Override
    public Set<Trait> traits(Problem problem) {
        return TieBreaker.traits(problem);
    }

    @Override
    public Stream<Problem> check(Facts facts, Requirements required) {
        int nodes = facts.nodes().clusterNodes().size();
        if (nodes < 4 || nodes % 2 == 1 || facts.topology().quorumDevice().isPresent() || facts.votes().tieBreaker()) {
            return Stream.empty();
        }
        Set<Integer> weights = Set.copyOf(facts.votes().nodes().values());
        if (weights.size() != 1) {
            // With unequal votes, the number of nodes does not decide a split.
            return Stream.empty();
        }
        int half = nodes / 2 * weights.iterator().next();
        if (facts.votes().quorum() <= half) {
            // QUO-15 speaks of an expected_votes that lets both halves go on
            return Stream.empty();
        }
        return Stream.of(TieBreaker.problem("The cluster has an even number of nodes (%d) but no quorum device or tie breaker.".formatted(nodes),
                "After an even split, each partition has %d of %d votes (%d required), so both lose quorum."
                        .formatted(half, facts.votes().expected(), facts.votes().quorum()), facts, required));
    }
}
