package org.quorate.rules.quorum;

import java.util.List;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.nodes.Node;
import org.quorate.analysis.votes.Votes;
import org.quorate.rules.BuiltInRule;
import org.quorate.rules.Coverage;
import org.quorate.rules.Problem;
import org.quorate.rules.Remedy;

final class Quo03TwoNodesNeedTieBreaker extends BuiltInRule {

    Quo03TwoNodesNeedTieBreaker() {
        super(declare("QUO-03").coverage(Coverage.QUORUM));
    }

    private static boolean isIgnored(Facts facts) {
        return facts.topology().cluster().property("no-quorum-policy").filter("ignore"::equalsIgnoreCase).isPresent();
    }

    @Override
    public Stream<Problem> check(Facts facts) {
        List<Node> nodes = facts.nodes().clusterNodes();
        Votes votes = facts.votes();
        if (nodes.size() != 2 || votes.twoNode() || votes.tieBreaker() || facts.topology().quorumDevice().isPresent()) {
            return Stream.empty();
        }
        return Stream.of(Problem.of("The two-node cluster of %s and %s has no two_node option, quorum device or tie breaker."
                        .formatted(nodes.getFirst().name(), nodes.getLast().name()), nodes.stream().map(Node::element).toList())
                .because("Quorum requires %d of %d votes, %s.".formatted(votes.quorum(), votes.expected(), isIgnored(facts)
                        ? "so one node can continue alone only because of no-quorum-policy=ignore"
                                : "so the loss of either node stops all resources"))
                .fix(Remedy.setQuorumOption("two_node", "1")));
    }
}
