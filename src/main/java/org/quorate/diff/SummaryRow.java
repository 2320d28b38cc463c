package org.quorate.diff;

import java.util.Optional;
import org.quorate.simulate.goal.GoalVerdict;

/// One topic of a [VariantSummary], with what each of the two designs has to show for it.
///
/// @param detail a second line for the topic; it can be empty
public record SummaryRow(String topic, String detail, Cell before, Cell now) {

    /// @param verdict empty: neither good nor bad
    /// @param detail  a second line; it can be empty
    public record Cell(Optional<GoalVerdict> verdict, String value, String detail) {

        static Cell plain(String value, String detail) {
            return new Cell(Optional.empty(), value, detail);
        }

        static Cell of(GoalVerdict verdict, String value, String detail) {
            return new Cell(Optional.of(verdict), value, detail);
        }
    }

    /// Whether the verdicts differ.
    public boolean isDecisive() {
        return !before.verdict().equals(now.verdict());
    }
}
