package org.quorate.rules.quorum;

import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.rules.BuiltInRule;
import org.quorate.rules.GoalImpact;
import org.quorate.rules.Problem;
import org.quorate.rules.Remedy;

final class Quo05WaitForAllStaysOn extends BuiltInRule {

    Quo05WaitForAllStaysOn() {
        super(declare("QUO-05").goalImpact(GoalImpact.SIMULATED));
    }

    @Override
    public Stream<Problem> check(Facts facts) {
        if (!facts.votes().twoNode() || !facts.topology().cluster().corosync().isQuorumOptionOff("wait_for_all")) {
            return Stream.empty();
        }
        return Stream.of(Problem.of("wait_for_all is disabled although two_node is set.").at("wait_for_all")
                .because("A node that boots alone has quorum immediately and fences its peer, which can cause a fencing loop.")
                .fix(Remedy.removeQuorumOption("wait_for_all")));
    }
}
