package org.quorate.rules.fencing.coverage;

import java.util.List;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.fencing.FenceDevice;
import org.quorate.analysis.fencing.availability.FencePaths;
import org.quorate.analysis.fencing.availability.FencingMatrix;
import org.quorate.analysis.nodes.Node;
import org.quorate.finding.Severity;
import org.quorate.rules.BuiltInRule;
import org.quorate.rules.GoalImpact;
import org.quorate.rules.Problem;

final class Fen18ExecutorOtherThanTarget extends BuiltInRule {

    Fen18ExecutorOtherThanTarget() {
        super(declare("FEN-18").goalImpact(GoalImpact.SIMULATED));
    }

    @Override
    public Stream<Problem> check(Facts facts) {
        List<Node> members = facts.nodes().clusterNodes();
        return members.size() < 2 ? Stream.empty() : facts.fencing().devices().stream().flatMap(device -> members.stream()
                .filter(node -> device.reach(node.name()) == FenceDevice.Reach.YES
                        && FencePaths.of(facts).executors(device).equals(List.of(node)))
                .map(node -> Fen17DeviceUsable.withLifting(facts, device, severe(facts, node,
                        Problem.of("Fence device " + device.name() + " can run only on its own target, " + node.name() + ".",
                        device.primitive().id(), node.element())
                        .because("If that node fails, no other node can use the device to fence it.")))));
    }

    /// Where another device fences the node, this one is of no use, and does no harm.
    private static Problem severe(Facts facts, Node node, Problem problem) {
        return FencingMatrix.of(facts).row(node.name()).filter(row -> row.verdict().isPossible()).isPresent()
                ? problem.as(Severity.WARNING) : problem;
    }
}
