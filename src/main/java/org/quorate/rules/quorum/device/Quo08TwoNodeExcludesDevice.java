package org.quorate.rules.quorum.device;

import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.rules.BuiltInRule;
import org.quorate.rules.GoalImpact;
import org.quorate.rules.Problem;
import org.quorate.rules.Remedy;

final class Quo08TwoNodeExcludesDevice extends BuiltInRule {

    Quo08TwoNodeExcludesDevice() {
        super(declare("QUO-08").goalImpact(GoalImpact.SIMULATED));
    }

    @Override
    public Stream<Problem> check(Facts facts) {
        if (!facts.topology().cluster().corosync().isQuorumOptionOn("two_node")) {
            return Stream.empty();
        }
        return facts.topology().quorumDevice().stream()
                .map(device -> Problem.of("two_node is set together with quorum device %s.".formatted(device.name()), device.id())
                        .atCluster("two_node")
                        .because("Corosync does not start with this combination.")
                        .fix(Remedy.removeQuorumOption("two_node")));
    }
}
