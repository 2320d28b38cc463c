package org.quorate.rules.quorum;

import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.rules.BuiltInRule;
import org.quorate.rules.Coverage;
import org.quorate.rules.Problem;
import org.quorate.text.Count;

final class Quo01NoClusterNode extends BuiltInRule {

    Quo01NoClusterNode() {
        super(declare("QUO-01").coverage(Coverage.NOT_NEEDED));
    }

    @Override
    public Stream<Problem> check(Facts facts) {
        int others = facts.nodes().all().size();
        if (!facts.nodes().clusterNodes().isEmpty()) {
            return Stream.empty();
        }
        Problem problem = Problem.of("The design has no cluster node.")
                .because("No resource can run without a cluster node.");
        return Stream.of(others == 0 ? problem : problem.because("%s on cluster nodes.".formatted(
                Count.of(others, "remote or guest node depends", "remote or guest nodes depend"))));
    }
}
