package org.quorate.cli.output;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Stream;
import org.quorate.finding.Severity;
import org.quorate.finding.Trait;
import org.quorate.model.ClusterPart;
import org.quorate.model.OutsideTask;
import org.quorate.rules.Cause;
import org.quorate.rules.GoalSummary;
import org.quorate.simulate.found.FoundState;
import org.quorate.simulate.goal.GoalVerdict;
import org.quorate.simulate.goal.Requirement;
import org.quorate.simulate.goal.search.Premises;
import org.quorate.text.Count;
import org.quorate.text.Names;

/// Prints the result of `check` for people: the verdict, the findings, the skipped rules and a summary.
public final class CheckText {

    private final List<Checked> designs;
    private final Map<String, FoundState> found;
    private final Optional<String> shortfall;
    private final Optional<String> hiddenNotices;
    private final TextOutput out;

    /// @param found     the status of each design that has one, by its name
    /// @param shortfall why the input was not read completely, as a sentence
    /// @param hiddenNotices counts the messages about the input that only `--verbose` prints
    public CheckText(List<Checked> designs, Map<String, FoundState> found, Optional<String> shortfall, Optional<String> hiddenNotices,
            TextOutput out) {
        this.found = found;
        this.designs = designs;
        this.shortfall = shortfall;
        this.hiddenNotices = hiddenNotices;
        this.out = out;
    }

    /// @param limit the lowest severity that fails the check
    public void printVerdict(Severity limit) {
        if (designs.isEmpty()) {
            shortfall.ifPresent(reason -> out.line(Style.WARNING, "Check incomplete: " + reason));
            return;
        }
        boolean fails = designs.stream().anyMatch(design -> design.reaches(limit));
        String detail = counts(designs) + (designs.size() > 1 ? " (%d designs)".formatted(designs.size())
                : goalsAfterCounts(designs.getFirst(), fails).map(". "::concat).orElse(""));
        if (fails) {
            out.line(Style.BAD, "Check failed: " + detail);
        } else if (shortfall.isPresent()
                || designs.stream().anyMatch(design -> lacksInput(design) || design.possible() > 0 || hasUnknownGoal(design))) {
            out.line(Style.WARNING, "Check incomplete: " + detail);
        } else {
            out.line(designs.stream().anyMatch(CheckText::hasOpenGoals) ? Style.WARNING : Style.GOOD, "Check passed: " + detail);
        }
        if (designs.size() == 1) {
            printFound(designs.getFirst());
            printMissingInput(designs.getFirst());
            printPremises(designs.getFirst());
        } else if (designs.stream().allMatch(design -> shortfall(design).isEmpty())) {
            shortfall.ifPresent(reason -> out.unwrapped("", Style.BOLD, "INCOMPLETE: " + reason, ""));
        }
    }

    /// Met goals must not read as if they contradicted a failed check.
    private static Optional<String> goalsAfterCounts(Checked design, boolean fails) {
        boolean areMet = design.goals().verdict().filter(GoalVerdict::isSatisfied).isPresent() && design.goals().emptyGoals().isEmpty();
        return headline(design).map(
                text -> fails && areMet ? "Apart from that, " + Character.toLowerCase(text.charAt(0)) + text.substring(1) : text);
    }

    /// One of several design files is complete without the file that could not be read.
    private Optional<String> shortfall(Checked design) {
        return shortfall.filter(_ -> designs.size() == 1 || design.isImported());
    }

    private void printFound(Checked design) {
        Optional.ofNullable(found.get(design.name())).ifPresent(state -> FoundText.printHeadline(state, out));
    }

    private boolean lacksInput(Checked design) {
        return shortfall(design).isPresent() || skipped(design).lacksInput();
    }

    private void printMissingInput(Checked design) {
        if (lacksInput(design)) {
            skipped(design).printMissingInput();
        } else if (!out.isVerbose() && design.ifNothingElse().filter(whole -> whole.causes().isEmpty()).isPresent()) {
            out.line("Assumed that the input shows the whole cluster.");
        }
    }

    /// With `--verbose`, the list of assumptions has the same sentences.
    private void printPremises(Checked design) {
        if (!out.isVerbose()) {
            new Premises(design.assessment().check().facts()).of(design.goals()).forEach(out::line);
        }
    }

    private static boolean hasUnknownGoal(Checked design) {
        return design.goals().cells().stream()
                .anyMatch(cell -> cell.isConditional() || (cell.is(GoalVerdict.UNKNOWN) && cell.requirement().orElseThrow().isGoal()));
    }

    private static boolean hasOpenGoals(Checked design) {
        return design.goals().verdict().filter(verdict -> verdict == GoalVerdict.NOT_MET || verdict == GoalVerdict.UNKNOWN).isPresent();
    }

    private static Optional<String> headline(Checked design) {
        return GoalSummary.headline(design.goals());
    }

    /// @param fixCommand runs `fix` on the only design
    public void printFindings(Optional<String> fixCommand) {
        for (Checked design : designs) {
            out.paragraph();
            if (designs.size() > 1) {
                out.unwrapped("", Style.BOLD, design.name(), "");
                headline(design).ifPresent(out::line);
                printFound(design);
                printMissingInput(design);
                printPremises(design);
            }
            printWorstFirst(design);
            printTasks(design);
            out.paragraph();
            new SkippedRulesText(design, shortfall, out).printUndecided();
            design.goals().timeBasis().ifPresent(basis -> out.line(Style.DIM, basis));
            printUnchecked(design);
            if (designs.size() > 1 || design.possible() > 0
                    || Stream.of(Severity.values()).anyMatch(each -> design.countDeciding(each) > 0)) {
                printSummary(design, fixCommand);
            }
        }
    }

