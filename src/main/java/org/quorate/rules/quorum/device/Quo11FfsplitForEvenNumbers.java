package org.quorate.rules.quorum.device;

import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.rules.BuiltInRule;
import org.quorate.rules.Problem;
import org.quorate.rules.Remedy;
import org.quorate.text.Count;

final class Quo11FfsplitForEvenNumbers extends BuiltInRule {

    Quo11FfsplitForEvenNumbers() {
        super(declare("QUO-11"));
    }

    @Override
    public Stream<Problem> check(Facts facts) {
        int nodes = facts.nodes().clusterNodes().size();
        return facts.topology().quorumDevice().filter(device -> device.isFfsplit() && nodes % 2 == 1).stream()
                .map(device -> Problem.of("Quorum device %s uses ffsplit with %s; expected an even number of nodes."
                        .formatted(device.name(), Count.of(nodes, "cluster node")), device.id())
                        .at("algorithm")
                        .because("The device raises the expected votes to %d, but the cluster tolerates no additional node failure."
                                .formatted(nodes + 1))
                        .fix("Use the lms algorithm with its default votes",
                                Remedy.algorithm(device.id(), "lms").then(Remedy.deviceVotes(device.id(), Optional.empty()))));
    }
}
