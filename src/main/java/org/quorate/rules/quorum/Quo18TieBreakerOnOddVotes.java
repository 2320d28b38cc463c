package org.quorate.rules.quorum;

import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.finding.Severity;
import org.quorate.model.Corosync;
import org.quorate.rules.BuiltInRule;
import org.quorate.rules.Problem;
import org.quorate.rules.Remedy;

final class Quo18TieBreakerOnOddVotes extends BuiltInRule {

    Quo18TieBreakerOnOddVotes() {
        super(declare("QUO-18"));
    }

    @Override
    public Stream<Problem> check(Facts facts) {
        Corosync corosync = facts.topology().cluster().corosync();
        int votes = facts.votes().nodeVotes();
        if (!corosync.isQuorumOptionOn("auto_tie_breaker") || votes % 2 == 0 || corosync.isQuorumOptionOn("wait_for_all")) {
            return Stream.empty();
        }
        boolean fatal = facts.votes().lastManStanding();
        Problem problem = Problem.of("auto_tie_breaker is set without wait_for_all, but the number of votes is odd (%d).".formatted(votes))
                .at("auto_tie_breaker")
                .because(fatal ? "Corosync does not start, because last_man_standing is also set."
                        : "Corosync disables the tie breaker and only logs a message.")
                .fix(Remedy.removeQuorumOption("auto_tie_breaker"))
                .fix(Remedy.setQuorumOption("wait_for_all", "1"));
        return Stream.of(fatal ? problem.as(Severity.ERROR) : problem);
    }
}
