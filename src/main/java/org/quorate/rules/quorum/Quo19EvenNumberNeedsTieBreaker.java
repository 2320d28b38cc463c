package org.quorate.rules.quorum;

import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.rules.Problem;
import org.quorate.rules.Remedy;
import org.quorate.rules.Rule;

final class Quo19EvenNumberNeedsTieBreaker implements Rule {

    @Override
    public String id() {
        return "QUO-19";
    }

    @Override
    public Stream<Problem> check(Facts facts) {
        int nodes = facts.nodes().clusterNodes().size();
        if (nodes < 4 || nodes % 2 == 1 || facts.topology().quorumDevice().isPresent() || facts.votes().tieBreaker()) {
            return Stream.empty();
        }
        if (facts.votes().quorum() <= nodes / 2) {
            // QUO-15 speaks of an expected_votes that lets both halves go on
            return Stream.empty();
        }
        return Stream.of(Problem.of("The cluster has an even number of nodes (%d) but no quorum device or tie breaker.".formatted(nodes))
                .at("auto_tie_breaker")
                .because("After an even split, each partition has %d of %d votes (%d required), so both lose quorum."
                        .formatted(nodes / 2, facts.votes().expected(), facts.votes().quorum()))
                .fix(Remedy.setQuorumOption("auto_tie_breaker", "1")));
    }
}
