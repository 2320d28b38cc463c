package org.quorate.report;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.drawing.goals.GoalTable;
import org.quorate.simulate.goal.ClusterRows;
import org.quorate.simulate.goal.GoalCell;
import org.quorate.simulate.goal.GoalColumn;
import org.quorate.simulate.goal.GoalRow;
import org.quorate.simulate.goal.GoalService;
import org.quorate.simulate.goal.GoalVerdict;
import org.quorate.simulate.goal.ScenarioVerdict;
import org.quorate.simulate.goal.StoppedServices;
import org.quorate.simulate.goal.UnansweredKinds;
import org.quorate.simulate.whatif.timeline.Downtime;
import org.quorate.text.Folds;
import org.quorate.text.Groups;
import org.quorate.text.Ranges;

/// Shows the goal matrix, with the worst verdicts first. Without a goal, it marks the services that one failure stops.
final class MatrixSection {

    private static final int NAME_WIDTH = 16;
    private static final int ROWS_TOGETHER = 4;

    private final Review review;
    private final List<GoalColumn> columns;
    private final StoppedServices stopped;

    private MatrixSection(Review review) {
        this.review = review;
        columns = review.goals().columns();
        stopped = new StoppedServices(review.goals());
    }

    static FirstPage.Section of(Review review) {
        return new MatrixSection(review).section();
    }

    private FirstPage.Section section() {
        ClusterRows cluster = new ClusterRows(review.facts());
        int width = (100 - NAME_WIDTH) / columns.size();
        Table table = new Table().column(review.goals().required().isEmpty() ? "Service" : "Service and goal", 100 - width * columns
                .size());
        columns.forEach(column -> table.column(lines(cluster.heading(column)), width));
        Map<Boolean, List<GoalRow>> byIdleness = review.goals().rows().stream().collect(Collectors.partitioningBy(MatrixSection::isIdle));
        List<GoalRow> rows = folded(byIdleness.getOrDefault(false, List.of()));
        rows.stream().sorted(Comparator.comparingInt(MatrixSection::rank).thenComparing(row -> !isStopped(row)))
                .forEach(row -> add(table, heading(row), column -> cell(row.cell(column.kind()))));
        add(table, cluster.quorumHeading(), column -> ofCluster(cluster.quorum(column, review.goals()), column));
        add(table, cluster.fencingHeading(), column -> ofCluster(cluster.fencing(column), column));

        Table.Answered answered = table.answered();
        List<Object> note = new ArrayList<>(legend(rows));
        if (!answered.facts().isEmpty()) {
            note.add(UnansweredKinds.sentence(answered.facts()) + " ");
        }
        List<String> idle = byIdleness.getOrDefault(true, List.of()).stream().flatMap(row -> names(row).stream()).toList();
        if (!idle.isEmpty()) {
            note.add("Not listed, because disabled or unable to start: %s. ".formatted(Wording.services(idle)));
            note.add(review.found().isPresent() ? "This is about a fresh start: instances that already run may continue. " : "");
        }
        Promises promises = new Promises(review);
        note.add(promises.bystander() + promises.dependents() + " ");
        review.doubts().ifPresent(note::add);
        return new FirstPage.Section("Which service survives what", answered.table(), "goals", note, ROWS_TOGETHER);
    }

    /// Whether the services never run, and no goal requires them.
    private static boolean isIdle(GoalRow row) {
        return row.cells().stream().allMatch(cell -> cell.verdict().isEmpty()
                && cell.worst().filter(trial -> trial.failure().events().isEmpty() && trial.effect().isDown()).isPresent());
    }

    /// In a long table, services with the same results share a row whatever their names are.
    private List<GoalRow> folded(List<GoalRow> rows) {
        if (rows.size() <= Folds.MOST_LISTED) {
            return rows;
        }
        return Groups.of(rows, this::results).stream()
                .map(alike -> new GoalRow(alike.stream().flatMap(row -> row.services().stream()).toList(),
                        alike.stream().flatMap(row -> row.cells().stream()).toList()))
                .toList();
    }

    /// A row with a goal stays by itself.
    private Object results(GoalRow row) {
        if (row.cells().stream().anyMatch(cell -> cell.verdict().isPresent())) {
            return names(row);
        }
        return List.of(row.description(), columns.stream().map(column -> row.cell(column.kind()))
                .map(cell -> List.of(cell.value(), cell.mayLoseData(), cell.manualSteps().isEmpty())).toList());
    }

