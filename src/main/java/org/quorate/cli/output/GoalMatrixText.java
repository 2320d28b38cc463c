package org.quorate.cli.output;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.advice.Advisor;
import org.quorate.analysis.Facts;
import org.quorate.drawing.goals.GoalTable;
import org.quorate.model.FailureKind;
import org.quorate.simulate.goal.AlikeConditions;
import org.quorate.simulate.goal.ClusterRows;
import org.quorate.simulate.goal.GoalCell;
import org.quorate.simulate.goal.GoalColumn;
import org.quorate.simulate.goal.GoalGap;
import org.quorate.simulate.goal.GoalMatrix;
import org.quorate.simulate.goal.GoalMiss;
import org.quorate.simulate.goal.GoalRow;
import org.quorate.simulate.goal.GoalService;
import org.quorate.simulate.goal.GoalTrial;
import org.quorate.simulate.goal.GoalVerdict;
import org.quorate.simulate.goal.cause.GoalCause;
import org.quorate.simulate.whatif.fencing.FencingPlan;
import org.quorate.simulate.whatif.fencing.FencingReason;
import org.quorate.simulate.whatif.timeline.Downtime;
import org.quorate.text.Count;
import org.quorate.text.Names;
import org.quorate.text.Ranges;

/// Prints the matrix of services and kinds of failure. Columns that do not fit continue in a further table.
record GoalMatrixText(Facts facts, GoalMatrix matrix, Advisor advisor, TextOutput out) {

    private static final int MOST_ROWS = 8;
    private static final int GAP = 2;
    private static final int LONG_LABEL = 16;

    /// One line of the table.
    private record Line(String label, Function<GoalColumn, String> cell) {
    }

    void print() {
        if (matrix.cells().isEmpty()) {
            return;
        }
        out.line(style(), matrix.headline() + ".");
        List<GoalRow> rows = matrix.rows().stream().sorted(Comparator.comparing(GoalMatrixText::verdict)).toList();
        int shown = out.isVerbose() ? rows.size() : Math.min(rows.size(), MOST_ROWS);
        List<Line> lines = lines(rows.subList(0, shown));
        blocks(lines).forEach(columns -> printTable(lines, columns));
        if (shown < rows.size()) {
            int hidden = rows.stream().skip(shown).mapToInt(row -> row.services().size()).sum();
            out.line(Style.DIM, "Use --verbose to list %s.".formatted(Count.of(hidden, "more service")));
        }
        List<String> absent = matrix.columns().stream().filter(column -> !isShown(column)).map(column -> column.kind().word()).toList();
        if (!absent.isEmpty()) {
            out.line(Style.DIM,
                    "Not simulated, because the design specifies no objects for these failures: %s.".formatted(String.join(", ", absent)));
        }
        out.paragraph();
        printMisses();
        printManualSteps();
        printFencingAfterCrash();
        printSlowest();
        matrix.timeBasis().ifPresent(basis -> out.line(Style.DIM, basis));
        new AdviceText(out).printPlan(advisor, matrix);
        out.paragraph();
    }

    private Style style() {
        return matrix.verdict().map(verdict -> switch (verdict) {
            case NOT_MET -> Style.BAD;
            case UNKNOWN, ACCEPTED -> Style.WARNING;
            case MET -> matrix.required().isEmpty() ? Style.BOLD : Style.GOOD;
        }).orElse(Style.BOLD);
    }

    private static GoalVerdict verdict(GoalRow row) {
        return row.cells().stream().flatMap(cell -> cell.verdict().stream()).min(Comparator.naturalOrder()).orElse(GoalVerdict.MET);
    }

    private List<Line> lines(List<GoalRow> rows) {
        List<Line> lines = new ArrayList<>(List.of(new Line("SERVICE", column -> column.kind().word().toUpperCase(Locale.ROOT))));
        for (GoalRow row : rows) {
            lines.add(new Line(label(row), column -> row.cell(column.kind()).value()));
            lines.add(new Line("  failure", column -> failure(row.cell(column.kind()))));
            lines.add(new Line("  only after", column -> row.cell(column.kind()).worst().map(GoalMatrixText::preparation).orElse("")));
            lines.add(new Line("  data", column -> row.cell(column.kind()).mayLoseData() ? "may be lost" : ""));
            lines.add(new Line("  afterwards", column -> row.cell(column.kind()).manualSteps().isEmpty() ? "" : GoalTable.MANUAL));
            lines.add(new Line("  goal", column -> text(row.cell(column.kind()))));
        }
        ClusterRows cluster = new ClusterRows(facts);
        lines.add(new Line(cluster.quorumHeading().value(), column -> cluster.quorum(column, matrix).value()));
        lines.add(new Line("  maintenance",
                column -> ClusterRows.isRequiredDuringMaintenance(matrix, column.kind()) ? "not included" : ""));
        lines.add(new Line(cluster.fencingHeading().value(), column -> cluster.fencing(column).value()));
        return lines;
    }

    private String label(GoalRow row) {
        List<String> names = row.services().stream().map(GoalService::name).toList();
        return names.size() > 1 && row.label().length() > LONG_LABEL && !out.isVerbose() ? Ranges.compact(names) : row.label();
    }

    private static String failure(GoalCell cell) {
        return cell.worst().map(trial -> trial.failure().label()).orElseGet(cell::detail);
    }

