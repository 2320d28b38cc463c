package org.quorate.rules.fencing.coverage;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.fencing.FenceDevice;
import org.quorate.analysis.fencing.availability.FencingMatrix;
import org.quorate.analysis.nodes.Node;
import org.quorate.finding.Trait;
import org.quorate.model.Host;
import org.quorate.model.edit.Edit;
import org.quorate.rules.BuiltInRule;
import org.quorate.rules.Coverage;
import org.quorate.rules.Problem;
import org.quorate.rules.fencing.FenceRemedy;

final class Fen04RemoteNodesCovered extends BuiltInRule {

    Fen04RemoteNodesCovered() {
        super(declare("FEN-04").coverage(Coverage.FENCING).traits(Trait.UNCOVERED_NODE).suppresses(Trait.FENCING_METHOD));
    }

    @Override
    public Stream<Problem> check(Facts facts) {
        List<FenceDevice> withOwnList = ListConflict.candidates(facts);
        return facts.nodes().of(Node.Kind.REMOTE).filter(facts.fencing()::leavesOut)
                .map(node -> ListConflict.explain(problem(facts, node), withOwnList, node.name()));
    }

    @Override
    public Optional<String> missing(Facts facts) {
        return FencingMatrix.of(facts).unconfirmed(node -> node.kind() == Node.Kind.REMOTE).filter(_ -> check(facts).findAny().isEmpty());
    }

    private static Problem problem(Facts facts, Node node) {
        Problem problem = Problem.of("Remote node " + node.name() + " has no enabled fence device.", node.element())
                .because("If the node fails, it cannot be fenced and its resources cannot be recovered.");
        boolean usesUnfencing = facts.fencing().devices().stream()
                .anyMatch(device -> device.primitive().meta("provides").filter("unfencing"::equals).isPresent());
        if (usesUnfencing) {
            problem = problem.because("The node cannot be unfenced either, so resources that require unfencing wait for it.");
        }
        if (node.machine().isEmpty() && facts.topology().all(Host.class).anyMatch(host -> host.name().equals(node.name()))) {
            problem = problem.because("The node is not assigned to the host with the same name: its connection resource lacks machine: "
                    + node.name() + ".");
        }
        for (Edit edit : FenceRemedy.cover(facts, node)) {
            problem = problem.fix(edit);
        }
        return problem;
    }
}
