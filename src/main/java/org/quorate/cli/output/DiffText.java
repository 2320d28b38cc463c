package org.quorate.cli.output;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.advice.Purchases;
import org.quorate.diff.Comparison;
import org.quorate.diff.Consequence;
import org.quorate.diff.Hazard;
import org.quorate.diff.MetadataChanges;
import org.quorate.diff.ResourceMove;
import org.quorate.diff.SimilarConsequences;
import org.quorate.export.change.ObjectChange;
import org.quorate.export.change.ObjectChange.Kind;
import org.quorate.export.change.ObjectKey;
import org.quorate.export.pcs.StepList;
import org.quorate.finding.Severity;
import org.quorate.model.Host;
import org.quorate.model.Primitive;
import org.quorate.model.Topology;
import org.quorate.rules.SurvivalCaveat;
import org.quorate.text.Count;
import org.quorate.text.Folds;
import org.quorate.text.Names;
import org.quorate.text.Ranges;

/// Prints a comparison for people: the verdict, then everything to review before the change is applied.
///
/// `--verbose` adds the improvements, similar entries, long lists of causes, the settings of removed objects, the starts of fence
/// devices, the new tasks, and the commands of standard procedures.
record DiffText(Comparison comparison, Map<Consequence, List<ObjectChange>> causes, TextOutput out) {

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
        comparison.goalConditions().forEach(alike -> out.field("Met if: ", alike.clause() + "."));
        comparison.goalPremises().forEach(out::line);
        newHardware();
        risks();
        consequences("Worse after the change", consequences(Consequence::isRegression));
        consequences("No longer checked", consequences(Consequence::isUnchecked));
        actions();
        List<ObjectChange> applied = comparison.appliedChanges();
        changes("Changes", applied);
        List<StepList.Entry> steps = out.isVerbose()
                ? comparison.manualSteps().stream().map(text -> new StepList.Entry(text, false)).toList() : comparison.steps().outline();
        manualSteps(steps);
        Set<ObjectKey> changed = applied.stream().map(ObjectChange::key).collect(Collectors.toSet());
        changes("Differences that the change script leaves alone",
                comparison.changes().stream().filter(change -> !changed.contains(change.key())).toList());
        heading("Kept by the change script, unless you use --clear-operator-settings", comparison.keptSettings());
        comparison.keptSettings().forEach(setting -> out.unwrapped("  ", Style.PLAIN, setting.line(), ""));
        changes("Design only (no effect on the cluster)",
                out.isVerbose() || steps.isEmpty() ? comparison.paperwork() : MetadataChanges.withoutNewTasks(comparison.paperwork()));
        List<Consequence> gains = consequences(Consequence::isGain);
        // If the cluster is the same, the improved goals are the whole answer.
        List<Consequence> shown = gains.stream().filter(gain -> out.isVerbose() || (gain.isOfGoals() && comparison.isSame())).toList();
        consequences("Better after the change", shown);
        List<String> details = new ArrayList<>();
        if (shown.size() < gains.size()) {
            details.add(Count.of(gains.size() - shown.size(), "improvement"));
        }
        if (steps.stream().anyMatch(StepList.Entry::isProcedure)) {
            details.add("every step with its commands");
        }
        if (!details.isEmpty()) {
            out.line(Style.DIM, "Use --verbose to list %s.".formatted(String.join(", and ", details)));
        }
    }

    private void risks() {
        List<String> risks = new ArrayList<>(comparison.hazards().stream().map(Hazard::told).toList());
        List<String> cautions = comparison.steps().cautions();
        if (!cautions.isEmpty()) {
            risks.add(String.join(" ", cautions));
        }
        heading("Risks during the change", risks);
        risks.forEach(risk -> out.field("  - ", risk));
    }

    /// A design without hosts, such as a CIB, does not say which hardware exists.
    private void newHardware() {
        Topology before = comparison.before().topology();
        List<String> added = before.all(Host.class).findAny().isEmpty() ? List.of()
                : new Purchases(before, comparison.after().topology()).phrases();
        if (!added.isEmpty()) {
            out.field("New hardware: ", Names.listed(added) + ".");
        }
    }

    private void verdict() {
        List<Kind> kinds = comparison.appliedChanges().stream().map(ObjectChange::kind).toList();
        int kept = comparison.keptSettings().size();
        String counts = "%d to add, %d to change, %d to remove%s.".formatted(Collections.frequency(kinds, Kind.ADDED),
                Collections.frequency(kinds, Kind.CHANGED), Collections.frequency(kinds, Kind.REMOVED),
                kept == 0 ? "" : ", " + Count.of(kept, "setting") + " of operators to keep");
        String rest = (comparison.unknownImpact().isEmpty() ? "" : " (impact partly unknown)") + ": " + counts;
        if (!comparison.hazards().isEmpty()) {
            out.line(Style.BAD, "Risky change" + rest);
        } else if (comparison.addsErrors()) {
            out.line(Style.BAD, "This change adds errors" + rest);
        } else if (!consequences(Consequence::isRegression).isEmpty() || hidesProblems() || !comparison.interruptsNothing()
                || !comparison.errors().isEmpty()) {
            out.line(Style.WARNING, "Review before applying" + rest);
        } else {
            out.line(Style.GOOD, "No risks found" + rest);
        }
        List<String> sentences = new ArrayList<>(List.of(regressions()));
        int unchecked = consequences(Consequence::isUnchecked).size();
        if (unchecked > 0) {
            sentences.add(Count.of(unchecked, "problem is", "problems are") + " no longer checked.");
        }
        sentences.addAll(interruptions());
        out.line(String.join(" ", sentences));
        if (!comparison.errors().isEmpty()) {
            String subject = kept == 0 ? "The new design" : "With the kept settings, the new design";
            out.line("%s has %s in total. Run quorate check for details.".formatted(subject, Count.of(comparison.errors().size(),
                    "error")));
        }
    }

    private boolean hidesProblems() {
        return comparison.omitsFacts() || !consequences(Consequence::isUnchecked).isEmpty()
                || !comparison.unknownImpact().isEmpty() || !comparison.cutShort().isEmpty();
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
        String none = hidesProblems() || comparison.losesServices() ? "No simulated failure gets worse" : "Nothing gets worse";
        String end = comparison.hazards().isEmpty() ? "." : " once the change is complete.";
        return counts.isEmpty() ? none + end : "Worse afterwards: %s.".formatted(String.join(", ", counts));
    }

    /// A stop of the whole cluster is among the risks.
    private List<String> interruptions() {
        List<String> sentences = new ArrayList<>();
        if (comparison.interrupted() > 0) {
            sentences.add(Count.of(comparison.interrupted(), "resource is", "resources are") + " interrupted.");
        } else if (comparison.addsErrors()) {
            sentences.add("The new errors may stop services.");
        }
        if (!comparison.steps().outOfService().isEmpty()) {
            sentences.add("Hardware work takes %s out of service.".formatted(Ranges.of(comparison.steps().outOfService())));
        }
        if (sentences.isEmpty()) {
            sentences.addAll(comparison.steps().cautions());
        }
        if (sentences.isEmpty() && !comparison.unknownImpact().isEmpty()) {
            sentences.add("Quorate cannot rule out an interruption.");
        }
        return comparison.interruptsNothing() ? List.of("Applying the change interrupts no service.") : sentences;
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
            for (Consequence each : consequences) {
                consequence(each);
                cause(each, "Cause: ");
            }
            return;
        }
        List<SimilarConsequences> entries = comparison.grouped(consequences);
        int sharing = 0;
        for (int i = 0; i < entries.size(); i++) {
            SimilarConsequences entry = entries.get(i);
            consequence(entry.first());
            sharing++;
            boolean isSharedWithNext = i + 1 < entries.size() && entry.others().isEmpty() && entries.get(i + 1).others().isEmpty()
                    && Objects.equals(causes.get(entry.first()), causes.get(entries.get(i + 1).first()));
            if (!isSharedWithNext) {
                cause(entry.first(), sharing == 1 ? "Cause: " : "Cause of these %d:".formatted(sharing));
                sharing = 0;
            }
            entry.others().ifPresent(others -> out.field("    and ", others));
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
    }

    private void cause(Consequence consequence, String label) {
        List<String> titles = causes.getOrDefault(consequence, List.of()).stream()
                .map(change -> (change.kind() == Kind.REMOVED ? "the removal of " : "") + change.title()).toList();
        if (!titles.isEmpty()) {
            out.field("    " + label + " ", titles.size() <= MOST_CAUSES ? Names.listed(titles)
                    : "some or all of " + (out.isVerbose() ? Names.listed(titles) : Count.of(titles.size(), "change")));
        }
    }

    /// Steps with commands are not wrapped, so that the commands can be copied.
    private void manualSteps(List<StepList.Entry> steps) {
        heading("Steps", steps);
        for (int i = 0; i < steps.size(); i++) {
            String number = "  " + (i + 1) + ". ";
            if (steps.get(i).isProcedure()) {
                out.field(number, steps.get(i).text());
            } else {
                out.unwrapped(number, Style.PLAIN, steps.get(i).text(), "");
            }
        }
    }

    private void actions() {
        TextTable table = new TextTable("ACTION", "RESOURCE", "NODES");
        List<ResourceMove> moves = comparison.moves().stream().filter(move -> out.isVerbose() || !startsFenceDevice(move)).toList();
        for (List<ResourceMove> similar : out.folded(moves, move -> List.of(move.kind(), move.why().isPresent()))) {
            ResourceMove move = similar.getFirst();
            table.row(move.kind().word(), move.resource(),
                    (out.isVerbose() ? move.allPlaces() : move.places()) + move.why().map(" (because of %s)"::formatted).orElse(""));
            Folds.others(similar, "action", ResourceMove::resource).ifPresent(table::more);
        }
        out.paragraph();
        table.print(out);
    }

    /// A fence device fences wherever it runs.
    private boolean startsFenceDevice(ResourceMove move) {
        return move.kind() == ResourceMove.Kind.START
                && comparison.after().topology().named(Primitive.class, move.resource())
                        .filter(comparison.after().topology()::isFenceDevice).isPresent();
    }

    private void changes(String title, List<ObjectChange> changes) {
        heading(title, changes);
        new ChangeList(out).print(changes);
    }
}
