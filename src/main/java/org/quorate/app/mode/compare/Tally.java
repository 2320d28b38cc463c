package org.quorate.app.mode.compare;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.quorate.app.panel.status.StatusItems.Line;
import org.quorate.app.widget.finding.Severities;
import org.quorate.diff.Comparison;
import org.quorate.diff.Consequence;
import org.quorate.drawing.state.Difference;
import org.quorate.finding.Severity;
import org.quorate.text.Count;

/// How much differs, for the status bar.
final class Tally {

    private Tally() {
    }

    static List<Line> lines(Compared compared) {
        Comparison comparison = compared.comparison();
        if (compared.impact().isEmpty()) {
            String pending = comparison.all().isEmpty() ? "" : "Analysing the impact…";
            return List.of(differences(comparison), line(pending, "mdi2h-help-circle-outline", "unknown-icon"), line("", "",
                    "unknown-icon"));
        }
        Impact impact = compared.impact().get();
        return List.of(differences(comparison), consequences(impact, comparison.isSame()), moves(impact));
    }

    private static Line differences(Comparison comparison) {
        if (comparison.all().isEmpty()) {
            return line("No configuration differences", "mdi2c-check-circle", "ok-icon");
        }
        List<String> parts = new ArrayList<>();
        for (Difference difference : Difference.values()) {
            long count = comparison.all().stream().filter(change -> LineView.sign(change) == difference).count();
            if (count > 0) {
                parts.add(count + " " + difference.word());
            }
        }
        return line(Count.of(comparison.all().size(), "difference") + ": " + String.join(", ", parts), "mdi2s-swap-horizontal",
                "unknown-icon");
    }

    private static Line consequences(Impact impact, boolean isSame) {
        long worse = impact.consequences().stream().filter(Consequence::isRegression).count();
        long unchecked = impact.consequences().stream().filter(Consequence::isUnchecked).count();
        String unknown = unchecked > 0 ? "; " + Count.of(unchecked, "problem is", "problems are") + " no longer checked"
                : impact.omitsFacts() ? "; data is omitted" : impact.hasUnknownSettings() ? "; the impact is partly unknown" : "";
        Optional<Severity> worst =
                impact.consequences().stream().flatMap(consequence -> consequence.severity().stream()).min(Severity::compareTo);
        if (worse == 0 && (impact.isCutShort() || !unknown.isEmpty())) {
            return line("No regressions found" + (impact.isCutShort() ? "; the search was cut short" : "") + unknown,
                    "mdi2h-help-circle-outline", "unknown-icon");
        }
        return worse == 0 ? line(isSame ? "" : "No regressions", "mdi2c-check-circle", "ok-icon")
                : line(Count.of(worse, "regression") + unknown, worst.map(Severities::code).orElseThrow(),
                        worst.map(Severities::style).orElseThrow());
    }

    private static Line moves(Impact impact) {
        long interrupted = impact.interrupted();
        return line(interrupted == 0 ? "" : Count.of(interrupted, "resource is", "resources are") + " interrupted", "mdi2r-restart",
                "warning-icon");
    }

    private static Line line(String text, String icon, String style) {
        return new Line(text, text.isEmpty() ? "" : icon, style, Optional.empty());
    }
}
