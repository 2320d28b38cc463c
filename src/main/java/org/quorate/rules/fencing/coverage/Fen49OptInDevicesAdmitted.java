package org.quorate.rules.fencing.coverage;

import java.util.List;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.fencing.FenceAgent;
import org.quorate.analysis.fencing.FenceDevice;
import org.quorate.analysis.nodes.Node;
import org.quorate.rules.BuiltInRule;
import org.quorate.rules.GoalImpact;
import org.quorate.rules.Problem;
import org.quorate.rules.ResourceRemedy;

final class Fen49OptInDevicesAdmitted extends BuiltInRule {

    Fen49OptInDevicesAdmitted() {
        super(declare("FEN-49").goalImpact(GoalImpact.SIMULATED));
    }

    @Override
    public Stream<Problem> check(Facts facts) {
        List<String> members = facts.nodes().clusterNodes().stream().map(Node::name).toList();
        if (facts.locations().isSymmetric() || members.isEmpty()) {
            return Stream.empty();
        }
        List<FenceDevice> devices =
                facts.fencing().devices().stream().filter(device -> facts.locations().of(device.primitive()).isEmpty()).toList();
        return devices.stream().map(device -> {
            Problem problem = Problem.of("Fence device " + device.name() + " has no eligible node in this opt-in cluster.",
                    device.primitive().id())
                    .because("symmetric-cluster is false and the device has no location constraint, so no node can use it for fencing.");
            // The watchdog's fix comes last, so that it never becomes the only fencing of a remote node.
            boolean mustWait = device.agent() == FenceAgent.WATCHDOG && devices.stream().anyMatch(each -> each.agent() != device.agent());
            return mustWait ? problem : problem.fix(ResourceRemedy.admit(device.name(), members));
        });
    }
}
