package org.quorate.cli.output;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.diff.ChangePattern;
import org.quorate.diff.Comparison;
import org.quorate.diff.Consequence;
import org.quorate.diff.Hazard;
import org.quorate.diff.ResourceMove;
import org.quorate.diff.SimilarConsequences;
import org.quorate.export.change.ObjectChange;
import org.quorate.export.change.ObjectChange.Kind;
import org.quorate.export.change.ObjectKey;
import org.quorate.export.change.SettingProcedure;
import org.quorate.export.change.ValueChange;
import org.quorate.export.change.ValueKey;
import org.quorate.finding.Severity;
import org.quorate.rules.SurvivalCaveat;
import org.quorate.text.Count;
import org.quorate.text.Folds;
import org.quorate.text.Names;

/// Prints a comparison for people: the verdict, then everything to review before the change is applied.
///
/// `--verbose` adds the improvements, similar entries, long lists of causes, and the settings of removed objects.
record DiffText(Comparison comparison, Map<Consequence, List<ObjectChange>> causes, TextOutput out) {

    private static final int NAMED = 3;
    /// A longer list of causes may not have been narrowed down.
    private static final int MOST_CAUSES = 20;

    void print() {
        if (comparison.isSame()) {
            out.line(comparison.consequences().stream().allMatch(Consequence::isGain) ? Style.GOOD : Style.WARNING, comparison.sameness());
        } else {
            verdict();
        }
        comparison.cautions().forEach(sentence -> out.line(Style.WARNING, sentence));
        comparison.incompleteness().ifPresent(sentence -> out.line(Style.WARNING, sentence));
        comparison.goalVerdict().ifPresent(verdict -> out.field("Goals: ", verdict));
        heading("Risks during the change", comparison.hazards());
        comparison.hazards().forEach(hazard -> out.field("  - ", hazard.told()));
        consequences("Worse after the change", consequences(Consequence::isRegression));
        consequences("No longer checked", consequences(Consequence::isUnchecked));
        actions();
        List<ObjectChange> applied = comparison.appliedChanges();
        changes("Changes", applied);
        manualSteps();
        Set<ObjectKey> changed = applied.stream().map(ObjectChange::key).collect(Collectors.toSet());
        changes("Differences that the change script leaves alone",
                comparison.changes().stream().filter(change -> !changed.contains(change.key())).toList());
        heading("Kept by the change script, unless you use --clear-operator-settings", comparison.keptSettings());
        comparison.keptSettings().forEach(setting -> out.unwrapped("  ", Style.PLAIN, setting.line(), ""));
        changes("Design only (no effect on the cluster)", comparison.paperwork());
        List<Consequence> gains = consequences(Consequence::isGain);
        List<Consequence> shown = gains.stream().filter(gain -> out.isVerbose() || gain.isOfGoals()).toList();
        consequences("Better after the change", shown);
        if (shown.size() < gains.size()) {
            out.paragraph();
            out.line(Style.DIM, Count.of(gains.size() - shown.size(), "improvement") + " not shown. Use --verbose for details.");
        }
    }

    private void verdict() {
        List<Kind> kinds = comparison.appliedChanges().stream().map(ObjectChange::kind).toList();
        int kept = comparison.keptSettings().size();
        String counts = "%d to add, %d to change, %d to remove%s.".formatted(Collections.frequency(kinds, Kind.ADDED),
                Collections.frequency(kinds, Kind.CHANGED), Collections.frequency(kinds, Kind.REMOVED),
                kept == 0 ? "" : ", " + Count.of(kept, "setting") + " of operators to keep");
        if (!comparison.hazards().isEmpty()) {
            out.line(Style.BAD, "Risky change: " + counts);
        } else if (addsErrors()) {
            out.line(Style.BAD, "This change adds errors: " + counts);
        } else if (!consequences(Consequence::isRegression).isEmpty() || hidesProblems() || comparison.interrupted() > 0
                || !comparison.errors().isEmpty() || !comparison.cautions().isEmpty()) {
            out.line(Style.WARNING, "Review before applying: " + counts);
        } else {
            out.line(comparison.cutShort().isEmpty() ? Style.GOOD : Style.WARNING, "No risks found: " + counts);
        }
        List<String> sentences = new ArrayList<>();
        if (!comparison.hazards().isEmpty()) {
            sentences.add(Count.of(comparison.hazards().size(), "risk") + " during the change.");
        }
        sentences.add(regressions());
        int unchecked = consequences(Consequence::isUnchecked).size();
        if (unchecked > 0) {
            sentences.add(Count.of(unchecked, "problem is", "problems are") + " no longer checked.");
        }
        sentences.add(interruption());
        out.line(String.join(" ", sentences));
        if (!comparison.errors().isEmpty()) {
            String subject = kept == 0 ? "The new design" : "With the kept settings, the new design";
            out.line("%s has %s in total. Run quorate check for details.".formatted(subject, Count.of(comparison.errors().size(),
                    "error")));
        }
    }

    private boolean hidesProblems() {
        return comparison.omitsFacts() || !consequences(Consequence::isUnchecked).isEmpty()
                || SettingProcedure.unknownImpact(comparison.changes()).isPresent();
    }

