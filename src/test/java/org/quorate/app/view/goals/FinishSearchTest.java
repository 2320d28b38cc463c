package org.quorate.app.view.goals;

import static org.assertj.core.api.Assertions.assertThat;

import javafx.scene.control.Label;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.quorate.app.TestWindow;
import org.quorate.app.WindowExtension;
import org.quorate.app.action.Command;
import org.quorate.simulate.goal.search.Fleets;

@ExtendWith(WindowExtension.class)
class FinishSearchTest {

    /// On a busy machine, this search takes longer than the usual wait.
    private static final int SEARCH_SECONDS = 300;

    @Test
    void theButtonFinishesASearchThatReachedItsLimit(TestWindow window) throws Exception {
        window.open(Fleets.beyondTheLimit());
        window.run(Command.VIEW_GOALS);
        window.settle(SEARCH_SECONDS);
        Label headline = window.lookup("#goals-headline").queryAs(Label.class);
        assertThat(headline.getText()).isEqualTo("The verdict is unknown for 14 of 14 services");

        window.fire("#goals-finish");
        assertThat(window.lookup("#goals-progress").query().isVisible()).isTrue();
        window.fire("#goals-stop");
        window.settle(SEARCH_SECONDS);
        assertThat(headline.getText()).isEqualTo("The verdict is unknown for 14 of 14 services");

        window.fire("#goals-finish");
        window.settle(SEARCH_SECONDS);
        assertThat(headline.getText()).isEqualTo("14 of 14 services meet their goals");
        assertThat(window.lookup("#goals-finish").query().isVisible()).isFalse();
    }
}
