package org.quorate.cli;

import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.quorate.analysis.Facts;
import org.quorate.cli.output.Display;
import org.quorate.cli.output.Streams;
import org.quorate.cli.output.Terminal;
import org.quorate.cli.output.TextOutput;
import org.quorate.finding.Fix;
import org.quorate.model.Design;
import org.quorate.model.FailureKind;
import org.quorate.model.edit.Edit;
import org.quorate.rules.Checker;
import org.quorate.rules.GoalFixes;
import org.quorate.simulate.goal.GoalColumn;
import org.quorate.simulate.goal.GoalMatrix;
import org.quorate.simulate.goal.GoalMiss;
import org.quorate.simulate.goal.GoalRow;
import org.quorate.simulate.goal.GoalVerdict;
import org.quorate.simulate.prevention.GoalAdvice;
import org.quorate.text.Ranges;

/// Asks about each missed goal in `quorate fix --ask`: apply the simulated change, accept the risk, or skip.
final class GoalQuestions {

    private final Streams streams;
    private final AskingDecision asking;
    private final Checker checker;
    private final TextOutput text;
    private final Set<Object> asked = new HashSet<>();

    GoalQuestions(Streams streams, AskingDecision asking, Checker checker) {
        this.streams = streams;
        this.asking = asking;
        this.checker = checker;
        text = new TextOutput(streams.err(), Display.PLAIN);
    }

    /// Checks the goals again after each change, because one change can meet several.
    Design ask(Design start) {
        Design design = start;
        for (Optional<Edit> edit = nextChange(design); edit.isPresent(); edit = nextChange(design)) {
            design = edit.get().apply(design);
            streams.notes().println(Terminal.line(GoalMiss.RULE + " " + edit.get().label()));
        }
        return design;
    }

    /// Begins with the widest failures, because a fix for a site often also covers its racks and switches.
    private Optional<Edit> nextChange(Design design) {
        Facts facts = Facts.of(design.topology());
        GoalMatrix matrix = checker.goals(design, facts);
        for (GoalRow row : matrix.rows()) {
            for (GoalColumn column : matrix.columns().reversed()) {
                FailureKind kind = column.kind();
                if (row.cell(kind).is(GoalVerdict.NOT_MET) && !asking.hasEnded() && asked.add(List.of(row.label(), kind))) {
                    Optional<Edit> chosen = askAbout(row, kind, new GoalFixes(checker, design, facts));
                    if (chosen.isPresent()) {
                        return chosen;
                    }
                }
            }
        }
        return Optional.empty();
    }

    private Optional<Edit> askAbout(GoalRow row, FailureKind kind, GoalFixes fixes) {
        List<GoalMiss> misses = row.cells(kind).stream().flatMap(cell -> cell.misses().stream()).filter(GoalMiss::isOpen).toList();
        String failures = Ranges.of(misses.stream().map(miss -> miss.trial().failure().name()).distinct().toList());
        text.paragraph();
        text.line("%s %s cannot %s. Missed for: %s.".formatted(GoalMiss.RULE, row.label(),
                misses.getFirst().requirement().text(kind), failures));
        streams.err().flush();
        GoalAdvice advice = fixes.meeting(misses.getFirst().service().name(), kind).orElseThrow();
        List<Fix> choices = offer(advice).stream().toList();
        Optional<Fix> chosen =
                asking.choose(choices, reason -> misses.stream().map(miss -> miss.acceptance(reason, "", Optional.empty())).toList());
        if (advice instanceof GoalAdvice.NotFound && chosen.filter(choices::contains).isPresent()) {
            // The search continues after a first step.
            asked.remove(List.of(row.label(), kind));
        }
        return chosen.map(fix -> Edit.of(fix.label(), fix.edit()::apply));
    }

    private Optional<Fix> offer(GoalAdvice advice) {
        return switch (advice) {
            case GoalAdvice.Found found -> {
                text.field("  1  ", found.changes().getFirst());
                found.changes().stream().skip(1).forEach(change -> text.field("   + ", change));
                found.details().forEach(detail -> text.field("     ", detail));
                yield Optional.of(new Fix(found.edit().label(), found.edit(), true));
            }
            case GoalAdvice.NotFound none -> {
                text.field("     ", GoalAdvice.NotFound.HEADING + ".");
                none.details().forEach(detail -> text.field("     ", detail));
                none.firstStep().ifPresent(_ -> text.field("  ", GoalAdvice.NotFound.FIRST_STEP + ":"));
                yield none.firstStep().flatMap(this::offer);
            }
        };
    }
}