    /// Returns the first event that precedes the failure, in the words of `simulate`.
    private static String preparation(GoalTrial trial) {
        List<String> events = trial.preparation();
        return events.isEmpty() ? "" : events.getFirst() + (events.size() > 1 ? ", …" : "");
    }

    private static String text(GoalCell cell) {
        if (cell.isConditional()) {
            return "met if…";
        }
        String spare = cell.tightMargin().map(margin -> ", " + margin.text()).orElse("");
        return cell.is(GoalVerdict.NOT_MET) ? "NOT MET" : cell.verdict().map(GoalVerdict::text).orElse("") + spare;
    }

    private boolean isShown(GoalColumn column) {
        return !column.failures().isEmpty() || matrix.required().stream().anyMatch(cell -> cell.kind() == column.kind());
    }

    private List<List<GoalColumn>> blocks(List<Line> lines) {
        int room = out.width() - lines.stream().mapToInt(line -> line.label().length()).filter(TextTable::widensColumn).max().orElse(0);
        List<List<GoalColumn>> blocks = new ArrayList<>();
        int left = 0;
        for (GoalColumn column : matrix.columns().stream().filter(this::isShown).toList()) {
            int width = GAP + lines.stream().mapToInt(line -> line.cell().apply(column).length()).max().orElse(0);
            if (width > left) {
                blocks.add(new ArrayList<>());
                left = room;
            }
            blocks.getLast().add(column);
            left -= width;
        }
        return blocks;
    }

    private void printTable(List<Line> lines, List<GoalColumn> columns) {
        List<String[]> rows = lines.stream().filter(line -> !columns.stream().map(line.cell()).allMatch(String::isEmpty))
                .map(line -> Stream.concat(Stream.of(line.label()), columns.stream().map(line.cell())).toArray(String[]::new)).toList();
        TextTable table = new TextTable(rows.getFirst());
        rows.stream().skip(1).forEach(table::row);
        out.paragraph();
        table.print(out);
    }

    private void printMisses() {
        List<GoalCause> causes = GoalCause.of(facts, matrix.misses().stream().filter(GoalMiss::isOpen).toList());
        int shown = out.isVerbose() ? causes.size() : Math.min(causes.size(), MOST_ROWS);
        causes.subList(0, shown).forEach(cause -> out.field("Not met: ", cause.title() + "."));
        if (shown < causes.size()) {
            out.line(Style.DIM, "Use --verbose to list %s.".formatted(Count.of(causes.size() - shown, "more cause")));
        }
        matrix.scenarios().stream().filter(each -> each.verdict() != GoalVerdict.MET)
                .forEach(each -> out.line("Scenario \"%s\": %s.".formatted(each.scenario().name(), each.verdict().text())));
        AlikeConditions.openIn(matrix.cells()).forEach(alike -> out.field("Met if:  ", alike.clause() + "."));
        matrix.cells().stream().filter(cell -> cell.is(GoalVerdict.UNKNOWN) && !cell.isConditional()).flatMap(cell -> cell.gap().stream())
                .collect(Collectors.toMap(GoalGap::label, GoalGap::text, (first, _) -> first, LinkedHashMap::new)).values()
                .forEach(text -> out.field("Unknown: ", text));
        List<GoalCell> partial = matrix.cells().stream().filter(cell -> cell.isCutShort() && cell.verdict().isEmpty()).toList();
        if (!partial.isEmpty()) {
            List<String> kinds = partial.stream().map(GoalCell::kind).distinct().sorted().map(FailureKind::word).toList();
            out.field("Incomplete: ",
                    "The search for %s failures reached its limit. Use --exhaustive to finish it.".formatted(Names.listed(kinds)));
        }
    }

    private void printManualSteps() {
        List<String> steps = matrix.cells().stream().flatMap(cell -> cell.manualSteps().stream()).distinct().toList();
        int shown = out.isVerbose() ? steps.size() : Math.min(steps.size(), MOST_ROWS);
        steps.subList(0, shown).forEach(step -> out.field("Manual:  ", step));
        if (shown < steps.size()) {
            out.line(Style.DIM, "Use --verbose to list %s.".formatted(Count.of(steps.size() - shown, "more manual step")));
        }
    }

    private void printFencingAfterCrash() {
        matrix.columns().stream().filter(column -> column.kind() == FailureKind.CRASH).flatMap(column -> column.hardestFencing().stream())
                .filter(fencing -> fencing.reason().equals(new FencingReason.Due(FencingPlan.Cause.OPERATION)))
                .forEach(fencing -> out.line(Style.WARNING,
                        "A crash gets %s fenced, because a stop times out or an operation has on-fail=fence.".formatted(fencing.node())));
    }

    /// A recovery whose time is partly unknown may be slower than the slowest.
    private void printSlowest() {
        matrix.slowest().ifPresent(slowest -> {
            out.line("Slowest failover: %s.".formatted(duration(slowest)));
            matrix.failovers().filter(trial -> isPartial(trial) && !isPartial(slowest))
                    .max(GoalTrial.BY_IMPACT).ifPresent(other -> out.line("Possibly slower: %s.".formatted(duration(other))));
        });
    }

    private static boolean isPartial(GoalTrial trial) {
        return trial.effect().downtime().filter(Downtime::isPartial).isPresent();
    }

    private static String duration(GoalTrial trial) {
        Downtime time = trial.effect().downtime().orElseThrow();
        return "about %d s%s (%s, if %s%s)".formatted(time.seconds(), time.addition(), trial.service(), trial.failure().phrase(),
                trial.condition());
    }
}
