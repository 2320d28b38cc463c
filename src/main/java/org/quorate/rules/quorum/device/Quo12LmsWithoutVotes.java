package org.quorate.rules.quorum.device;

import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.rules.Problem;
import org.quorate.rules.Remedy;
import org.quorate.rules.Rule;

final class Quo12LmsWithoutVotes implements Rule {

    @Override
    public String id() {
        return "QUO-12";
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
