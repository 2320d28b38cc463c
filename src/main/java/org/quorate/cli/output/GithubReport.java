package org.quorate.cli.output;

import java.io.PrintStream;
import java.util.List;
import org.quorate.finding.Finding;
import org.quorate.finding.Severity;
import org.quorate.finding.UnusableFileException;

/// Findings as annotations of a GitHub workflow.
public final class GithubReport implements CheckReport {

    /// what stands in place of a rule for a file that is no design
    static final String NOT_READABLE = "not readable";

    @Override
    public void write(List<Checked> designs, PrintStream out) {
        for (Checked design : designs) {
            for (Finding finding : design.deciding()) {
                annotate(out, place(design, finding), finding.severity(), finding.rule(), finding.message());
            }
            design.unknownGoals().forEach(each -> annotate(out, "file=" + property(design.name()), Severity.WARNING, each.rule(), each.reason()));
            design.verdicts().forEach(verdict -> annotate(out, "file=" + property(design.name()), verdict.severity(), verdict.tool(), verdict.message()));
        }
    }

    @Override
    public void write(List<Checked> designs, List<UnusableFileException> unusable, PrintStream out) {
        write(designs, out);
        unusable.forEach(file -> write(file, out));
    }

    /// Why a file is no design.
    private static void write(UnusableFileException wrong, PrintStream out) {
        wrong.problems().stream().filter(problem -> problem.severity() == Severity.ERROR)
                .forEach(problem -> annotate(out, "file=" + property(problem.file().isEmpty() ? wrong.file() : problem.file())
                        + (problem.line() == 0 ? "" : ",line=" + problem.line()) + (problem.column() == 0 ? "" : ",col=" + problem.column()),
                        Severity.ERROR, NOT_READABLE, problem.message()));
    }

    private static String place(Checked design, Finding finding) {
        return design.places().of(finding).map(at -> "file=%s,line=%d".formatted(property(at.file()), at.line())
                + (at.column() == 0 ? "" : ",col=" + at.column())).orElseGet(() -> "file=" + property(design.name()));
    }

    private static void annotate(PrintStream out, String place, Severity severity, String title, String message) {
        String command = switch (severity) {
            case ERROR -> "error";
            case WARNING -> "warning";
            case INFO -> "notice";
        };
        out.printf("::%s %s,title=%s::%s\n", command, place, property(title), data(Terminal.safe(message)));
    }

    /// a workflow takes a line break for the end of the command, and in properties also colon and comma for separators
    private static String data(String text) {
        return text.replace("%", "%25").replace("\r", "%0D").replace("\n", "%0A");
    }

    private static String property(String text) {
        return data(text).replace(":", "%3A").replace(",", "%2C");
    }
}
