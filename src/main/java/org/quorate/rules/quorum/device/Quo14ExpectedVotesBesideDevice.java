package org.quorate.rules.quorum.device;

import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.model.Numbers;
import org.quorate.rules.BuiltInRule;
import org.quorate.rules.GoalImpact;
import org.quorate.rules.Problem;
import org.quorate.rules.Remedy;

final class Quo14ExpectedVotesBesideDevice extends BuiltInRule {

    Quo14ExpectedVotesBesideDevice() {
        super(declare("QUO-14").goalImpact(GoalImpact.SIMULATED));
    }

    @Override
    public Stream<Problem> check(Facts facts) {
        Optional<Integer> expected = Numbers.integer(facts.topology().cluster().corosync().quorum().get("expected_votes"));
        return facts.topology().quorumDevice().stream()
                .filter(device -> expected.isPresent() && device.votes().map(votes -> expected.get() - votes < 2).orElse(true))
                .map(device -> Problem.of("expected_votes is %d, which conflicts with quorum device %s (%s)."
                        .formatted(expected.orElseThrow(), device.name(),
                                device.votes().map(votes -> "votes: " + votes).orElse("no votes setting")), device.id())
                        .withCase(device.votes().isEmpty() ? "votes-unset" : "too-few").atCluster("expected_votes")
                        .because(
                                "Corosync does not start unless the device has a votes setting that leaves at least 2 votes for the nodes.")
                        .fix(Remedy.removeQuorumOption("expected_votes")));
    }
}
