package org.quorate.advice;

import java.util.List;
import java.util.stream.Collectors;
import org.quorate.text.Names;

/// The advisor's answer for one weakness.
public sealed interface Proposal permits Advice, NoAdvice {

    Weakness weakness();

    /// Returns the text that every front end shows, after the description of the weakness.
    List<Line> lines();

    /// @param headline the text without its procedure
    record Line(Role role, String text, String headline) {

        public Line(Role role, String text) {
            this(role, text, text);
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
        /// the hardware to buy
        PURCHASE, DETAIL
    }

    /// Returns the description and the lines as one paragraph.
    default String text() {
        return weakness().description() + lines().stream().map(line -> " " + line.text()).collect(Collectors.joining());
    }
}
