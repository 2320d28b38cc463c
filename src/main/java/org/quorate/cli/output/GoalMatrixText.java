package org.quorate.cli.output;

import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.stream.Collectors;
import org.quorate.analysis.Facts;
import org.quorate.model.FailureKind;
import org.quorate.simulate.goal.AlikeConditions;
import org.quorate.simulate.goal.GoalCell;
import org.quorate.simulate.goal.GoalGap;
import org.quorate.simulate.goal.GoalMatrix;
import org.quorate.simulate.goal.GoalMiss;
import org.quorate.simulate.goal.GoalTrial;
import org.quorate.simulate.goal.GoalVerdict;
import org.quorate.simulate.goal.UnansweredKinds;
import org.quorate.simulate.goal.cause.GoalCause;
import org.quorate.simulate.whatif.fencing.FencingPlan;
import org.quorate.simulate.whatif.fencing.FencingReason;
import org.quorate.simulate.whatif.timeline.Downtime;
import org.quorate.text.Count;
import org.quorate.text.Groups;
import org.quorate.text.Names;

/// Prints the verdict on the goals, the table of services and kinds of failure, and the causes of missed goals.
record GoalMatrixText(Facts facts, GoalMatrix matrix, TextOutput out) {

    private static final int MOST_ROWS = 8;

    /// Returns the causes that it has printed.
    List<GoalCause> print() {
        if (matrix.cells().isEmpty()) {
            return List.of();
        }
        out.line(style(), matrix.headline() + ".");
        new GoalMatrixTable(facts, matrix, out).print();
        out.paragraph();
        List<GoalCause> causes = printCauses();
        printDoubts();
        printUncertainRecoveries();
        printManualSteps();
        printFencingAfterCrash();
        printSlowest();
        matrix.timeBasis().ifPresent(basis -> out.line(Style.DIM, basis));
        out.paragraph();
        return causes;
    }

    private Style style() {
        return matrix.verdict().map(verdict -> switch (verdict) {
            case NOT_MET -> Style.BAD;
            case UNKNOWN, ACCEPTED -> Style.WARNING;
            case MET -> matrix.required().isEmpty() ? Style.BOLD : Style.GOOD;
        }).orElse(Style.BOLD);
    }

    private List<GoalCause> printCauses() {
        List<GoalCause> causes = GoalCause.of(facts, matrix.misses().stream().filter(GoalMiss::isOpen).toList());
        int shown = out.isVerbose() ? causes.size() : Math.min(causes.size(), MOST_ROWS);
        causes.subList(0, shown).forEach(cause -> out.field("Not met: ", cause.description()));
        if (shown < causes.size()) {
            out.line(Style.DIM, "Use --verbose to list %s.".formatted(Count.of(causes.size() - shown, "more cause")));
        }
        return causes.subList(0, shown);
    }

    private void printDoubts() {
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

    private void printUncertainRecoveries() {
        List<GoalCell> uncertain = matrix.cells().stream().filter(GoalCell::isUncertainRecovery).sorted(Comparator.comparing(
                GoalCell::kind))
                .toList();
        List<String> kinds = Groups.of(uncertain, GoalCell::kind).stream().map(List::getFirst).map(UnansweredKinds::missing).toList();
        if (!kinds.isEmpty()) {
            out.field("Uncertain: ", "the recovery from %s. Add a goal to see the conditions.".formatted(Names.listed(kinds)));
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
