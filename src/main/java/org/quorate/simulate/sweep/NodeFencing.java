package org.quorate.simulate.sweep;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.quorate.analysis.Facts;
import org.quorate.analysis.FenceAvailability;
import org.quorate.analysis.FencingMatrix;
import org.quorate.analysis.FencingMatrix.ByDevice;
import org.quorate.analysis.FencingMatrix.Row;
import org.quorate.analysis.FencingMatrix.Way;
import org.quorate.analysis.FencingMatrix.WithHost;
import org.quorate.analysis.Node;
import org.quorate.analysis.Verdict;
import org.quorate.simulate.quorum.NodeLosses;
import org.quorate.simulate.whatif.event.Event;
import org.quorate.simulate.whatif.fencing.FencingPlan;

/// Decides for all summaries which nodes can be fenced. A node counts only if it is fenced in the simulation of its own failure, which
/// the goals use too. [Facts#fencingMatrix()] shows a device that fails with its target as a mere condition.
public record NodeFencing(FencingMatrix matrix) {

    private static final List<Verdict.Cause> ON_RUNNING_OBJECT = List.of(Verdict.Cause.NEEDS_SYSTEM, Verdict.Cause.NEEDS_HYPERVISOR,
            Verdict.Cause.NEEDS_RESOURCE, Verdict.Cause.NEEDS_TARGET_HOST);

    public static FencingMatrix of(Facts facts) {
        Facts fresh = facts.withoutStatus();
        return fresh.keep(NodeFencing.class, () -> new NodeFencing(simulate(fresh))).matrix();
    }

    /// Returns one row, for drawing. Only a node whose every method depends on another running object is simulated.
    public static ByDevice rowOf(Facts facts, ByDevice row) {
        boolean isAtRisk = row.verdict().isPossible()
                && row.possible().stream().allMatch(way -> ON_RUNNING_OBJECT.stream().anyMatch(way.verdict()::has));
        return isAtRisk ? afterOwnFailure(facts.withoutStatus(), row) : row;
    }

    private static FencingMatrix simulate(Facts facts) {
        Map<Node, Row> simulated = new HashMap<>();
        List<Row> rows = new ArrayList<>();
        for (Row row : facts.fencingMatrix().rows()) {
            Row result = switch (row) {
                case ByDevice own -> own.verdict().isPossible() ? afterOwnFailure(facts, own) : own;
                case WithHost guest ->
                        new WithHost(guest.node(), guest.vm(), guest.hosts().stream().map(host -> simulated.get(host.node())).toList());
            };
            simulated.put(row.node(), result);
            rows.add(result);
        }
        return new FencingMatrix(rows);
    }

    private static ByDevice afterOwnFailure(Facts facts, ByDevice row) {
        FencingPlan plan = SingleFailures.of(facts).plan(List.of(new Event.Fail(NodeLosses.part(facts, row.node()))));
        Optional<FenceAvailability.Outlook> failed = plan.duties().stream().filter(duty -> duty.target().equals(row.node()))
                .map(FencingPlan.Duty::outlook).filter(outlook -> !outlook.possible()).findFirst();
        if (failed.isEmpty()) {
            return row;
        }
        List<Way> ways = row.ways().stream().map(way -> withFailure(way, row.node(), failed.get().failed())).toList();
        return new ByDevice(row.node(), ways, row.enabled(), row.known());
    }

    private static Way withFailure(Way way, Node node, List<FenceAvailability.Attempt> attempts) {
        if (!way.verdict().isPossible()) {
            return way;
        }
        FenceAvailability.Attempt attempt =
                attempts.stream().filter(each -> each.devices().equals(way.devices())).findFirst().orElse(attempts.getLast());
        List<Verdict.Reason> reasons = new ArrayList<>(way.verdict().reasons());
        reasons.add(new Verdict.Reason(Verdict.Cause.FAILS_WITH_NODE, "if %s fails, %s".formatted(node.name(), attempt.reason().text())));
        return new Way(way.level(), way.cells(), new Verdict(reasons));
    }
}
