package org.quorate.rules.quorum;

import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.model.Corosync;
import org.quorate.rules.BuiltInRule;
import org.quorate.rules.GoalImpact;
import org.quorate.rules.Problem;
import org.quorate.rules.Remedy;

final class Quo07TwoNodeExcludesTieBreaker extends BuiltInRule {

    Quo07TwoNodeExcludesTieBreaker() {
        super(declare("QUO-07").goalImpact(GoalImpact.SIMULATED));
    }

    @Override
    public Stream<Problem> check(Facts facts) {
        Corosync corosync = facts.topology().cluster().corosync();
        if (!corosync.isQuorumOptionOn("two_node") || !corosync.isQuorumOptionOn("auto_tie_breaker")) {
            return Stream.empty();
        }
        return Stream.of(Problem.of("two_node and auto_tie_breaker are both set, but they are incompatible.").at("two_node")
                .because("Corosync ignores two_node, so only the tie breaker node can continue alone.")
                .fix(Remedy.removeQuorumOption("auto_tie_breaker"))
                .fix(Remedy.removeQuorumOption("two_node")));
    }
}
