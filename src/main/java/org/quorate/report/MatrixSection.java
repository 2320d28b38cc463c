package org.quorate.report;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.quorate.drawing.goals.GoalTable;
import org.quorate.simulate.goal.ClusterRows;
import org.quorate.simulate.goal.GoalCell;
import org.quorate.simulate.goal.GoalColumn;
import org.quorate.simulate.goal.GoalRow;
import org.quorate.simulate.goal.GoalVerdict;
import org.quorate.simulate.goal.ScenarioVerdict;

/// Shows the goal matrix, with the worst verdicts first.
final class MatrixSection {

    private static final int NAME_WIDTH = 16;

    private MatrixSection() {
    }

    static FirstPage.Section of(Review review) {
        List<GoalColumn> columns = review.goals().columns();
        ClusterRows cluster = new ClusterRows(review.facts());
        int width = (100 - NAME_WIDTH) / columns.size();
        Table table = new Table().column("Service and goal", 100 - width * columns.size());
        columns.forEach(column -> table.column(lines(cluster.heading(column)), width));
        review.goals().rows().stream().sorted(Comparator.comparingInt(MatrixSection::rank)).forEach(row -> add(table,
                new ClusterRows.Entry(row.label(), limits(row)), columns.stream().map(column -> cell(row.cell(column.kind()), review))));
        add(table, cluster.quorumHeading(), columns.stream().map(column -> lines(cluster.quorum(column, review.goals()))));
        add(table, cluster.fencingHeading(), columns.stream().map(cluster::fencing).map(MatrixSection::lines));
        return new FirstPage.Section("Which service survives what", table, "goals", legend(review));
    }

    /// The column has room for either the limits or the type.
    private static String limits(GoalRow row) {
        return row.description().replace(row.services().getFirst().type() + " · ", "");
    }

    private static int rank(GoalRow row) {
        return (int) Stream.of(GoalVerdict.values()).takeWhile(verdict -> row.cells().stream().noneMatch(cell -> cell.is(verdict))).count();
    }

    private static void add(Table table, ClusterRows.Entry heading, Stream<?> cells) {
        table.row(Stream.concat(Stream.of(Table.rowHead(lines(heading))), cells).toArray());
    }

    /// The columns are narrow, so names may break.
    private static List<Html> lines(ClusterRows.Entry entry) {
        return List.of(new Html.Text(entry.value()), Html.of("small", new Html.Text(entry.detail())));
    }

    private static Html cell(GoalCell cell, Review review) {
        String style = cell.verdict().filter(verdict -> !isWithheld(verdict, review)).map(GoalVerdict::word).orElse("none");
        return Html.of("td", cell.verdict().map(verdict -> sign(verdict, review)).stream().toList(),
                lines(ClusterRows.entry(cell)),
                cell.mayLoseData() ? Html.of("small", "may lose data") : "",
                cell.manualSteps().isEmpty() ? "" : Html.of("small", GoalTable.MANUAL)).styled(style);
    }

    /// A tick is a promise, and a design with errors gets none.
    private static boolean isWithheld(GoalVerdict verdict, Review review) {
        return verdict == GoalVerdict.MET && review.isRefused();
    }

    private static Html sign(GoalVerdict verdict, Review review) {
        return isWithheld(verdict, review) ? Sign.WITHHELD.html() : Sign.of(verdict).html(verdict.text());
    }

    private static String meaning(GoalVerdict verdict, Review review) {
        if (verdict == GoalVerdict.UNKNOWN && review.goals().cells().stream().anyMatch(GoalCell::isConditional)) {
            return "unknown, or met if…";
        }
        return isWithheld(verdict, review) ? "met, but not promised until the errors are fixed" : verdict.text();
    }

    private static List<Object> legend(Review review) {
        List<Object> parts = new ArrayList<>(
                List.of("Each cell shows the worst failure of its kind and the typical downtime (+ ?: plus an unknown time). "));
        for (GoalVerdict verdict : List.of(GoalVerdict.values()).reversed()) {
            parts.addAll(List.of(Html.of("span", sign(verdict, review), meaning(verdict, review) + ";").styled("nb"), " "));
        }
        parts.add("no sign: not required. ");
        List<ScenarioVerdict> saved = review.goals().scenarios();
        if (!saved.isEmpty()) {
            long met = saved.stream().filter(each -> each.verdict() == GoalVerdict.MET).count();
            parts.add("Saved scenarios: %d of %d as expected. ".formatted(met, saved.size()));
        }
        parts.add(new Promises(review).dependents() + " ");
        review.doubts().ifPresent(parts::add);
        return parts;
    }
}
