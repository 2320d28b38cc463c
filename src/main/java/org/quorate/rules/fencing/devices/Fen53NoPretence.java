package org.quorate.rules.fencing.devices;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.fencing.FenceDevice;
import org.quorate.analysis.fencing.availability.FencingMatrix;
import org.quorate.analysis.fencing.availability.Verdict.Cause;
import org.quorate.finding.Severity;
import org.quorate.rules.BuiltInRule;
import org.quorate.rules.GoalImpact;
import org.quorate.rules.Problem;

final class Fen53NoPretence extends BuiltInRule {

    Fen53NoPretence() {
        super(declare("FEN-53").goalImpact(GoalImpact.FENCING));
    }

    @Override
    public Stream<Problem> check(Facts facts) {
        List<FencingMatrix.ByDevice> rows = FencingMatrix.of(facts).byDevice().filter(FencingMatrix.ByDevice::enabled).toList();
        Stream<Problem> possible = rows.stream().flatMap(row -> reporting(facts, row).filter(way -> isUncertain(row, way)))
                .flatMap(way -> way.devices().stream()).distinct().flatMap(name -> facts.fencing().device(name).stream())
                .map(Fen53NoPretence::withUnknownTargets);
        return Stream.concat(rows.stream().flatMap(row -> check(facts, row)), possible);
    }

    private static Stream<FencingMatrix.Way> reporting(Facts facts, FencingMatrix.ByDevice row) {
        return row.possible().stream().filter(way -> facts.fencing().onlyReport(way.devices()));
    }

    /// Whether the node is fenced properly unless the agent lists it at run time.
    private static boolean isUncertain(FencingMatrix.ByDevice row, FencingMatrix.Way way) {
        return way.level().isEmpty() && way.verdict().has(Cause.TARGETS_UNKNOWN) && !row.dependsOn(Cause.PRETENCE);
    }

    private static Problem withUnknownTargets(FenceDevice device) {
        String message = "%s only reports success, and its targets are unknown.".formatted(device.name());
        Problem problem = Problem.of(message, device.primitive().id()).withCase("unknown-targets")
                .because("If the agent accepts a node that has no fencing levels, Pacemaker can skip the node's real fence device.");
        // With pcmk_host_check=none, Pacemaker does not ask the agent.
        return device.hostCheck().equals("none") ? problem : problem.as(Severity.WARNING);
    }

    private static Stream<Problem> check(Facts facts, FencingMatrix.ByDevice row) {
        String pretending = reporting(facts, row).filter(way -> !isUncertain(row, way)).flatMap(way -> way.cells().stream())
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
