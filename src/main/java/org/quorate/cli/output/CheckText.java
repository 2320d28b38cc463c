package org.quorate.cli.output;

import java.util.List;
import java.util.Optional;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.finding.Severity;
import org.quorate.model.ClusterPart;
import org.quorate.rules.Cause;
import org.quorate.rules.GoalSummary;
import org.quorate.simulate.goal.GoalVerdict;
import org.quorate.simulate.goal.Requirement;
import org.quorate.text.Count;
import org.quorate.text.Names;

/// Prints the result of `check` for people: the verdict, the findings, the skipped rules and a summary.
public final class CheckText {

    private final List<Checked> designs;
    private final boolean hasUnreadInput;
    private final TextOutput out;

    /// @param hasUnreadInput whether a file was refused or lines were skipped
    public CheckText(List<Checked> designs, boolean hasUnreadInput, TextOutput out) {
        this.designs = designs;
        this.hasUnreadInput = hasUnreadInput;
        this.out = out;
    }

    /// @param limit the lowest severity that fails the check
    public void printVerdict(Severity limit) {
        if (designs.isEmpty()) {
            return;
        }
        boolean hasFailed = designs.stream().anyMatch(design -> design.reaches(limit));
        boolean isConditional = designs.stream().anyMatch(design -> design.ifNothingElse().isPresent()
                && Stream.of(Severity.values()).allMatch(severity -> total(design, severity) == design.count(severity)));
        String result =
                hasFailed ? "failed" : hasUnreadInput ? "incomplete" : isConditional ? "passed if the cluster has nothing else" : "passed";
        boolean isOpen = hasUnreadInput || designs.stream().anyMatch(CheckText::hasOpenGoals);
        out.line(hasFailed ? Style.BAD : isOpen ? Style.WARNING : Style.GOOD,
                "Check %s: %s%s".formatted(result, counts(designs),
                        designs.size() > 1 ? " (%d designs)".formatted(designs.size())
                                : headline(designs.getFirst()).map(". "::concat).orElse("")));
        if (designs.size() == 1) {
            skipped(designs.getFirst()).printMissingInput();
        }
    }

    private static boolean hasOpenGoals(Checked design) {
        return design.goals().verdict().filter(verdict -> verdict == GoalVerdict.NOT_MET || verdict == GoalVerdict.UNKNOWN).isPresent();
    }

    private static Optional<String> headline(Checked design) {
        return GoalSummary.headline(design.goals());
    }

    /// @param fixCommand applies the automatic fixes of the only design
    public void printFindings(Optional<String> fixCommand) {
        for (Checked design : designs) {
            out.paragraph();
            if (designs.size() > 1) {
                out.unwrapped("", Style.BOLD, design.name(), "");
                headline(design).ifPresent(out::line);
            }
            new FindingsText(design, out).print();
            design.ifNothingElse().ifPresent(whole -> printConditional(design, whole));
            out.paragraph();
            if (design.goals().cells().stream().flatMap(cell -> cell.requirement().stream()).noneMatch(Requirement::mustSurvive)) {
                out.line(Style.DIM, "Survival was not checked, because no goal requires it. Run quorate sweep to simulate each failure.");
            } else if (out.isVerbose()) {
                design.goals().assumptions().forEach(text -> out.line(Style.DIM, "Assumption: " + text));
            }
            new SkippedRulesText(design, hasUnreadInput, out).printUnknownGoals();
            skipped(design).printRoutine();
            boolean hasFindings = Stream.of(Severity.values()).anyMatch(severity -> total(design, severity) > 0);
            if (hasFindings || designs.size() > 1) {
                skipped(design).printMissingInput();
                printSummary(design, fixCommand);
            }
        }
    }

    private void printConditional(Checked design, Checked whole) {
        List<String> parts = design.design().topology().cluster().unknown().stream()
                .filter(part -> part.steers() && !whole.design().topology().cluster().unknown().contains(part)).map(ClusterPart::words)
                .toList();
        if (!parts.isEmpty()) {
            out.paragraph();
            out.line("The cluster may have %s that the input does not show.".formatted(Names.listed(parts)));
            out.line("If it has nothing else (--assume rest=none), "
                    + (whole.causes().isEmpty() ? "there are no more findings." : "these findings also apply:"));
        }
        new FindingsText(whole, out).print();
    }

    private void printSummary(Checked design, Optional<String> fixCommand) {
        String counts = counts(List.of(design)) + ".";
        long automatic = design.causes().stream().map(Cause::finding)
                .filter(finding -> !finding.fixes().isEmpty() && !finding.fixes().getFirst().choice()).count();
        if (automatic == 0 || fixCommand.isEmpty()) {
            out.line(counts);
        } else {
            out.unwrapped("%s Apply %s: ".formatted(counts, Count.of(automatic, "automatic fix", "automatic fixes")), Style.BOLD,
                    fixCommand.get(), "");
        }
    }

    private SkippedRulesText skipped(Checked design) {
        return new SkippedRulesText(design.ifNothingElse().orElse(design), hasUnreadInput, out);
    }

    private String counts(List<Checked> checked) {
        String all = counts(severity -> checked.stream().mapToLong(design -> total(design, severity)).sum());
        String certain = counts(severity -> checked.stream().mapToLong(design -> design.count(severity)).sum());
        return (all.equals(certain) ? all : "%s if the cluster has nothing else; otherwise at least %s".formatted(all, certain))
                + (hasUnreadInput ? " in the input that could be read" : "");
    }

    private static long total(Checked design, Severity severity) {
        return design.count(severity) + design.ifNothingElse().map(whole -> whole.count(severity)).orElse(0L);
    }

    private static String counts(ToLongFunction<Severity> count) {
        return Stream.of(Severity.values()).filter(severity -> severity != Severity.INFO || count.applyAsLong(severity) > 0)
                .map(severity -> severity.counted(count.applyAsLong(severity))).collect(Collectors.joining(", "));
    }
}
