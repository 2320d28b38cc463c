package org.quorate.compose.fencing;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.fencing.availability.Verdict;
import org.quorate.analysis.nodes.Node;

/// Predicts which level fences each node in four failures. The what-if engine decides.
///
/// @param cells for each node, one per [Failure]
public record Coverage(Map<Node, List<Cell>> cells) {

    public enum Failure {
        HANG("The node\nhangs", "%s hangs"),
        BMC("Node and\nBMC fail", "%s and its BMC fail"),
        NETWORK("Node and\nmanagement\nnetwork fail", "%s and the management network fail"),
        RACK("The rack\nloses power", "the rack of %s loses power");

        /// In the order of the columns.
        static final List<Failure> ALL = List.of(values());

        private final String title;
        private final String clause;

        Failure(String title, String clause) {
            this.title = title;
            this.clause = clause;
        }

        String title() {
            return title;
        }

        public String clause(Node node) {
            return clause.formatted(node.name());
        }

        /// Whether a method can be expected to work despite this failure.
        boolean spares(FencingMethod method) {
            return method != FencingMethod.KDUMP && (this == HANG || (this == BMC ? method != FencingMethod.IPMI : !method.logsIn()));
        }
    }

    public enum Status {
        FENCED,
        /// A later level fences the node, because an earlier one lacks a value.
        LEVEL_SKIPPED,
        NOT_FENCED,
        UNKNOWN,
        NOT_APPLICABLE
    }

    /// @param level   empty if the node is not fenced, or by a device of no level
    /// @param millis  the typical time from the start of fencing; empty if the node is not fenced
    /// @param reasons sentences
    /// @param unitIsDown whether an attempt fails because a BMC or PDU is down
    /// @param verdict of the level that fences the node, as in the fencing matrix
    public record Cell(Status status, Optional<Integer> level, Optional<Long> millis, List<String> reasons, boolean unitIsDown,
            Verdict verdict) {

        static Cell of(Status status, String reason) {
            return new Cell(status, Optional.empty(), Optional.empty(), List.of(reason), false, Verdict.WORKS);
        }

        /// The verdict that decides the mark of the cell.
        public Verdict.Kind kind() {
            return switch (status) {
                case FENCED -> verdict.kind();
                case LEVEL_SKIPPED -> Verdict.Kind.CONDITIONAL;
                case NOT_FENCED -> Verdict.Kind.IMPOSSIBLE;
                case UNKNOWN, NOT_APPLICABLE -> Verdict.Kind.UNKNOWN;
            };
        }
    }

    /// @param facts of the result's design
    public static Coverage of(FencingResult result, Facts facts) {
        return of(result, facts, result.setup().nodes());
    }

    /// The coverage of some nodes.
    public static Coverage of(FencingResult result, Facts facts, List<Node> nodes) {
        CoverageCheck check = new CoverageCheck(result, facts);
        Map<Node, List<Cell>> cells = new LinkedHashMap<>();
        nodes.forEach(node -> cells.put(node, Stream.of(Failure.values()).map(failure -> check.cell(node, failure)).toList()));
        return new Coverage(cells);
    }

    public Optional<Cell> cell(Node node, Failure failure) {
        return Optional.ofNullable(cells.get(node)).map(row -> row.get(Failure.ALL.indexOf(failure)));
    }

    public Stream<Cell> column(Failure failure) {
        return cells.values().stream().map(row -> row.get(Failure.ALL.indexOf(failure)));
    }

}
