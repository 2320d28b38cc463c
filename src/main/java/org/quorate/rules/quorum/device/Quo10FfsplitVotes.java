package org.quorate.rules.quorum.device;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.model.ClusterNode;
import org.quorate.model.QuorumDevice;
import org.quorate.rules.BuiltInRule;
import org.quorate.rules.GoalImpact;
import org.quorate.rules.Problem;
import org.quorate.rules.Remedy;

final class Quo10FfsplitVotes extends BuiltInRule {

    Quo10FfsplitVotes() {
        super(declare("QUO-10").goalImpact(GoalImpact.NODE_LOSS));
    }

    @Override
    public Stream<Problem> check(Facts facts) {
        return facts.topology().quorumDevice().filter(QuorumDevice::isFfsplit).stream()
                .flatMap(device -> Stream.concat(ofDevice(device), ofNodes(facts, device)));
    }

    private static Stream<Problem> ofDevice(QuorumDevice device) {
        if (device.votes().equals(Optional.of(1))) {
            return Stream.empty();
        }
        String votes = device.votes().map(number -> "votes: " + number).orElse("no votes setting");
        return Stream.of(Problem.of("Quorum device %s uses ffsplit with %s; expected votes: 1.".formatted(device.name(), votes),
                device.id()).at("votes")
                .withCase(device.votes().isEmpty() ? "votes-unset" : "device-votes")
                .because("corosync-qdevice does not run, so the cluster gets no vote from the quorum device.")
                .fix(Remedy.deviceVotes(device.id(), Optional.of(1))));
    }

    private static Stream<Problem> ofNodes(Facts facts, QuorumDevice device) {
        List<ClusterNode> uneven = facts.topology().all(ClusterNode.class).filter(node -> node.votes().orElse(1) != 1).toList();
        if (uneven.isEmpty()) {
            return Stream.empty();
        }
        return Stream.of(Problem.of("Quorum device %s uses ffsplit, but %s has %d votes; expected 1 vote per node."
                        .formatted(device.name(), uneven.getFirst().name(), uneven.getFirst().votes().orElse(1)), device.id(),
                                uneven.getFirst().id()).at("algorithm")
                .because("corosync-qdevice does not run, so the cluster gets no vote from the quorum device.")
                .fix(Remedy.oneVoteEach()));
    }
}
