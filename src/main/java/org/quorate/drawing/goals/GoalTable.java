package org.quorate.drawing.goals;

import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.model.FailureKind;
import org.quorate.simulate.goal.ClusterRows;
import org.quorate.simulate.goal.ClusterRows.Entry;
import org.quorate.simulate.goal.GoalCell;
import org.quorate.simulate.goal.GoalColumn;
import org.quorate.simulate.goal.GoalMatrix;
import org.quorate.simulate.goal.GoalRow;
import org.quorate.simulate.goal.GoalVerdict;
import org.quorate.simulate.goal.StoppedServices;
import org.quorate.simulate.goal.UnansweredKinds;
import org.quorate.text.Abbreviations;

/// The texts of a goal matrix in lines and columns, for the window and for pictures.
///
/// @param lines      the folded services, then quorum and fencing
/// @param unanswered the missing data of each kind that no goal requires and that has no failure to simulate
public record GoalTable(List<FailureKind> kinds, List<Entry> headings, List<Line> lines, Map<FailureKind, String> unanswered) {

    public static final GoalTable EMPTY = new GoalTable(List.of(), List.of(), List.of(), Map.of());

    public static final String CORNER = "Service and goal";
    public static final String DATA_LOSS = "may lose data";
    public static final String MANUAL = "manual step";
    public static final String STOPPED = "stays down, and has no goal";
    public static final String NOTE =
            "Each cell shows the worst failure of its kind; “>” marks a time with an unknown part. Plain cells are not required by a goal";

    private static final Box PENDING = Box.plain(new Entry("…", ""));

    /// @param row empty for quorum and fencing
    public record Line(Entry heading, List<Box> boxes, Optional<GoalRow> row) {
    }

    /// @param isStopped whether the failure stops a service that has no goal
    public record Box(Entry text, Optional<GoalVerdict> verdict, boolean mayLoseData, boolean isConditional, boolean hasManualStep,
            boolean isStopped) {

        /// Returns the third line of the cell; it can be empty.
        public String remark() {
            if (mayLoseData) {
                return hasManualStep ? "data, manual" : DATA_LOSS;
            }
            return hasManualStep ? MANUAL : "";
        }

        private static Box plain(Entry text) {
            return new Box(text, Optional.empty(), false, false, false, false);
        }

        private static Box of(GoalCell cell, StoppedServices stopped) {
            return new Box(ClusterRows.entry(cell), cell.verdict(), cell.mayLoseData(), cell.isConditional(),
                    !cell.manualSteps().isEmpty(), stopped.marks(cell));
        }
    }

    /// Kinds that are not yet in the matrix get placeholders.
    public static GoalTable of(GoalMatrix matrix, Facts facts) {
        Map<FailureKind, Optional<GoalColumn>> columns = new EnumMap<>(FailureKind.class);
        FailureKind.SINGLE.forEach(kind -> columns.put(kind, Optional.empty()));
        matrix.columns().forEach(column -> columns.put(column.kind(), Optional.of(column)));
        ClusterRows cluster = new ClusterRows(facts);
        List<Entry> headings = new ArrayList<>();
        columns.forEach((kind, column) -> headings.add(column.map(cluster::heading).orElse(new Entry(kind.label(), ""))));
        StoppedServices stopped = new StoppedServices(matrix);
        List<Line> lines = new ArrayList<>();
        for (GoalRow row : matrix.rows()) {
            List<Box> boxes = boxes(columns.values(), column -> Box.of(row.cell(column.kind()), stopped));
            lines.add(new Line(new Entry(row.label(), row.description()), boxes, Optional.of(row)));
        }
        List<Box> quorum = boxes(columns.values(), each -> Box.plain(cluster.quorum(each, matrix)));
        lines.add(new Line(cluster.quorumHeading(), quorum, Optional.empty()));
        lines.add(new Line(cluster.fencingHeading(), boxes(columns.values(), each -> Box.plain(cluster.fencing(each))), Optional.empty()));
        return new GoalTable(List.copyOf(columns.keySet()), List.copyOf(headings), List.copyOf(lines), unanswered(matrix));
    }

