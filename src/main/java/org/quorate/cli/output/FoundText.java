package org.quorate.cli.output;

import java.util.List;
import org.quorate.simulate.StartState;
import org.quorate.simulate.found.FoundEntry;
import org.quorate.simulate.found.FoundState;

/// Prints what is wrong in the status of a CIB.
final class FoundText {

    /// `--verbose` lists all.
    private static final int MOST_ENTRIES = 8;

    private FoundText() {
    }

    static void printHeadline(FoundState found, TextOutput out) {
        out.line(style(found), StartState.AS_FOUND + ": " + found.headline());
    }

    /// Prints the entries, the worst first, what the pending recovery achieves, and the steps for the administrator.
    static void printAll(FoundState found, List<String> steps, TextOutput out) {
        List<FoundEntry> entries = found.entries();
        int shown = out.isVerbose() ? entries.size() : Math.min(MOST_ENTRIES, entries.size());
        String label = StartState.AS_FOUND + ": ";
        for (int i = 0; i < shown; i++) {
            FoundEntry entry = entries.get(i);
            String prefix = i == 0 ? label : " ".repeat(label.length());
            out.hanging(prefix, label.length(), entry.summary(), entry.kind().isFailure() ? Style.BAD : Style.PLAIN);
            if (!entry.detail().isEmpty()) {
                out.field(" ".repeat(label.length() + 2), entry.detail());
            }
        }
        if (shown < entries.size()) {
            out.field(" ".repeat(label.length()), "Use --verbose to list %d more.".formatted(entries.size() - shown));
        }
        found.recovery().text().ifPresent(text -> out.field("Pending:  ", text));
        for (int i = 0; i < steps.size(); i++) {
            out.field("%-10s%d. ".formatted(i == 0 ? "To do:" : "", i + 1), steps.get(i));
        }
        out.paragraph();
    }

    private static Style style(FoundState found) {
        return found.hasFailure() ? Style.BAD : Style.PLAIN;
    }
}
