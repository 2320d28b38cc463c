package org.quorate.app.view.goals;

import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.quorate.model.ElementId;
import org.quorate.model.Scenario;

/// The ways from the Goals view to other parts of the window.
///
/// @param play       plays events in what-if
/// @param inHardware selects objects in the Hardware view
/// @param inspect    opens a field of some objects in the inspector
public record GoalNavigation(Consumer<Scenario> play, Consumer<List<ElementId>> inHardware, BiConsumer<List<ElementId>, String> inspect) {

    void playSteps(List<List<String>> steps) {
        play.accept(new Scenario("", "", steps, Scenario.Expectation.NONE));
    }
}
