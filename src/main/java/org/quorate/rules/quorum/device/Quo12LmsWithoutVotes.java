package org.quorate.rules.quorum.device;

import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.rules.BuiltInRule;
import org.quorate.rules.GoalImpact;
import org.quorate.rules.Problem;
import org.quorate.rules.Remedy;

final class Quo12LmsWithoutVotes extends BuiltInRule {

    Quo12LmsWithoutVotes() {
        super(declare("QUO-12").goalImpact(GoalImpact.NODE_LOSS));
    }

    @Override
    public Stream<Problem> check(Facts facts) {
        return facts.topology().quorumDevice().filter(device -> device.algorithm().equals(Optional.of("lms"))).stream()
                .flatMap(device -> device.votes().stream().map(votes ->
                        Problem.of("Quorum device %s uses lms with votes: %d; expected no votes setting.".formatted(device.name(), votes),
                                device.id())
                                .at("votes")
                                .because(
                                        "The default is one vote less than all nodes together, which lets the last node keep quorum.")
                                .fix(Remedy.deviceVotes(device.id(), Optional.empty()))));
    }
}
