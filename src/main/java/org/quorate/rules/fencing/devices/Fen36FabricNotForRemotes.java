package org.quorate.rules.fencing.devices;

import java.util.List;
import java.util.stream.Stream;
import org.quorate.agents.AgentTrait;
import org.quorate.analysis.Facts;
import org.quorate.analysis.fencing.FenceDevice;
import org.quorate.analysis.nodes.Node;
import org.quorate.rules.BuiltInRule;
import org.quorate.rules.GoalImpact;
import org.quorate.rules.Problem;
import org.quorate.rules.fencing.FenceRemedy;

final class Fen36FabricNotForRemotes extends BuiltInRule {

    Fen36FabricNotForRemotes() {
        super(declare("FEN-36").goalImpact(GoalImpact.SIMULATED));
    }

    @Override
    public Stream<Problem> check(Facts facts) {
        List<FenceDevice> reserving =
                facts.fencing().devices().stream().filter(device -> device.behaviour().is(AgentTrait.RESERVATION)).toList();
        return facts.nodes().of(Node.Kind.REMOTE).flatMap(remote -> reserving.stream()
                .filter(device -> device.reach(remote.name()) == FenceDevice.Reach.YES)
                .map(device -> problem(facts, device, remote)));
    }

    /// Without another device, the node cannot be unfenced after the removal either.
    private static Problem problem(Facts facts, FenceDevice device, Node remote) {
        Problem problem = Problem.of(device.name() + " targets remote node " + remote.name() + ", which cannot unfence itself.",
                device.primitive().id(), remote.element()).atValue(remote.name())
                .because("Unfencing must run on the target, and remote nodes cannot execute fence agents.");
        boolean hasOtherDevice = facts.fencing().covering(remote.name()).anyMatch(other -> !other.behaviour().is(AgentTrait.RESERVATION));
        return hasOtherDevice ? FenceRemedy.offerRemoval(problem, facts, device, remote.name()) : problem;
    }
}
