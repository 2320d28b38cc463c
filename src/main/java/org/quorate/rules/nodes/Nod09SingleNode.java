package org.quorate.rules.nodes;

import java.util.List;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.failover.ManagementNode;
import org.quorate.analysis.nodes.Node;
import org.quorate.finding.Severity;
import org.quorate.finding.Trait;
import org.quorate.rules.BuiltInRule;
import org.quorate.rules.Coverage;
import org.quorate.rules.Problem;

final class Nod09SingleNode extends BuiltInRule {

    Nod09SingleNode() {
        super(declare("NOD-09").coverage(Coverage.WARNINGS).traits(Trait.TOO_FEW_VOTES));
    }

    @Override
    public Stream<Problem> check(Facts facts) {
        List<Node> nodes = facts.nodes().clusterNodes();
        if (ManagementNode.of(facts).isPresent()) {
            return Stream.of(Problem.of("%s alone manages all remote nodes.".formatted(nodes.getFirst().name()), nodes.getFirst().element())
                    .because("While this node is down, no resource is monitored or recovered.").withCase("manager").as(Severity.INFO));
        }
        return nodes.size() != 1 ? Stream.empty()
                : Stream.of(Problem.of("The cluster has only one cluster node, %s.".formatted(nodes.getFirst().name()), nodes.getFirst().element())
                        .because("If this node fails, the cluster stops, because there is no failover node."));
    }
}
