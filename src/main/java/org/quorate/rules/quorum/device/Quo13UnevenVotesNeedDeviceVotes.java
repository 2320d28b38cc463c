package org.quorate.rules.quorum.device;

import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.rules.BuiltInRule;
import org.quorate.rules.GoalImpact;
import org.quorate.rules.Problem;
import org.quorate.rules.Remedy;

final class Quo13UnevenVotesNeedDeviceVotes extends BuiltInRule {

    Quo13UnevenVotesNeedDeviceVotes() {
        super(declare("QUO-13").goalImpact(GoalImpact.SIMULATED));
    }

    @Override
    public Stream<Problem> check(Facts facts) {
        boolean uneven = facts.votes().nodes().values().stream().anyMatch(votes -> votes != 1);
        return facts.topology().quorumDevice().filter(device -> uneven && device.votes().isEmpty()).stream()
                .map(device -> Problem.of("Quorum device %s has no votes setting, but not every cluster node has exactly one vote."
                                .formatted(device.name()), device.id())
                        .because("Corosync cannot calculate the votes of the device and does not start.")
                        .fix(Remedy.oneVoteEach()));
    }
}
