package org.quorate.rules.quorum;

import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.model.edit.Edit;
import org.quorate.rules.Problem;
import org.quorate.rules.Remedy;
import org.quorate.rules.Rule;

final class Quo17LastManStopsAtTwo implements Rule {

    @Override
    public String id() {
        return "QUO-17";
    }

    @Override
    public Stream<Problem> check(Facts facts) {
        int nodes = facts.nodes().clusterNodes().size();
        Optional<Integer> asked = facts.topology().intentions().survive();
        boolean isEnough = asked.filter(losses -> losses < nodes - 1).isPresent();
        if (!facts.votes().lastManStanding() || facts.votes().tieBreaker() || isEnough || nodes < 3) {
            return Stream.empty();
        }
        Problem problem = Problem.of((asked.isPresent() ? "The last of %d cluster nodes is to go on alone, and last_man_standing has no auto_tie_breaker."
                : "The last of %d cluster nodes cannot go on alone: last_man_standing has no auto_tie_breaker.").formatted(nodes))
                .at("last_man_standing")
                .because("Without a tie breaker expected votes shrink to two and no further.")
                .because("With one, only the lower node id of the last two goes on alone. For either, use a quorum device with lms instead.");
        Edit tieBreaker = Remedy.setQuorumOption("auto_tie_breaker", "1");
        String effect = ": of the last two, the lower node id goes on";
        return Stream.of(facts.votes().nodeVotes() % 2 == 0 || facts.votes().waitForAll()
                ? problem.choice(Edit.of("Set auto_tie_breaker" + effect, tieBreaker::apply))
                : problem.because("With an odd number of votes corosync heeds auto_tie_breaker only beside wait_for_all.")
                        .choice(Edit.of("Set auto_tie_breaker and wait_for_all" + effect,
                                tieBreaker.then(Remedy.setQuorumOption("wait_for_all", "1"))::apply)));
    }
}
