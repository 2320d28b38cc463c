package org.quorate.cli.output;

import java.io.PrintStream;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.agents.AgentCatalogue;
import org.quorate.finding.Finding;
import org.quorate.finding.Fix;
import org.quorate.finding.Severity;
import org.quorate.model.AgentName;
import org.quorate.model.ClusterPart;
import org.quorate.model.Primitive;
import org.quorate.model.Settings;
import org.quorate.model.edit.AssumeNothingElse;
import org.quorate.rules.Cause;
import org.quorate.rules.CheckResult;
import org.quorate.rules.MissingData;
import org.quorate.text.Count;
import org.quorate.text.Names;

/// Findings for people.
public final class TextReport implements CheckReport {

    /// `fix --ask` has them all
    private static final int MOST_ANSWERS = 4;

    private final boolean isIncomplete;

    /// @param isIncomplete whether a file was refused or lines were skipped
    public TextReport(boolean isIncomplete) {
        this.isIncomplete = isIncomplete;
    }

    @Override
    public void write(List<Checked> designs, PrintStream out) {
        designs.forEach(design -> write(design, out));
    }

    /// The remedy; where only a person can choose, the answers.
    private static void remedy(Checked design, Finding finding, PrintStream out) {
        List<Fix> fixes = finding.fixes();
        if (fixes.isEmpty()) {
            // the title of a profile's rule is also its fix, and is in the message already
            design.rules().page(finding.rule()).filter(page -> !page.fix().equals(page.title()))
                    .map(page -> page.fix(finding)).filter(fix -> !fix.isEmpty())
                    .ifPresent(fix -> out.printf("  %17s by hand: %s%n", "", Terminal.line(fix)));
        } else if (!fixes.getFirst().choice()) {
            out.printf("  %17s fix: %s%n", "", Terminal.line(fixes.getFirst().label()));
        } else {
            String word = "choose:";
            for (Fix answer : fixes.subList(0, Math.min(MOST_ANSWERS, fixes.size()))) {
                out.printf("  %17s %7s %s%n", "", word, Terminal.line(answer.label()));
                word = "or:";
            }
        }
    }

    private void write(Checked design, PrintStream out) {
        out.println(Terminal.line(design.name()));
        findings(design, out);
        design.ifNothingElse().ifPresent(whole -> {
            List<String> parts = design.design().topology().cluster().unknown().stream()
                    .filter(part -> part.steers() && !whole.design().topology().cluster().unknown().contains(part)).map(ClusterPart::words).toList();
            if (!parts.isEmpty()) {
                out.printf("  The cluster may have %s that the files do not show.%n", Names.listed(parts, parts.size()));
                out.printf("  If it has nothing else (--assume rest=none), %s%n",
                        whole.causes().isEmpty() ? "nothing more is found." : "this is found too:");
            }
            findings(whole, out);
        });
        unjudged(design.ifNothingElse().orElse(design), out);
        strangeAgents(design, out);
        out.println("  " + design.ifNothingElse().filter(whole -> !whole.causes().isEmpty())
                .map(whole -> counts(severity -> design.count(severity) + whole.count(severity)) + " if the cluster has nothing else"
                        + (design.result().findings().isEmpty() ? "" : "; " + counts(design::count) + " whatever else it has"))
                .orElseGet(() -> summary(design)) + (isIncomplete ? " in what could be read; the check is incomplete" : ""));
    }

    private static void findings(Checked design, PrintStream out) {
        for (Cause cause : design.causes()) {
            // a slip of the pen is the mistake, however mild its finding
            Finding worst = cause.finding().meant().isPresent() ? cause.finding()
                    : cause.findings().min(Comparator.comparing(Finding::severity)).orElseThrow();
            write(design, worst, "  ", out);
            if (!worst.equals(cause.finding())) {
                out.printf("  %17s it follows from:%n", "");
                write(design, cause.finding(), "    ", out);
            }
            remedy(design, cause.finding(), out);
            List<Finding> others = cause.consequences().stream().filter(finding -> !finding.equals(worst)).toList();
            if (!others.isEmpty()) {
                out.printf("  %17s the same mistake also shows in:%n", "");
                others.forEach(finding -> write(design, finding, "    ", out));
            }
        }
        design.verdicts().forEach(verdict -> out.printf("  %-8s %-7s %s%n", verdict.severity().word(), verdict.tool(), Terminal.line(verdict.message())));
        design.result().muted().forEach(muted -> out.printf("  accepted %-7s %s (%s)%n", muted.finding().rule(),
                Terminal.line(muted.finding().message()), Terminal.line(muted.reason() + muted.waiver().map(TextReport::terms).orElse(""))));
    }