    private static Map<FailureKind, String> unanswered(GoalMatrix matrix) {
        Map<FailureKind, String> missing = new EnumMap<>(FailureKind.class);
        for (GoalColumn column : matrix.columns()) {
            List<GoalCell> cells = matrix.cells().stream().filter(cell -> cell.kind() == column.kind()).toList();
            // A service that never runs has a result in each column, which says nothing about the column.
            Optional<GoalCell> open = cells.stream().filter(GoalCell::isUnanswered).findFirst();
            if (column.failures().isEmpty() && open.isPresent() && cells.stream().allMatch(cell -> cell.verdict().isEmpty())) {
                missing.put(column.kind(), UnansweredKinds.missing(open.get()));
            }
        }
        return missing;
    }

    /// Omits the columns for which [#omission] has one line.
    public GoalTable answered() {
        List<Integer> kept = IntStream.range(0, kinds.size()).filter(column -> !unanswered.containsKey(kinds.get(column))).boxed().toList();
        if (kept.isEmpty()) {
            return new GoalTable(kinds, headings, lines, Map.of());
        }
        List<Line> shorter =
                lines.stream().map(line -> new Line(line.heading(), kept.stream().map(line.boxes()::get).toList(), line.row())).toList();
        return new GoalTable(kept.stream().map(kinds::get).toList(), kept.stream().map(headings::get).toList(), shorter, unanswered);
    }

    /// Returns a sentence about the columns without any answer; it can be empty.
    public String omission() {
        return UnansweredKinds.sentence(Stream.of(FailureKind.values()).filter(unanswered::containsKey).map(unanswered::get).toList());
    }

    private static List<Box> boxes(Collection<Optional<GoalColumn>> columns, Function<GoalColumn, Box> box) {
        return columns.stream().map(column -> column.map(box).orElse(PENDING)).toList();
    }

    /// Shortens the headings of the lines.
    public Abbreviations names() {
        return new Abbreviations(lines.stream().map(line -> line.heading().value()).toList());
    }

    /// Returns the index of the first line after the services.
    public int quorumLine() {
        return lines.size() - 2;
    }

    /// Returns a cell for a screen reader: `shop, Network: Stops, sw-san, goal not met`.
    public String spoken(int line, int column) {
        Line own = lines.get(line);
        Box box = own.boxes().get(column);
        String verdict = box.verdict().map(each -> box.isConditional() ? "goal met only under conditions" : "goal " + each.text())
                .orElse(box.isStopped() ? STOPPED : own.row().isPresent() ? "not required" : "");
        String result = Stream.of(box.text().value(), box.text().detail(), box.mayLoseData() ? DATA_LOSS : "",
                box.hasManualStep() ? "needs an administrator" : "", verdict)
                .filter(part -> !part.isEmpty()).collect(Collectors.joining(", "));
        return "%s, %s: %s".formatted(own.heading().value(), kinds.get(column).label(), box.equals(PENDING) ? "computing" : result);
    }

    /// Fills the placeholders with the cells of an earlier table, where it has the same line.
    public GoalTable completedFrom(GoalTable earlier) {
        Map<String, Line> old = new HashMap<>();
        earlier.lines.forEach(line -> old.put(line.heading().value(), line));
        List<Line> completed = new ArrayList<>();
        for (Line line : lines) {
            List<Box> before = old.getOrDefault(line.heading().value(), line).boxes();
            List<Box> boxes = IntStream.range(0, kinds.size())
                    .mapToObj(column -> (line.boxes().get(column).equals(PENDING) ? before : line.boxes()).get(column)).toList();
            completed.add(new Line(line.heading(), boxes, line.row()));
        }
        List<Entry> titles = IntStream.range(0, kinds.size())
                .mapToObj(column -> (headings.get(column).detail().isEmpty() ? earlier.headings : headings).get(column)).toList();
        Map<FailureKind, String> missing = new HashMap<>(unanswered);
        for (int column = 0; column < kinds.size(); column++) {
            FailureKind kind = kinds.get(column);
            if (lines.getLast().boxes().get(column).equals(PENDING) && earlier.unanswered.containsKey(kind)) {
                missing.put(kind, earlier.unanswered.get(kind));
            }
        }
        return new GoalTable(kinds, titles, List.copyOf(completed), missing);
    }
}
