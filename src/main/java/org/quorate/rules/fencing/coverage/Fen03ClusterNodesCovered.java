package org.quorate.rules.fencing.coverage;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.failover.ManagementNode;
import org.quorate.analysis.fencing.FenceDevice;
import org.quorate.analysis.fencing.availability.FencingMatrix;
import org.quorate.analysis.nodes.Node;
import org.quorate.finding.Trait;
import org.quorate.model.edit.Edit;
import org.quorate.rules.BuiltInRule;
import org.quorate.rules.Coverage;
import org.quorate.rules.Problem;
import org.quorate.rules.fencing.FenceRemedy;

final class Fen03ClusterNodesCovered extends BuiltInRule {

    Fen03ClusterNodesCovered() {
        super(declare("FEN-03").coverage(Coverage.FENCING).traits(Trait.UNCOVERED_NODE).suppresses(Trait.FENCING_METHOD));
    }

    @Override
    public Stream<Problem> check(Facts facts) {
        List<FenceDevice> withOwnList = ListConflict.candidates(facts);
        return facts.nodes().clusterNodes().stream().filter(facts.fencing()::leavesOut).filter(_ -> !ManagementNode.runsNoService(facts))
                .map(node -> ListConflict.explain(problem(facts, node), withOwnList, node.name()));
    }

    @Override
    public Optional<String> missing(Facts facts) {
        return FencingMatrix.of(facts).unconfirmed(node -> node.kind() == Node.Kind.CLUSTER).filter(_ -> check(facts).findAny().isEmpty());
    }

    private static Problem problem(Facts facts, Node node) {
        Problem problem = Problem.of(node.name() + " has no enabled fence device.", node.element())
                .because("If the node fails, it cannot be fenced and its resources cannot be recovered.");
        if (node.machine().isEmpty() && facts.nodes().clusterNodes().stream().anyMatch(other -> other.machine().isPresent())) {
            problem = problem.because("The node is not assigned to a host, and no host is named " + node.name() + ".");
        }
        for (Edit edit : FenceRemedy.cover(facts, node)) {
            problem = problem.fix(edit);
        }
        return problem;
    }
}
