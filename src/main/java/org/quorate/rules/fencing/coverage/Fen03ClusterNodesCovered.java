package org.quorate.rules.fencing.coverage;

import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.Node;
import org.quorate.finding.Trait;
import org.quorate.model.edit.Edit;
import org.quorate.rules.Coverage;
import org.quorate.rules.Problem;
import org.quorate.rules.Rule;
import org.quorate.rules.fencing.FenceRemedy;

final class Fen03ClusterNodesCovered implements Rule {

    @Override
    public String id() {
        return "FEN-03";
    }

    @Override
    public Coverage coverage() {
        return Coverage.FENCING;
    }

    @Override
    public Set<Trait> traits(Problem problem) {
        return Set.of(Trait.UNCOVERED_NODE);
    }

    @Override
    public Set<Trait> suppresses() {
        return Set.of(Trait.FENCING_METHOD);
    }

    @Override
    public Stream<Problem> check(Facts facts) {
        return facts.nodes().clusterNodes().stream().filter(facts.fencing()::leavesOut)
                .map(node -> problem(facts, node));
    }

    @Override
    public Optional<String> missing(Facts facts) {
        return facts.fencingMatrix().unconfirmed(node -> node.kind() == Node.Kind.CLUSTER).filter(_ -> check(facts).findAny().isEmpty());
    }

    private static Problem problem(Facts facts, Node node) {
        Problem problem = Problem.of("No enabled fence device covers cluster node " + node.name() + ".", node.element());
        if (node.machine().isEmpty() && facts.nodes().clusterNodes().stream().anyMatch(other -> other.machine().isPresent())) {
            problem = problem.because("It names no machine, and no host is called " + node.name() + ".");
        }
        for (Edit edit : FenceRemedy.cover(facts, node)) {
            problem = problem.fix(edit);
        }
        return problem;
    }
}
