package org.quorate.rules.quorum;

import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.votes.Votes;
import org.quorate.finding.Severity;
import org.quorate.model.ClusterNode;
import org.quorate.rules.BuiltInRule;
import org.quorate.rules.FixExemption;
import org.quorate.rules.Problem;
import org.quorate.rules.Remedy;
import org.quorate.text.Count;

final class Quo15ExpectedVotesOverride extends BuiltInRule {

    Quo15ExpectedVotesOverride() {
        super(declare("QUO-15").fixExemption(FixExemption.PROTECTS_DATA));
    }

    @Override
    public Stream<Problem> check(Facts facts) {
        Votes votes = facts.votes();
        int sum = votes.nodeVotes() + votes.device();
        if (votes.expected() == sum || facts.nodes().clusterNodes().isEmpty()) {
            return Stream.empty();
        }
        Problem found = Problem.of("expected_votes is %d, but the cluster has %s.".formatted(votes.expected(), Count.of(sum, "vote")))
                .at("expected_votes")
                .because(votes.twoNode() ? "With two_node, one vote is enough for quorum regardless of expected_votes."
                        : "Corosync calculates a quorum of %d from this value, so %s.".formatted(votes.quorum(), votes.expected() < sum
                                ? "a minority of the nodes may have quorum" : "the cluster may lose quorum too early or never reach it"));
        // without a node list corosync has nothing else to go by
        Problem problem = hasNodeList(facts) ? found.fix(Remedy.removeQuorumOption("expected_votes")) : found;
        return Stream.of(votes.expected() < votes.nodeVotes() || sum < votes.expected() / 2 + 1 ? problem.as(Severity.ERROR) : problem);
    }

    private static boolean hasNodeList(Facts facts) {
        return !facts.topology().cluster().corosync().imported()
                || facts.topology().all(ClusterNode.class).anyMatch(node -> !node.addresses().isEmpty());
    }
}
