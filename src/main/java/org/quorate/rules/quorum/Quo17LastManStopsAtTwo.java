package org.quorate.rules.quorum;

import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.model.edit.Edit;
import org.quorate.rules.BuiltInRule;
import org.quorate.rules.Problem;
import org.quorate.rules.Remedy;
import org.quorate.rules.RequirementRule;
import org.quorate.simulate.goal.Requirements;

final class Quo17LastManStopsAtTwo extends BuiltInRule implements RequirementRule {

    Quo17LastManStopsAtTwo() {
        super(declare("QUO-17"));
    }

    @Override
    public Stream<Problem> check(Facts facts, Requirements required) {
        int nodes = facts.nodes().clusterNodes().size();
        Optional<Integer> asked = required.nodeLosses();
        boolean isEnough = asked.filter(losses -> losses < nodes - 1).isPresent();
        if (!facts.votes().lastManStanding() || facts.votes().tieBreaker() || isEnough || nodes < 3) {
            return Stream.empty();
        }
        Problem problem = Problem.of((asked.isPresent()
                ? "The last of %d cluster nodes must continue alone, but last_man_standing is set without auto_tie_breaker."
                : "The last of %d cluster nodes cannot continue alone: last_man_standing is set without auto_tie_breaker.")
                        .formatted(nodes))
                .withCase(asked.isPresent() ? "goal" : "no-goal").at("last_man_standing")
                .because("Without a tie breaker, the expected votes never drop below 2, so a single node has no quorum.")
                .because(
                        "With auto_tie_breaker, only the lower node ID can continue alone. For any node, use a quorum device with lms.");
        Edit tieBreaker = Remedy.setQuorumOption("auto_tie_breaker", "1");
        String effect = " (of the last two nodes, the lower node ID continues)";
        return Stream.of(facts.votes().nodeVotes() % 2 == 0 || facts.votes().waitForAll()
                ? problem.choice(Edit.of("Set auto_tie_breaker" + effect, tieBreaker::apply))
                : problem.because("With an odd number of votes, auto_tie_breaker also requires wait_for_all.")
                        .choice(Edit.of("Set auto_tie_breaker and wait_for_all" + effect,
                                tieBreaker.then(Remedy.setQuorumOption("wait_for_all", "1"))::apply)));
    }
}