    private static String summary(Checked design) {
        long mistakes = design.causes().stream().filter(cause -> cause.findings().anyMatch(TextReport::isMistake)).count();
        boolean fewer = mistakes < design.result().findings().stream().filter(TextReport::isMistake).count();
        return counts(design::count) + (fewer ? "; " + Count.of(mistakes, "correction") + " to make" : "");
    }

    private static String counts(ToLongFunction<Severity> count) {
        return Stream.of(Severity.values()).map(severity -> severity.counted(count.applyAsLong(severity))).collect(Collectors.joining(", "));
    }

    /// A note asks for no correction.
    private static boolean isMistake(Finding finding) {
        return finding.severity() != Severity.INFO;
    }

    /// The place stands first, as compilers write it, so that editors and build servers find it.
    private static void write(Checked design, Finding finding, String indent, PrintStream out) {
        String place = design.places().of(finding).map(at -> Terminal.line(at.toString()) + ":").orElse("");
        out.printf("%s%s%-8s %-7s %s%n", place, indent, finding.severity().word(), finding.rule(), Terminal.line(finding.message()));
        finding.because().forEach(fact -> out.printf("%s%17s %s%n", indent, "", Terminal.line(fact)));
    }

    private static String terms(Settings.Waiver waiver) {
        return (waiver.by().isEmpty() ? "" : "; by " + waiver.by()) + waiver.until().map(day -> "; until " + day).orElse("");
    }

    private static boolean isCompletable(Checked design) {
        return AssumeNothingElse.none(design.design()) != design.design();
    }

    /// What is missing is asked for once, and not rule by rule: first what can be told at once, a file or an option.
    private void unjudged(Checked design, PrintStream out) {
        Map<String, List<CheckResult.Unjudged>> byReason = design.result().unjudged().stream()
                .collect(Collectors.groupingBy(CheckResult.Unjudged::reason, LinkedHashMap::new, Collectors.toList()));
        List<String> reasons = new ArrayList<>();
        List<String> ofDesign = new ArrayList<>();
        byReason.forEach((reason, unjudged) -> {
            String rules = unjudged.stream().map(CheckResult.Unjudged::rule).collect(Collectors.joining(", "));
            MissingData missing = unjudged.getFirst().missing();
            if (unjudged.getFirst().ofFile()) {
                out.printf("  not judged %s (%s; %s)%n", reason, Count.of(unjudged.size(), "rule"),
                        isIncomplete ? "correct the input that could not be read, or add the CIB and corosync.conf"
                                : missing == MissingData.FILE ? "add the file"
                                : isCompletable(design) ? "add them, or --assume rest=none" : "add the CIB");
            } else if (missing.assumption().isPresent()) {
                out.printf("  not judged %s Use --assume %s=... (%s)%n", reason, missing.assumption().get(), rules);
            } else if (design.isImported() && missing.isDesignData()) {
                ofDesign.add(rules);
            } else {
                reasons.add("%s (%s)".formatted(reason, rules));
            }
        });
        reasons.forEach(reason -> out.printf("  not judged %s%n", Terminal.line(reason)));
        if (!ofDesign.isEmpty()) {
            out.printf("  not judged What only a design says, such as racks, power and networks. (%s; 'quorate import' makes one)%n",
                    String.join(", ", ofDesign));
        }
    }

    /// Services of the system have no parameters.
    private static void strangeAgents(Checked design, PrintStream out) {
        List<String> agents = design.design().topology().all(Primitive.class).map(Primitive::agent).distinct()
                .filter(agent -> agent.standard().matches("ocf|stonith") && AgentCatalogue.bundled().find(agent).isEmpty())
                .map(AgentName::toString).toList();
        if (!agents.isEmpty()) {
            out.printf("  not judged %s%n", Terminal.line("Which parameters and timeouts %s %s is not known. (not in the catalogue)"
                    .formatted(Names.listed(agents, MOST_ANSWERS), Count.form(agents.size(), "takes", "take"))));
        }
    }
}
