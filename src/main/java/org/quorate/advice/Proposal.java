package org.quorate.advice;

import java.util.List;
import java.util.stream.Collectors;
import org.quorate.text.Names;

/// The advisor's answer for one weakness.
public sealed interface Proposal permits Advice, NoAdvice {

    Weakness weakness();

    /// Returns the full text, which follows the description of the weakness.
    List<Line> lines();

    /// @param label such as `Result`, or the name of an assumed value; empty if the value is enough
    record Line(Role role, String label, String value) {

        public Line(Role role, String text) {
            this(role, "", text);
        }

        /// Returns label and value as sentences.
        public String text() {
            if (role == Role.ASSUMED) {
                return "Assumed %s: %s.".formatted(label, value);
            }
            return label.isEmpty() ? value : label + ": " + value;
        }

        static Line buying(List<String> purchases) {
            return new Line(Role.PURCHASE, "Buy: %s.".formatted(Names.listed(purchases)));
        }
    }

    enum Role {
        /// a fact that the advice depends on, and that the design does not state
        QUESTION,
        /// an imperative, or the statement that there is none
        CHANGE,
        /// the reason why a change is unsafe
        WARNING,
        /// what is worse afterwards, but not unsafe
        DRAWBACK,
        /// the hardware to buy
        PURCHASE,
        /// hardware that is required, and rarely has to be bought
        EQUIPMENT,
        /// what the change does to a running cluster
        INTERRUPTION,
        /// the harms and conditions of the manual work
        RISK,
        /// an entry of the list of manual work
        WORK,
        /// a row of the table of assumed values
        ASSUMED,
        /// what a cure achieves
        RESULT,
        DETAIL;

        /// Whether its lines are shown one by one, and not as a list or table.
        public boolean isSentence() {
            return this != WORK && this != ASSUMED;
        }

        public boolean isPrice() {
            return this == PURCHASE || this == INTERRUPTION || this == WARNING;
        }

        /// Returns each line with this role once.
        public List<Line> among(List<Line> lines) {
            return lines.stream().filter(line -> line.role() == this).distinct().toList();
        }
    }

    /// Returns the description and the lines as one paragraph.
    default String text() {
        return weakness().description() + lines().stream().map(line -> " " + line.text()).collect(Collectors.joining());
    }
}
