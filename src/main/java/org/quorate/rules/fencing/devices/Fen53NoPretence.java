package org.quorate.rules.fencing.devices;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.FencingMatrix;
import org.quorate.analysis.Verdict.Cause;
import org.quorate.rules.Problem;
import org.quorate.rules.Rule;

final class Fen53NoPretence implements Rule {

    @Override
    public String id() {
        return "FEN-53";
    }

    @Override
    public Stream<Problem> check(Facts facts) {
        return facts.fencingMatrix().byDevice().filter(FencingMatrix.ByDevice::enabled).flatMap(Fen53NoPretence::check);
    }

    private static Stream<Problem> check(FencingMatrix.ByDevice row) {
        List<FencingMatrix.Way> ways = row.possible();
        String pretending = ways.stream().filter(way -> way.verdict().has(Cause.PRETENCE)).flatMap(way -> way.cells().stream())
                .map(FencingMatrix.Cell::device).distinct().collect(Collectors.joining(" and "));
        if (pretending.isEmpty()) {
            return Stream.empty();
        }
        String node = row.node().name();
        return Stream.of(Problem.of(
                row.dependsOn(Cause.PRETENCE) ? "%s is never really fenced: %s only reports success.".formatted(node, pretending)
                        : "%s reports %s as fenced without doing anything, so the other fence devices of %s are not tried."
                                .formatted(pretending, node, node),
                row.node().element()).withCase(row.dependsOn(Cause.PRETENCE) ? "only-device" : "before-others")
                .because("The cluster starts the resources of a running node a second time, which can corrupt data."));
    }
}