    private void printWorstFirst(Checked design) {
        Optional<Checked> worse = design.ifNothingElse().filter(_ -> design.isWorseIfNothingElse());
        if (worse.isPresent()) {
            printConditional(design, worse.get(), "these findings apply:");
            out.paragraph();
            out.line("These findings apply in any case:");
        }
        new FindingsText(design, out).print();
        if (worse.isEmpty()) {
            design.ifNothingElse().ifPresent(whole -> printConditional(design, whole, "these findings also apply:"));
        }
    }

    /// Tasks change neither the verdict nor the exit code.
    private void printTasks(Checked design) {
        List<OutsideTask> tasks = design.design().info().tasks();
        if (tasks.isEmpty()) {
            return;
        }
        List<OutsideTask> shown = tasks.stream().filter(task -> out.isVerbose() || task.when() == OutsideTask.When.BEFORE).toList();
        out.paragraph();
        out.line(Style.BOLD, "To do outside the cluster (remove finished tasks from design.outside):");
        shown.forEach(task -> out.field("  - ", task.text()));
        int later = tasks.size() - shown.size();
        if (later > 0) {
            out.field("  ", "%s due during or after the deployment. See --verbose.".formatted(Count.of(later, "task is", "tasks are")));
        }
    }

    private void printUnchecked(Checked design) {
        boolean hasGoals = design.goals().cells().stream().flatMap(cell -> cell.requirement().stream()).anyMatch(Requirement::mustSurvive);
        if (!hasGoals && (out.isVerbose() || shortfall(design).isEmpty())) {
            out.line("Survival was not checked. Run 'quorate sweep' to see what each failure stops.");
        }
        if (out.isVerbose()) {
            if (hasGoals) {
                design.goals().assumptions()
                        .forEach(each -> out.line(Style.DIM, each.isCondition() ? each.text() : "Assumption: " + each.text()));
            }
            skipped(design).printRoutine();
            return;
        }
        List<String> unchecked = skipped(design).routineCounts();
        List<String> sentences = new ArrayList<>();
        if (!unchecked.isEmpty()) {
            sentences.add("Not checked: " + String.join(", ", unchecked));
        }
        if (design == designs.getLast()) {
            hiddenNotices.ifPresent(sentences::add);
        }
        if (!sentences.isEmpty()) {
            out.line(Style.DIM, String.join(". ", sentences) + ". See --verbose.");
        }
    }

    private void printConditional(Checked design, Checked whole, String introduction) {
        List<String> parts = design.design().topology().cluster().unknown().stream()
                .filter(part -> part.steers() && !whole.design().topology().cluster().unknown().contains(part)).map(ClusterPart::words)
                .toList();
        String conclusion = whole.causes().isEmpty() ? "there are no more findings." : introduction;
        if (design.condition() == Checked.Condition.SKIPPED_LINES && (out.isVerbose() || !whole.causes().isEmpty())) {
            out.paragraph();
            out.line("If the skipped lines change nothing and the cluster has nothing else, " + conclusion);
        } else if (!parts.isEmpty() && out.isVerbose()) {
            out.paragraph();
            out.line("The cluster may have %s that the input does not show.".formatted(Names.listed(parts)));
            out.line("If it has nothing else (--assume rest=none), " + conclusion);
        } else if (!whole.causes().isEmpty()) {
            out.paragraph();
            out.line("If the input shows the whole cluster (--assume rest=none), " + introduction);
        }
        new FindingsText(whole, out).print();
        if (!whole.causes().isEmpty() && design.condition() != Checked.Condition.SKIPPED_LINES) {
            out.line(Style.DIM, "Only check, fix, simulate and sweep accept --assume.");
        }
    }

    private void printSummary(Checked design, Optional<String> fixCommand) {
        String counts = counts(List.of(design)) + (lacksInput(design) ? " (incomplete)." : ".");
        long offered = design.causes().stream().map(Cause::finding)
                .filter(finding -> !finding.fixes().isEmpty() && !finding.fixes().getFirst().choice()).count();
        OptionalInt tried = design.assessment().check().triedFixes();
        long automatic = tried.isPresent() && offered > 0 ? tried.getAsInt() : offered;
        boolean missesGoal = design.goals().verdict().equals(Optional.of(GoalVerdict.NOT_MET));
        boolean hasAdvice = design.result().findings().stream().anyMatch(each -> each.has(Trait.ADVISED) && !each.has(Trait.NO_GOAL));
        if (fixCommand.isPresent() && (missesGoal || (automatic == 0 && hasAdvice))) {
            out.unwrapped(counts + " See the plan of what to buy and change: ", Style.BOLD, fixCommand.get() + " --ask", "");
        } else if (fixCommand.isPresent() && automatic > 0) {
            String bound = tried.isPresent() ? "" : "up to ";
            out.unwrapped("%s Apply %s%s: ".formatted(counts, bound, Count.of(automatic, "automatic fix", "automatic fixes")), Style.BOLD,
                    fixCommand.get(), "");
        } else {
            out.line(counts);
        }
    }

    private SkippedRulesText skipped(Checked design) {
        return new SkippedRulesText(design.ifNothingElse().orElse(design), shortfall(design), out);
    }

    private static String counts(List<Checked> checked) {
        List<String> counts = new ArrayList<>();
        for (Severity severity : Severity.values()) {
            long count = checked.stream().mapToLong(design -> design.countDeciding(severity)).sum();
            if (severity != Severity.INFO || count > 0) {
                counts.add(severity.counted(count));
            }
        }
        long possible = checked.stream().mapToLong(Checked::possible).sum();
        if (possible > 0) {
            counts.add(Count.of(possible, "possible finding"));
        }
        return String.join(", ", counts);
    }
}
