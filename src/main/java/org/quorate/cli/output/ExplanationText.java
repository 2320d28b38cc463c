package org.quorate.cli.output;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.quorate.simulate.explain.Explanation;
import org.quorate.simulate.explain.Explanation.Answer;
import org.quorate.simulate.explain.ScoreCell;
import org.quorate.simulate.explain.ScoreRow;
import org.quorate.simulate.explain.ScoreTable;
import org.quorate.simulate.schedule.ScoreOrigin;
import org.quorate.simulate.schedule.ScoreSource;
import org.quorate.simulate.whatif.ScenarioRun;
import org.quorate.text.Names;

/// Prints the result of `simulate --why`: the answer, the warnings that affect it, and then the scores.
public record ExplanationText(Caveats caveats, TextOutput out) {

    private static final int NAMED = 4;

    public void write(Explanation explanation, ScenarioRun run) {
        if (caveats.printOpening(out)) {
            return;
        }
        Answer placement = explanation.placement();
        out.line(placement.nodes().isEmpty() ? Style.BAD : Style.BOLD, placement.text());
        explanation.promotion().ifPresent(answer -> out.line(answer.nodes().isEmpty() ? Style.BAD : Style.BOLD, answer.text()));
        run.checks().forEach(check -> check.actual()
                .ifPresent(actual -> Caveats.warn(out, "The scenario expects that %s, but %s.".formatted(check.expected(), actual))));
        for (int i = 0; i < run.outcomes().size(); i++) {
            Caveats.warn(out, run.outcomes().size() == 1 ? "" : "Step %d: ".formatted(i + 1), run.outcomes().get(i));
        }
        caveats.printWarnings(out);
        table("NODE", placement.table());
        explanation.promotion().ifPresent(answer -> table("PROMOTION ON", answer.table()));
        List<String> remarks = new ArrayList<>();
        if (placement.table().rows().stream().anyMatch(ScoreRow::chosen)) {
            remarks.add("* marks the chosen nodes.");
        }
        remarks.add(run.outcomes().getLast().events().isEmpty() ? "Scores are predicted for the stable state."
                : "Scores are those that decide the placement after the events.");
        if (placement.table().rows().stream().anyMatch(ExplanationText::hasLocationOfGroup)) {
            remarks.add("The location score of a group counts only for its first member.");
        }
        explanation.promotion().ifPresent(_ -> remarks.add("The agent sets its promotion scores at run time; these are estimates."));
        caveats.printFooter(out, remarks);
    }

    /// A later member of a group has a colocation without a constraint, and the group's location constraints add 0.
    private static boolean hasLocationOfGroup(ScoreRow row) {
        return row.cell(ScoreSource.LOCATION).terms().stream().anyMatch(term -> term.constraint().isPresent() && term.score() == 0)
                && row.cell(ScoreSource.COLOCATION).terms().stream()
                        .anyMatch(term -> term.origin() == ScoreOrigin.COLOCATION && term.constraint().isEmpty());
    }

    /// `--verbose` lists each node with the terms of its score.
    private void table(String heading, ScoreTable scores) {
        List<ScoreSource> sources = scores.sources();
        TextTable table =
                new TextTable(line(scores, heading, sources.stream().map(source -> source.title().toUpperCase(Locale.ROOT)), "TOTAL",
                        "UTILIZATION", out.isVerbose() ? "TERMS" : "CONSTRAINTS"));
        for (ScoreRow row : out.isVerbose() ? scores.rows() : scores.merged()) {
            List<ScoreCell> cells = sources.stream().map(row::cell).toList();
            String details = out.isVerbose()
                    ? String.join("; ", cells.stream().flatMap(cell -> cell.terms().stream()).map(ScoreCell::describe).toList())
                    : Names.first(cells.stream().flatMap(cell -> cell.constraints().stream()).distinct().toList(), NAMED);
            table.row(row.chosen() ? Style.GOOD : Style.PLAIN, line(scores,
                    row.label() + (row.chosen() ? " *" : "") + row.state().map(" (%s)"::formatted).orElse(""),
                    cells.stream().map(ScoreCell::text), row.totalText(), row.utilizationText(), details.isEmpty() ? "-" : details));
        }
        out.paragraph();
        table.print(out);
    }

    private static String[] line(ScoreTable scores, String node, Stream<String> sources, String total, String utilization, String details) {
        return Stream.of(Stream.of(node), sources, Stream.of(total), Stream.of(utilization).filter(_ -> scores.hasUtilization()),
                Stream.of(details)).flatMap(cells -> cells).toArray(String[]::new);
    }
}
