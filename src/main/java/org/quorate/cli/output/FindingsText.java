package org.quorate.cli.output;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.quorate.finding.Counterexample;
import org.quorate.finding.Finding;
import org.quorate.finding.Fix;
import org.quorate.finding.Severity;
import org.quorate.finding.SimilarFindings;
import org.quorate.model.Settings;
import org.quorate.rules.Cause;
import org.quorate.rules.CheckResult;
import org.quorate.rules.FindingEntry;
import org.quorate.text.Markdown;
import org.quorate.text.Sentence;

/// Prints the findings of one design, grouped by cause, each with its fix.
final class FindingsText {

    private static final String INDENT = "  ";
    private static final String SAME_CAUSE = " (same cause)";
    /// `fix --ask` and `--verbose` list all of them.
    private static final int MOST_CHOICES = 4;

    private final Checked design;
    private final TextOutput out;

    FindingsText(Checked design, TextOutput out) {
        this.design = design;
        this.out = out;
    }

    void print() {
        if (out.isVerbose()) {
            design.causes().forEach(this::printInFull);
        } else {
            boolean isAfterMinor = false;
            for (FindingEntry entry : FindingEntry.of(design.causes(), design.facts(), design.rules())) {
                if (!isAfterMinor || !entry.isMinor()) {
                    out.paragraph();
                }
                printEntry(entry);
                isAfterMinor = entry.isMinor();
            }
        }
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

    private void printInFull(Cause cause) {
        out.paragraph();
        print(cause.finding(), "", cause.finding().because());
        printFix(cause.finding());
        printReplay(cause.finding());
        for (Finding consequence : cause.consequences()) {
            print(consequence, SAME_CAUSE, consequence.because());
            printReplay(consequence);
        }
    }

    private void printEntry(FindingEntry entry) {
        boolean isMinor = entry.isMinor();
        for (FindingEntry.Part part : entry.parts(design.design().topology().elements(), design.rules())) {
            Finding finding = part.finding();
            print(finding, part.follows() ? SAME_CAUSE : "", isMinor ? List.of() : part.reasons());
            if (finding.equals(entry.finding())) {
                entry.commonCause().ifPresent(common -> out.field(INDENT, common + "."));
            }
            if (part.hasNewFix() && !isMinor) {
                printFix(finding);
                printReplay(finding);
            }
            printOthers(part.similar().findings());
        }
    }

    private void printReplay(Finding finding) {
        finding.counterexample().map(Counterexample::replay).flatMap(design.replay())
                .ifPresent(command -> out.unwrapped(INDENT + "Replay: ", Style.PLAIN, command, ""));
    }

    private void printOthers(List<Finding> similar) {
        new SimilarFindings(similar).others(design.design().topology().elements())
                .ifPresent(others -> out.field(INDENT, others + ". Use --verbose to list them."));
    }

    private void print(Finding finding, String remark, List<String> reasons) {
        heading(design.places().of(finding).map(Location::toString).orElse(design.name()), finding.severity(), finding.rule(),
                Sentence.withoutStop(finding.message()) + remark);
        reasons.forEach(reason -> out.field(INDENT, reason));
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
