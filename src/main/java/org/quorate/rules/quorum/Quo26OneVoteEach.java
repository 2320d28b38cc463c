package org.quorate.rules.quorum;

import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.model.ClusterNode;
import org.quorate.rules.BuiltInRule;
import org.quorate.rules.Problem;
import org.quorate.rules.Remedy;

final class Quo26OneVoteEach extends BuiltInRule {

    Quo26OneVoteEach() {
        super(declare("QUO-26"));
    }

    @Override
    public Stream<Problem> check(Facts facts) {
        return facts.topology().all(ClusterNode.class).filter(node -> node.votes().orElse(1) != 1)
                .map(node -> Problem.of("Cluster node %s has %d votes; expected 1.".formatted(node.name(), node.votes().orElse(1)),
                        node.id()).at("quorum_votes")
                        .because(
                                "Quorum (%2$d of %1$d votes) then depends on which nodes fail, not on how many."
                                        .formatted(facts.votes().expected(), facts.votes().quorum()))
                        .fix(Remedy.oneVoteEach()));
    }
}
