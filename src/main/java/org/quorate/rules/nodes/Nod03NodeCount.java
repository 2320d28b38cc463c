package org.quorate.rules.nodes;

import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.finding.Severity;
import org.quorate.model.Primitive;
import org.quorate.rules.BuiltInRule;
import org.quorate.rules.Coverage;
import org.quorate.rules.Problem;
import org.quorate.simulate.sizing.Sizing;

final class Nod03NodeCount extends BuiltInRule {

    private static final int LIMIT = Sizing.MOST_MEMBERS;
    private static final int TESTED = Sizing.MOST_WITH_DLM;

    Nod03NodeCount() {
        super(declare("NOD-03").coverage(Coverage.WARNINGS));
    }

    @Override
    public Stream<Problem> check(Facts facts) {
        int nodes = facts.nodes().clusterNodes().size();
        if (nodes <= TESTED) {
            return Stream.empty();
        }
        Optional<Primitive> storage = facts.resources().clusterStorage().findFirst();
        if (nodes > LIMIT) {
            return Stream.of(Problem.of("The cluster has %d cluster nodes; vendors support at most %d.".formatted(nodes, LIMIT))
                    .withCase("unsupported").as(Severity.ERROR));
        }
        return Stream.of(storage.map(primitive -> Problem.of(
                "The cluster has %d cluster nodes; vendors support at most %d with cluster storage such as %s."
                        .formatted(nodes, TESTED, primitive.name()), primitive.id()).as(Severity.ERROR))
                .orElseGet(() -> Problem.of("The cluster has %d cluster nodes; upstream has tested at most %d.".formatted(nodes, TESTED))
                        .withCase("untested")));
    }
}
