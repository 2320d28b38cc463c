package org.quorate.cli.output;

import java.util.Comparator;
import java.util.List;
import org.quorate.finding.Finding;
import org.quorate.finding.Fix;
import org.quorate.finding.Severity;
import org.quorate.model.Settings;
import org.quorate.rules.Cause;
import org.quorate.rules.CheckResult;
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
        design.causes().forEach(this::print);
        for (ToolVerdict verdict : design.verdicts()) {
            out.paragraph();
            heading(design.name(), verdict.severity(), verdict.tool(), verdict.message());
        }
        out.paragraph();
        design.result().muted().forEach(this::print);
    }

    private void print(Cause cause) {
        // a typing error is the mistake, however mild its own finding is
        Finding worst = cause.finding().meant().isPresent() ? cause.finding()
                : cause.findings().min(Comparator.comparing(Finding::severity)).orElseThrow();
        out.paragraph();
        print(worst, true);
        if (!worst.equals(cause.finding())) {
            out.field(INDENT, "Caused by:");
            print(cause.finding(), true);
        }
        printFix(cause.finding());
        List<Finding> related = cause.consequences().stream().filter(finding -> !finding.equals(worst)).toList();
        if (!related.isEmpty()) {
            out.field(INDENT, "Related:");
            related.forEach(finding -> print(finding, out.isVerbose()));
        }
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
            // the title of a profile's rule is also its fix, and is in the message already
            design.rules().page(finding.rule()).filter(page -> !page.fix().equals(page.title())).map(page -> page.fix(finding))
                    .filter(fix -> !fix.isEmpty()).ifPresent(fix -> out.field(INDENT + "Manual fix: ", Markdown.plain(fix)));
        } else if (!fixes.getFirst().choice()) {
            out.field(INDENT + "Fix: ", fixes.getFirst().label() + ".");
        } else {
            out.field(INDENT + "Possible fix: ", fixes.getFirst().label() + ".");
            fixes.stream().limit(out.isVerbose() ? fixes.size() : MOST_CHOICES).skip(1)
                    .forEach(fix -> out.field(INDENT + "          Or: ", fix.label() + "."));
        }
    }

    private void print(CheckResult.Muted accepted) {
        out.field("Accepted " + accepted.finding().rule() + ": ",
                "%s (%s%s)".formatted(accepted.finding().message(), accepted.reason(),
                        accepted.waiver().map(FindingsText::terms).orElse("")));
    }

    private static String terms(Settings.Waiver waiver) {
        return (waiver.by().isEmpty() ? "" : "; by " + waiver.by()) + waiver.until().map(day -> "; until " + day).orElse("");
    }
}
