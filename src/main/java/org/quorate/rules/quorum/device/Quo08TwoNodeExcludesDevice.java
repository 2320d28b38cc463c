package org.quorate.rules.quorum.device;

import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.rules.Problem;
import org.quorate.rules.Remedy;
import org.quorate.rules.Rule;

final class Quo08TwoNodeExcludesDevice implements Rule {

    @Override
    public String id() {
        return "QUO-08";
    }

    @Override
    public Stream<Problem> check(Facts facts) {
        if (!facts.topology().cluster().corosync().isQuorumOptionOn("two_node")) {
            return Stream.empty();
        }
        return facts.topology().quorumDevice().stream()
                .map(device -> Problem.of("two_node is set together with quorum device %s.".formatted(device.name()), device.id())
                        .atCluster("two_node")
                        .because("Corosync does not start with this combination.")
                        .fix(Remedy.removeQuorumOption("two_node")));
    }
}
