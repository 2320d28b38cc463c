package org.quorate.report;

import java.util.Optional;
import org.quorate.finding.Severity;
import org.quorate.simulate.goal.GoalVerdict;
import org.quorate.simulate.sweep.Assurance;

/// The signs beside verdicts: each has a shape of its own and a word for those who do not see it.
enum Sign {
    OK(
            "works",
            "<circle cx=\"8\" cy=\"8\" r=\"6.7\" fill=\"none\" stroke=\"#1A7F37\" stroke-width=\"1.5\"/>"
                    + "<path d=\"M4.8 8.3 7.1 10.6 11.3 5.8\" fill=\"none\" stroke=\"#1A7F37\" stroke-width=\"1.7\"/>"),
    ONLY(
            "with conditions",
            "<path d=\"M8 1.8 15 14.2H1Z\" fill=\"none\" stroke=\"#8A5A00\" stroke-width=\"1.5\"/>"
                    + "<path d=\"M8 6V10.2M8 11.4V12.9\" stroke=\"#8A5A00\" stroke-width=\"1.6\"/>"),
    WARNING(
            "warning",
            "<path d=\"M8 1.8 15 14.2H1Z\" fill=\"#8A5A00\"/><path d=\"M8 6V10.2M8 11.4V12.9\" stroke=\"#fff\" stroke-width=\"1.6\"/>"),
    ERROR(
            "error",
            "<path d=\"M5 1H11L15 5V11L11 15H5L1 11V5Z\" fill=\"#CF222E\"/>"
                    + "<path d=\"M8 4V9M8 10.6V12.4\" stroke=\"#fff\" stroke-width=\"1.8\"/>"),
    WITHHELD(
            "not promised",
            "<circle cx=\"8\" cy=\"8\" r=\"6.7\" fill=\"none\" stroke=\"#57606A\" stroke-width=\"1.5\"/>"),
    DEVICE(
            "has a fence device",
            "<path d=\"M8 1.5 13.5 3.5V9L11.6 12.4 8 14.6 4.4 12.4 2.5 9V3.5Z\" fill=\"none\" stroke=\"#57606A\""
                    + " stroke-width=\"1.5\"/>"),
    UNKNOWN(
            "unknown",
            "<circle cx=\"8\" cy=\"8\" r=\"6.7\" fill=\"none\" stroke=\"#57606A\" stroke-width=\"1.5\" stroke-dasharray=\"2.2 1.6\"/>"
                    + "<path d=\"M8 4.4V8.8M8 10.2V11.8\" stroke=\"#57606A\" stroke-width=\"1.6\"/>");

    private final String word;
    private final String shapes;

    Sign(String word, String shapes) {
        this.word = word;
        this.shapes = shapes;
    }

    Html html() {
        return html(word);
    }

    Html html(String label) {
        return new Html.Made(
                "<svg xmlns=\"http://www.w3.org/2000/svg\" class=\"sign %s\" viewBox=\"0 0 16 16\" role=\"img\" aria-label=\"%s\">%s</svg>"
                        .formatted(name().toLowerCase(java.util.Locale.ROOT), label, shapes));
    }

    /// A note has none.
    static Optional<Sign> of(Severity severity) {
        return severity == Severity.INFO ? Optional.empty() : Optional.of(severity == Severity.ERROR ? ERROR : WARNING);
    }

    static Sign of(Assurance assurance) {
        return switch (assurance) {
            case WORKS -> OK;
            case HAS_DEVICE -> DEVICE;
            case CONDITIONAL -> ONLY;
            case UNKNOWN -> UNKNOWN;
            case IMPOSSIBLE -> ERROR;
        };
    }

    static Sign of(GoalVerdict verdict) {
        return switch (verdict) {
            case MET -> OK;
            case ACCEPTED -> ONLY;
            case UNKNOWN -> UNKNOWN;
            case NOT_MET -> ERROR;
        };
    }
}