    /// Goals are counted apart, because `check` reports all goals with one cause as one finding.
    private String regressions() {
        List<Severity> worse = consequences(Consequence::isRegression).stream().filter(each -> !each.isOfGoals()).flatMap(each -> each
                .severity().stream())
                .toList();
        List<String> counts = new ArrayList<>();
        Stream.of(Severity.values()).filter(worse::contains).forEach(severity -> counts
                .add(Count.of(Collections.frequency(worse, severity), severity == Severity.INFO ? "info finding" : severity.word())));
        int goals = consequences(Consequence::isRegression).size() - worse.size();
        if (goals > 0) {
            counts.add(Count.of(goals, "goal result"));
        }
        String none = comparison.cutShort().isEmpty() && !hidesProblems() ? "Nothing gets worse." : "No simulated failure gets worse.";
        return counts.isEmpty() ? none : "Worse afterwards: %s.".formatted(String.join(", ", counts));
    }

    private String interruption() {
        long interrupted = comparison.interrupted();
        return comparison.hazards().stream().anyMatch(Hazard::isStop) ? "The whole cluster must be stopped."
                : interrupted > 0 ? Count.of(interrupted, "resource is", "resources are") + " interrupted."
                : addsErrors() ? "The new errors may stop services."
                : comparison.needsHardwareOutage() ? "The work on the hardware can interrupt services."
                : "Applying the change interrupts no service.";
    }

    /// The scheduler's plan does not show what an error does, such as keeping Pacemaker from starting.
    private boolean addsErrors() {
        return consequences(Consequence::isRegression).stream().anyMatch(each -> each.severity().filter(Severity.ERROR::equals)
                .isPresent());
    }

    private void heading(String title, List<?> content) {
        if (!content.isEmpty()) {
            out.paragraph();
            out.line(Style.BOLD, title);
        }
    }

    private List<Consequence> consequences(Predicate<Consequence> wanted) {
        return comparison.consequences().stream().filter(wanted).toList();
    }

    private void consequences(String title, List<Consequence> consequences) {
        heading(title, consequences);
        if (out.isVerbose()) {
            consequences.forEach(this::consequence);
            return;
        }
        for (SimilarConsequences similar : comparison.grouped(consequences)) {
            consequence(similar.first());
            similar.others().ifPresent(others -> out.field("    and ", others));
        }
    }

    private void consequence(Consequence consequence) {
        boolean hasBoth = !consequence.before().isEmpty() && !consequence.now().isEmpty();
        String label = consequence.isUnchecked() ? "unknown" : consequence.severity().map(Severity::word).orElse(hasBoth ? "improved"
                : "resolved");
        Optional<SurvivalCaveat> caveat = comparison.caveat(consequence);
        Style style = consequence.severity().map(Style::of).orElse(caveat.isEmpty() ? Style.GOOD : Style.PLAIN);
        out.hanging("  " + out.styled(style, label) + " ", label.length() + 3,
                consequence.topic() + (hasBoth ? "" : ": " + consequence.before() + consequence.now()), Style.PLAIN);
        if (hasBoth) {
            out.field("    Before: ", consequence.before());
            out.field("    After:  ", consequence.now() + caveat.map(each -> ". " + each.text()).orElse(""));
        }
        List<String> titles = causes.getOrDefault(consequence, List.of()).stream().map(ObjectChange::title).toList();
        if (!titles.isEmpty()) {
            out.field("    Cause:  ", (titles.size() > MOST_CAUSES ? "some or all of " : "")
                    + Names.listed(titles, out.isVerbose() ? titles.size() : NAMED));
        }
    }

    /// Steps are not wrapped, so that their commands can be copied.
    private void manualSteps() {
        List<String> steps = comparison.manualSteps();
        heading("Steps", steps);
        for (int i = 0; i < steps.size(); i++) {
            out.unwrapped("  " + (i + 1) + ". ", Style.PLAIN, steps.get(i), "");
        }
    }

    private void actions() {
        TextTable table = new TextTable("ACTION", "RESOURCE", "NODES");
        for (List<ResourceMove> similar : out.folded(comparison.moves(), move -> List.of(move.kind(), move.why().isPresent()))) {
            ResourceMove move = similar.getFirst();
            table.row(move.kind().word(), move.resource(),
                    (out.isVerbose() ? move.allPlaces() : move.places()) + move.why().map(" (because of %s)"::formatted).orElse(""));
            Folds.others(similar, "action", ResourceMove::resource).ifPresent(table::more);
        }
        out.paragraph();
        table.print(out);
    }

    /// Values are not wrapped, so that they can be copied.
    private void changes(String title, List<ObjectChange> changes) {
        heading(title, changes);
        for (List<ObjectChange> similar : out.folded(changes, ChangePattern::of)) {
            ObjectChange change = similar.getFirst();
            // The title of properties, defaults and a node's entry does not say what is removed.
            boolean isTitleEnough = change.kind() == Kind.REMOVED && change.element().isPresent() && !out.isVerbose()
                    && change.values().stream().noneMatch(DiffText::marksRemoteEntry);
            DiffReport.lines(change).stream().limit(isTitleEnough ? 1 : Long.MAX_VALUE)
                    .forEach(line -> out.unwrapped("  ", Style.PLAIN, line, ""));
            Folds.others(similar, "change", ObjectChange::title).ifPresent(others -> out.field("    and ", others));
        }
    }

    private static boolean marksRemoteEntry(ValueChange value) {
        return value.key().equals(ValueKey.of("type")) && value.before().filter("remote"::equals).isPresent();
    }
}