    private static List<String> names(GoalRow row) {
        return row.services().stream().map(GoalService::name).toList();
    }

    /// The column has room for either the limits or the type.
    private ClusterRows.Entry heading(GoalRow row) {
        return new ClusterRows.Entry(isStopped(row) ? Ranges.all(names(row)) : row.label(),
                row.limits().orElse(row.services().getFirst().type()));
    }

    private static int rank(GoalRow row) {
        return (int) Stream.of(GoalVerdict.values()).takeWhile(verdict -> row.cells().stream().noneMatch(cell -> cell.is(verdict))).count();
    }

    private boolean isStopped(GoalRow row) {
        return row.cells().stream().anyMatch(stopped::marks);
    }

    private void add(Table table, ClusterRows.Entry heading, Function<GoalColumn, Object> cell) {
        table.row(Stream.concat(Stream.of(Table.rowHead(lines(heading))), columns.stream().map(cell)).toArray());
    }

    /// The columns are narrow, so names may break.
    private static List<Html> lines(ClusterRows.Entry entry) {
        return List.of(new Html.Text(entry.value()), Html.of("small", new Html.Text(entry.detail())));
    }

    private static Object ofCluster(ClusterRows.Entry entry, GoalColumn column) {
        return column.failures().isEmpty() ? new Table.Unanswered(lines(entry), "") : lines(entry);
    }

    private Object cell(GoalCell cell) {
        String style = stopped.marks(cell) ? "stops"
                : cell.verdict().filter(verdict -> !isWithheld(verdict)).map(GoalVerdict::word).orElse("none");
        Html html = Html.of("td", stopped.marks(cell) ? Sign.WARNING.html("stopped by one failure") : "",
                cell.verdict().map(this::sign).stream().toList(), lines(ClusterRows.entry(cell)),
                cell.mayLoseData() ? Html.of("small", "may lose data") : "",
                cell.manualSteps().isEmpty() ? "" : Html.of("small", GoalTable.MANUAL)).styled(style);
        if (cell.isUnanswered()) {
            return new Table.Unanswered(html, UnansweredKinds.missing(cell));
        }
        return html;
    }

    /// A tick is a promise, and a design with errors gets none.
    private boolean isWithheld(GoalVerdict verdict) {
        return verdict == GoalVerdict.MET && review.isRefused();
    }

    private Html sign(GoalVerdict verdict) {
        return isWithheld(verdict) ? Sign.WITHHELD.html() : Sign.of(verdict).html(verdict.text());
    }

    private String meaning(GoalVerdict verdict) {
        if (verdict == GoalVerdict.UNKNOWN && review.goals().cells().stream().anyMatch(GoalCell::isConditional)) {
            return "unknown, or met if…";
        }
        return isWithheld(verdict) ? "met, but not promised until the errors are fixed" : verdict.text();
    }

    /// Explains only the signs that the table has.
    private List<Object> legend(List<GoalRow> rows) {
        List<GoalCell> cells = rows.stream().flatMap(row -> row.cells().stream()).toList();
        boolean isPartial = cells.stream().flatMap(cell -> cell.worst().flatMap(trial -> trial.effect().downtime()).stream())
                .anyMatch(Downtime::isPartial);
        List<Object> parts = new ArrayList<>(List.of(
                "Each cell shows the worst failure of its kind, and the typical downtime%s or the instances "
                        .formatted(isPartial ? " (>: plus an unknown time)" : "") + "that continue. "));
        for (GoalVerdict verdict : List.of(GoalVerdict.values()).reversed()) {
            if (cells.stream().anyMatch(cell -> cell.is(verdict))) {
                parts.addAll(List.of(Html.of("span", sign(verdict), meaning(verdict) + ";").styled("sample"), " "));
            }
        }
        if (!review.goals().required().isEmpty()) {
            parts.add("no sign: not required. ");
        }
        if (rows.stream().anyMatch(this::isStopped)) {
            parts.addAll(List.of(Html.of("span", Sign.WARNING.html(), "One failure stops or harms the service.").styled("sample"), " "));
        }
        List<ScenarioVerdict> saved = review.goals().scenarios();
        if (!saved.isEmpty()) {
            long met = saved.stream().filter(each -> each.verdict() == GoalVerdict.MET).count();
            parts.add("Saved scenarios: %d of %d as expected. ".formatted(met, saved.size()));
        }
        return parts;
    }
}
