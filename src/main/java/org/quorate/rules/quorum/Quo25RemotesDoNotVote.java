package org.quorate.rules.quorum;

import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.votes.Votes;
import org.quorate.rules.BuiltInRule;
import org.quorate.rules.GoalImpact;
import org.quorate.rules.Problem;
import org.quorate.rules.Remedy;
import org.quorate.text.Count;

final class Quo25RemotesDoNotVote extends BuiltInRule {

    Quo25RemotesDoNotVote() {
        super(declare("QUO-25").goalImpact(GoalImpact.SIMULATED));
    }

    @Override
    public Stream<Problem> check(Facts facts) {
        Votes votes = facts.votes();
        int all = facts.nodes().all().size();
        int others = all - facts.nodes().clusterNodes().size();
        boolean counted = others > 0 && votes.expected() == votes.nodeVotes() + votes.device() + others;
        if (!counted) {
            return Stream.empty();
        }
        return Stream.of(Problem.of("expected_votes is %d, which includes %s.".formatted(votes.expected(),
                Count.of(others, "remote or guest node")))
                .at("expected_votes")
                .because("Only cluster nodes (%d) and a quorum device vote, so the cluster loses quorum earlier than intended."
                        .formatted(facts.nodes().clusterNodes().size()))
                .fix(Remedy.removeQuorumOption("expected_votes")));
    }
}
