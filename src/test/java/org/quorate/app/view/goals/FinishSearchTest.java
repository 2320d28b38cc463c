package org.quorate.app.view.goals;

import static org.assertj.core.api.Assertions.assertThat;

import javafx.scene.control.Label;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.quorate.app.TestWindow;
import org.quorate.app.WindowExtension;
import org.quorate.app.action.Command;
import org.quorate.simulate.goal.search.Fleets;

@Tag("full")
@ExtendWith(WindowExtension.class)
class FinishSearchTest {

    @Test
    void theButtonFinishesASearchThatReachedItsLimit(TestWindow window) throws Exception {
        window.open(Fleets.beyondTheLimit());
        window.run(Command.VIEW_GOALS);
        window.settle();
        Label headline = window.lookup("#goals-headline").queryAs(Label.class);
        assertThat(headline.getText()).isEqualTo("The verdict is unknown for 14 of 14 services");

        window.fire("#goals-finish");
        assertThat(window.lookup("#goals-progress").query().isVisible()).isTrue();
        window.fire("#goals-stop");
        window.settle();
        assertThat(headline.getText()).isEqualTo("The verdict is unknown for 14 of 14 services");

        window.fire("#goals-finish");
        window.settle();
        assertThat(headline.getText()).isEqualTo("14 of 14 services meet their goals");
        assertThat(window.lookup("#goals-finish").query().isVisible()).isFalse();
    }
}
