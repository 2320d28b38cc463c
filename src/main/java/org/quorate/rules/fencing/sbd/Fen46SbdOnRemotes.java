package org.quorate.rules.fencing.sbd;

import java.util.Set;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.fencing.availability.FencingMatrix;
import org.quorate.analysis.fencing.availability.RemoteWatchdogs;
import org.quorate.analysis.fencing.availability.Verdict.Cause;
import org.quorate.analysis.nodes.Node;
import org.quorate.finding.Severity;
import org.quorate.model.Host;
import org.quorate.rules.BuiltInRule;
import org.quorate.rules.Problem;

final class Fen46SbdOnRemotes extends BuiltInRule {

    Fen46SbdOnRemotes() {
        super(declare("FEN-46"));
    }

    @Override
    public Stream<Problem> check(Facts facts) {
        Set<Node> watched = Set.copyOf(RemoteWatchdogs.of(facts));
        return FencingMatrix.of(facts).byDevice()
                .filter(row -> hasOnlySbd(row) || watched.contains(row.node()) && !hasWatchdog(facts, row.node()))
                .map(row -> hasWatchdog(facts, row.node()) ? unfinished(row) : problem(facts, row));
    }

    /// A device without an eligible node has its own finding, and the input may only lack the cluster nodes.
    private static boolean hasOnlySbd(FencingMatrix.ByDevice row) {
        return row.dependsOn(Cause.NEEDS_SBD_THERE) && row.ways().stream().noneMatch(way -> way.verdict().has(Cause.NO_EXECUTOR));
    }

    private static boolean hasWatchdog(Facts facts, Node node) {
        return facts.topology().find(node.machine(), Host.class).flatMap(Host::watchdog).isPresent();
    }

    /// The watchdog is there, and nobody says that sbd is.
    private static Problem unfinished(FencingMatrix.ByDevice row) {
        return Problem.of("Remote node " + row.node().name() + " is fenced by SBD, so sbd must be set up on it manually.",
                row.node().element())
                .withCase("manual-setup").because("pcs stonith sbd enable configures only cluster nodes.");
    }

    private static Problem problem(Facts facts, FencingMatrix.ByDevice row) {
        Problem problem = Problem.of("Remote node " + row.node().name() + " is fenced by SBD, so it needs sbd and a watchdog.",
                row.node().element()).withCase("no-watchdog");
        return !facts.fencing().isByWatchdog(row.node()) ? problem : problem.as(Severity.WARNING)
                .because("The node is assumed fenced after stonith-watchdog-timeout. Without sbd, its resources can then run twice.");
    }
}
