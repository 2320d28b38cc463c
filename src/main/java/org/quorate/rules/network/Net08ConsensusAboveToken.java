package org.quorate.rules.network;

import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.votes.Totem;
import org.quorate.finding.Severity;
import org.quorate.rules.BuiltInRule;
import org.quorate.rules.GoalImpact;
import org.quorate.rules.Problem;
import org.quorate.rules.Remedy;

final class Net08ConsensusAboveToken extends BuiltInRule {

    Net08ConsensusAboveToken() {
        super(declare("NET-08").goalImpact(GoalImpact.NODE_LOSS));
    }

    @Override
    public Stream<Problem> check(Facts facts) {
        Totem totem = facts.totem();
        int nodes = facts.nodes().clusterNodes().size();
        boolean tokenKnown = facts.corosyncUnread().stream().noneMatch(unread -> unread.option().startsWith("token"));
        if (!tokenKnown || !totem.consensusWritten() || totem.consensus() * 10L >= totem.effective() * 12L || nodes < 2) {
            return Stream.empty();
        }
        Problem problem = Problem.of("consensus is %d ms; expected at least %d ms (1.2 × the %d ms token timeout)."
                .formatted(totem.consensus(), Math.ceilDiv(totem.effective() * 12L, 10), totem.effective())).at("consensus")
                .because("Corosync can form a new membership repeatedly and never become stable.")
                .fix(Remedy.removeTotemOption("consensus"));
        if (totem.effective() != totem.token()) {
            problem = problem.because("The token timeout is token (%d ms) plus token_coefficient (%d ms) for each node beyond the second."
                    .formatted(totem.token(), totem.coefficient()));
        }
        return Stream.of(nodes == 2 ? problem.as(Severity.WARNING) : problem);
    }
}
