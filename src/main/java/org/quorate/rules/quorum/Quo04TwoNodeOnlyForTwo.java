package org.quorate.rules.quorum;

import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.rules.BuiltInRule;
import org.quorate.rules.FixExemption;
import org.quorate.rules.GoalImpact;
import org.quorate.rules.Problem;
import org.quorate.rules.Remedy;
import org.quorate.text.Count;

final class Quo04TwoNodeOnlyForTwo extends BuiltInRule {

    Quo04TwoNodeOnlyForTwo() {
        super(declare("QUO-04").goalImpact(GoalImpact.SIMULATED).fixExemption(FixExemption.PROTECTS_DATA));
    }

    @Override
    public Stream<Problem> check(Facts facts) {
        int nodes = facts.nodes().clusterNodes().size();
        // beside a quorum device corosync does not start at all: QUO-08
        if (nodes == 2 || facts.topology().quorumDevice().isPresent() || !facts.topology().cluster().corosync().isQuorumOptionOn("two_node")) {
            return Stream.empty();
        }
        return Stream.of(Problem.of("two_node is set, but the cluster has %s; expected 2.".formatted(Count.of(nodes, "cluster node")))
                .at("two_node")
                .because("With two_node, a single node has quorum, so several partitions can run the same resources.")
                .fix(Remedy.removeQuorumOption("two_node")));
    }
}
