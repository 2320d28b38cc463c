package org.quorate.rules.quorum;

import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.votes.Votes;
import org.quorate.model.Corosync;
import org.quorate.model.edit.Edit;
import org.quorate.rules.BuiltInRule;
import org.quorate.rules.GoalImpact;
import org.quorate.rules.Problem;
import org.quorate.rules.Remedy;

final class Quo28QuorumProvider extends BuiltInRule {

    private static final Edit VOTEQUORUM = Remedy.setQuorumOption("provider", "corosync_votequorum");

    Quo28QuorumProvider() {
        super(declare("QUO-28").goalImpact(GoalImpact.SIMULATED));
    }

    @Override
    public Stream<Problem> check(Facts facts) {
        Corosync corosync = facts.topology().cluster().corosync();
        String provider = corosync.quorumProvider();
        if (Votes.PROVIDERS.contains(provider) || provider.isEmpty() && corosync.hasPacemakerPlugin()) {
            return Stream.empty();
        }
        return Stream.of((provider.isEmpty()
                ? Problem.of("corosync.conf does not specify a quorum provider.").withCase("missing").at("provider")
                        .because("Pacemaker exits with \"Corosync quorum is not configured\", and no node comes online.")
                : Problem.of("The quorum provider %s in corosync.conf is unknown; expected corosync_votequorum.".formatted(provider))
                        .withCase("unknown").at("provider")
                        .because("Corosync does not start.")).fix(VOTEQUORUM));
    }
}
