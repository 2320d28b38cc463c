package org.quorate.rules.quorum;

import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.rules.BuiltInRule;
import org.quorate.rules.FixExemption;
import org.quorate.rules.Problem;
import org.quorate.rules.Remedy;

final class Quo16LastManStandingNeeds extends BuiltInRule {

    Quo16LastManStandingNeeds() {
        super(declare("QUO-16").fixExemption(FixExemption.PROTECTS_DATA));
    }

    @Override
    public Stream<Problem> check(Facts facts) {
        if (!facts.votes().lastManStanding()) {
            return Stream.empty();
        }
        Stream<Problem> alone = facts.votes().waitForAll() ? Stream.empty()
                : Stream.of(Problem.of("last_man_standing is set without wait_for_all.")
                        .withCase("no-wait-for-all").at("last_man_standing")
                        .because("After a reboot, a minority of the nodes can gain quorum and run the same resources as the others.")
                        .fix(Remedy.setQuorumOption("wait_for_all", "1")));
        Stream<Problem> uneven = facts.votes().nodes().values().stream().allMatch(votes -> votes == 1) ? Stream.empty()
                : Stream.of(Problem.of("last_man_standing is set, but not every cluster node has exactly one vote.")
                        .withCase("uneven-votes").at("last_man_standing")
                        .because("Corosync defines last_man_standing only for one vote per node, so quorum is unpredictable.")
                        .fix(Remedy.oneVoteEach()));
        return Stream.concat(alone, uneven);
    }
}
