package org.quorate.simulate.prevention;

import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.quorate.model.edit.Edit;
import org.quorate.simulate.safety.Price;
import org.quorate.text.Names;

/// Tells how to meet a missed goal.
public sealed interface GoalAdvice {

    /// Returns the sentences that follow the heading.
    List<String> details();

    /// Changes that were simulated to meet the goal, without making another goal worse or adding an error.
    ///
    /// @param changes  one to three imperatives, and possibly a free setting that saves time
    /// @param hardware phrases such as `1 switch`
    /// @param result   a sentence that names the services which then meet the goal, and the conditions that remain
    /// @param prices   the reasons why they are unsafe anyway, and new conditions of other goals
    /// @param caveats  sentences about what the changes need outside the design
    /// @param edit     all changes as one step
    record Found(List<String> changes, List<String> hardware, String result, List<Price> prices, List<String> caveats, Edit edit)
            implements GoalAdvice {

        /// Returns the changes, with numbers if there are several.
        public List<String> numbered() {
            return changes.size() == 1 ? changes
                    : IntStream.range(0, changes.size()).mapToObj(i -> (i + 1) + ". " + changes.get(i)).toList();
        }

        /// Returns the hardware and the result.
        public String summary() {
            return hardware.isEmpty() ? result : "Needs %s. %s".formatted(Names.listed(hardware), result);
        }

        @Override
        public List<String> details() {
            return Stream.of(prices.stream().map(Price::line), Stream.of(summary()), caveats.stream()).flatMap(lines -> lines).toList();
        }
    }

    /// @param details what would have to be duplicated, or which step takes longest
    /// @param firstStep changes that remove causes and make nothing worse; their result tells how the goal is still missed
    record NotFound(List<String> details, Optional<Found> firstStep) implements GoalAdvice {

        public static final String HEADING = "No simulated change meets this goal";
        public static final String FIRST_STEP = "First step (does not meet the goal yet)";
    }
}
