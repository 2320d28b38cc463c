package org.quorate.rules.quorum;

import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.finding.Trait;
import org.quorate.rules.BuiltInRule;
import org.quorate.rules.Problem;

final class Quo06ColdStartNeedsEveryNode extends BuiltInRule {

    Quo06ColdStartNeedsEveryNode() {
        super(declare("QUO-06").traits(Trait.GENERAL_ADVICE));
    }

    @Override
    public Stream<Problem> check(Facts facts) {
        if (!facts.votes().waitForAll() || facts.nodes().clusterNodes().size() == 1 || facts.votes().expected() < facts.votes().nodeVotes()
                || facts.topology().cluster().property("no-quorum-policy").filter("ignore"::equalsIgnoreCase).isPresent()) {
            return Stream.empty();
        }
        return Stream.of(Problem.of("After a full outage, no resource starts until %s cluster nodes%s have been up at the same time."
                        .formatted(facts.nodes().clusterNodes().size() == 2 ? "both" : "all " + facts.nodes().clusterNodes().size(), facts.topology().quorumDevice().isPresent() ? " and the quorum device" : ""))
                .at(facts.topology().cluster().corosync().quorum().containsKey("wait_for_all") ? "wait_for_all" : "two_node")
                .because(facts.topology().cluster().corosync().quorum().containsKey("wait_for_all")
                        ? "wait_for_all is set. If a node stays down, an operator must unblock quorum manually."
                                : "two_node enables wait_for_all. If a node stays down, an operator must unblock quorum manually."));
    }
}
