package org.quorate.rules.capacity;

import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.nodes.Node;
import org.quorate.finding.Trait;
import org.quorate.rules.BuiltInRule;
import org.quorate.rules.Problem;

final class Cap10BeyondTheReference extends BuiltInRule {

    private static final int GUESTS = 64;
    private static final int NODES = 16;

    Cap10BeyondTheReference() {
        super(declare("CAP-10").traits(Trait.GENERAL_ADVICE));
    }

    @Override
    public Stream<Problem> check(Facts facts) {
        long guests = facts.nodes().of(Node.Kind.GUEST).count();
        long nodes = facts.nodes().of(Node.Kind.CLUSTER).count();
        return guests <= GUESTS && nodes <= NODES ? Stream.empty()
                : Stream.of(Problem.of("The cluster (%d cluster nodes, %d guest nodes) is larger than the size tested upstream."
                        .formatted(nodes, guests)).withCase("size")
                        .because("The Pacemaker project has tested %d cluster nodes and %d guest nodes, with one service per guest node."
                                .formatted(NODES, GUESTS)));
    }
}
