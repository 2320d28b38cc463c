package org.quorate.cli.output;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.quorate.finding.Counterexample;
import org.quorate.finding.Finding;
import org.quorate.finding.Fix;
import org.quorate.finding.Severity;
import org.quorate.finding.SimilarFindings;
import org.quorate.finding.Trait;
import org.quorate.model.Settings;
import org.quorate.rules.Cause;
import org.quorate.rules.CheckResult;
import org.quorate.rules.FindingEntry;
import org.quorate.text.Markdown;
import org.quorate.text.Sentence;

/// Prints the findings of one design, grouped by cause, each with its fix.
final class FindingsText {

    private static final String INDENT = "  ";
    /// `fix --ask` and `--verbose` list all of them.
    private static final int MOST_CHOICES = 4;

    private final Checked design;
    private final TextOutput out;

    FindingsText(Checked design, TextOutput out) {
        this.design = design;
        this.out = out;
    }

    void print() {
        List<FindingEntry> entries = out.isVerbose() ? design.causes().stream().map(FindingEntry::of).toList()
                : FindingEntry.of(design.causes(), design.facts());
        entries.forEach(this::printEntry);
        for (ToolVerdict verdict : design.verdicts()) {
            out.paragraph();
            heading(design.name(), verdict.severity(), verdict.tool(), verdict.message());
        }
        out.paragraph();
        design.result().muted().stream().collect(Collectors.groupingBy(FindingsText::acceptance, LinkedHashMap::new, Collectors.toList()))
                .values().forEach(same -> fold(same, CheckResult.Muted::finding).forEach(this::printAccepted));
    }

    private <T> List<List<T>> fold(List<T> items, Function<T, Finding> finding) {
        return out.isVerbose() ? items.stream().map(List::of).toList()
                : SimilarFindings.group(items, finding, design.design().topology().elements());
    }

    /// Prints the first cause of an entry in full.
    private void printEntry(FindingEntry entry) {
        Cause cause = entry.causes().getFirst();
        if (!out.isVerbose() && entry.findings().stream().allMatch(FindingsText::isGeneralAdvice)) {
            out.paragraph();
            entry.findings().forEach(advice -> print(advice, false));
            return;
        }
        // a typing error is the mistake, however mild its own finding is
        Finding worst = cause.finding().meant().isPresent() ? cause.finding()
                : cause.findings().filter(each -> each.counterexample().isEmpty()).min(Comparator.comparing(Finding::severity))
                        .orElse(cause.finding());
        List<List<Finding>> related = new ArrayList<>();
        if (out.isVerbose()) {
            entry.findings().forEach(each -> related.add(List.of(each)));
        } else {
            entry.folded(design.design().topology().elements()).forEach(similar -> related.add(similar.findings()));
        }
        List<Finding> corrected = related.removeFirst();
        out.paragraph();
        if (!worst.equals(cause.finding())) {
            List<Finding> effects = related.stream().filter(similar -> similar.contains(worst)).findFirst().orElseThrow();
            related.remove(effects);
            print(worst, true);
            printOthers(effects);
            out.field(INDENT, "Caused by the next finding:");
        }
        print(cause.finding(), true);
        entry.commonCause().ifPresent(common -> out.field(INDENT, common + "."));
        printFix(cause.finding());
        printReplay(cause.finding());
        printOthers(corrected);
        if (!related.isEmpty()) {
            out.field(INDENT, "Related to the next " + (related.size() == 1 ? "finding:" : related.size() + " findings:"));
        }
        for (List<Finding> similar : related) {
            // the reasons of a missed goal name its other services and failures
            print(similar.getFirst(), out.isVerbose() || similar.getFirst().counterexample().isPresent());
            printReplay(similar.getFirst());
            printOthers(similar);
        }
    }

    /// A fix that `fix` applies unasked is always shown.
    private static boolean isGeneralAdvice(Finding finding) {
        return finding.has(Trait.GENERAL_ADVICE) && finding.severity() != Severity.ERROR && finding.fixes().stream().allMatch(Fix::choice);
    }

    private void printReplay(Finding finding) {
        finding.counterexample().map(Counterexample::replay).flatMap(design.replay())
                .ifPresent(command -> out.unwrapped(INDENT + "Replay: ", Style.PLAIN, command, ""));
    }

    private void printOthers(List<Finding> similar) {
        new SimilarFindings(similar).others(design.design().topology().elements())
                .ifPresent(others -> out.field(INDENT, others + ". Use --verbose to list them."));
    }

    private void print(Finding finding, boolean withReasons) {
        heading(design.places().of(finding).map(Location::toString).orElse(design.name()), finding.severity(), finding.rule(),
                finding.message());
        if (withReasons) {
            finding.because().forEach(reason -> out.field(INDENT, reason));
        }
    }

    /// Starts with the location, as compilers do, so that editors and CI servers link to it.
    private void heading(String location, Severity severity, String rule, String message) {
        out.unwrapped(location + ": ", Style.of(severity), severity.word() + " " + rule, ": " + Sentence.withoutStop(message));
    }

    private void printFix(Finding finding) {
        List<Fix> fixes = finding.fixes();
        if (fixes.isEmpty()) {
            String label = finding.counterexample().isPresent() ? "Possible fix: " : "Manual fix: ";
            // the title of a profile's rule is also its fix, and is in the message already
            design.rules().page(finding.rule()).filter(page -> !page.fix().equals(page.title())).map(page -> page.fix(finding))
                    .filter(fix -> !fix.isEmpty()).ifPresent(fix -> out.field(INDENT + label, Markdown.plain(fix)));
        } else if (!fixes.getFirst().choice()) {
            out.field(INDENT + "Fix: ", fixes.getFirst().label() + ".");
        } else {
            out.field(INDENT + "Possible fix: ", fixes.getFirst().label() + ".");
            fixes.stream().limit(out.isVerbose() ? fixes.size() : MOST_CHOICES).skip(1)
                    .forEach(fix -> out.field(INDENT + "          Or: ", fix.label() + "."));
        }
    }

    private void printAccepted(List<CheckResult.Muted> similar) {
        CheckResult.Muted first = similar.getFirst();
        out.field("Accepted " + first.finding().rule() + ": ", "%s (%s)".formatted(first.finding().message(), acceptance(first)));
        if (first.finding().counterexample().filter(example -> example.risks().size() > 1).isPresent()) {
            first.finding().because().forEach(reason -> out.field(INDENT, reason));
        }
        printOthers(similar.stream().map(CheckResult.Muted::finding).toList());
    }

    private static String acceptance(CheckResult.Muted accepted) {
        return accepted.reason() + accepted.waiver().map(FindingsText::terms).orElse("");
    }

    private static String terms(Settings.Waiver waiver) {
        return (waiver.by().isEmpty() ? "" : "; by " + waiver.by()) + waiver.until().map(day -> "; until " + day).orElse("");
    }
}
