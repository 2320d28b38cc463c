package org.quorate.simulate.sweep;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.FencingMatrix.ByDevice;
import org.quorate.analysis.Node;
import org.quorate.analysis.Verdict;
import org.quorate.analysis.Verdict.Cause;
import org.quorate.analysis.Verdict.Kind;
import org.quorate.text.Count;

/// Whether one cluster node or remote node can be fenced, in the words that every part of the window uses.
///
/// @param exceptions the cases in which a node that can be fenced is not
public record NodeFenceability(ByDevice row, List<FencingCase> exceptions) {

    /// @param configured the node's row, before or after [NodeFencing] has simulated it
    public static NodeFenceability of(Facts facts, ByDevice configured) {
        Facts fresh = facts.withoutStatus();
        ByDevice row = NodeFencing.rowOf(fresh, configured);
        return new NodeFenceability(row, !row.verdict().isPossible() ? List.of()
                : fresh.keep(Exceptions.class, row.node(), () -> Exceptions.of(row.node(), fresh)).cases());
    }

    private record Exceptions(List<FencingCase> cases) {

        static Exceptions of(Node node, Facts facts) {
            return new Exceptions(Stream.of(FencingCase.values()).filter(each -> each.prevents(node, facts)).toList());
        }
    }

    /// A broken level is a condition. So is a rack or site, because one failure is enough there; the other exceptions need two.
    public Kind kind() {
        Kind kind = row.verdict().kind();
        return kind == Kind.WORKS && isLimited() ? Kind.CONDITIONAL : kind;
    }

    /// Whether a device or watchdog is known to be there for the node. Its power and its cables can still be unknown.
    public boolean canBeFenced() {
        return Assurance.of(row.verdict()).isConfirmed();
    }

    /// Selects the node's mark. It is [#kind], but missing hardware data hides neither the device nor a known limit.
    public Assurance assurance() {
        Assurance own = Assurance.of(row.verdict());
        return own.isConfirmed() && isLimited() ? Assurance.CONDITIONAL : own;
    }

    private boolean isLimited() {
        return row.isDegraded() || exceptions.stream().anyMatch(FencingCase::isPlace);
    }

    /// Returns the words for a list of nodes, which states [Fenceability#missingFact] once: `has a fence device`.
    public String brief() {
        return switch (assurance()) {
            case HAS_DEVICE -> exceptions.isEmpty() ? "has a fence device" : text();
            case UNKNOWN -> Assurance.limit(row.verdict());
            case WORKS, CONDITIONAL, IMPOSSIBLE -> text();
        };
    }

    /// `can be fenced, unless the BMC fails too`
    public String text() {
        if (canBeFenced()) {
            return "can be fenced" + condition(List.of(this)).map(condition -> ", " + condition).orElse("");
        }
        return row.verdict().isPossible() ? row.verdict().text() : "cannot be fenced: " + String.join("; ", reasons(Kind.IMPOSSIBLE));
    }

    List<String> reasons(Kind kind) {
        return row.verdict().reasons().stream().filter(reason -> reason.cause().kind() == kind).map(Verdict.Reason::text).toList();
    }

    /// Returns the most important limit of some nodes that can be fenced.
    static Optional<String> condition(List<NodeFenceability> nodes) {
        if (nodes.stream().anyMatch(node -> node.row.isDegraded())) {
            return Optional.of("but a level cannot work");
        }
        List<String> conditions = nodes.stream().flatMap(node -> node.reasons(Kind.CONDITIONAL).stream()).distinct().toList();
        if (!conditions.isEmpty()) {
            return Optional
                    .of(conditions.size() == 1 ? "if " + conditions.getFirst() : "under " + Count.of(conditions.size(), "condition"));
        }
        // A tick has no condition beside it. The details name the cases that need two failures.
        boolean works = nodes.stream().allMatch(node -> node.kind() == Kind.WORKS);
        List<Verdict> verdicts = nodes.stream().map(node -> node.row.verdict()).toList();
        return exception(nodes).filter(_ -> !works).or(() -> unknown(verdicts).stream().findFirst().map(fact -> fact + " unknown"));
    }

    /// Returns the facts about the fence devices that the design lacks, the most important one first.
    static List<String> unknown(List<Verdict> verdicts) {
        List<String> lacking = new ArrayList<>();
        if (verdicts.stream().anyMatch(verdict -> verdict.has(Cause.POWER_UNKNOWN))) {
            lacking.add("power source");
        }
        if (verdicts.stream().anyMatch(verdict -> verdict.has(Cause.NETWORK_UNKNOWN))) {
            lacking.add("network path");
        }
        return lacking;
    }

    static Optional<String> exception(List<NodeFenceability> nodes) {
        List<String> parts =
                nodes.stream().flatMap(node -> node.exceptions.stream()).distinct().sorted().map(FencingCase::noun).toList();
        if (parts.isEmpty()) {
            return Optional.empty();
        }
        String others = String.join(", ", parts.subList(0, parts.size() - 1));
        return Optional.of("unless the %s%s fails too".formatted(others.isEmpty() ? "" : others + " or ", parts.getLast()));
    }
}
