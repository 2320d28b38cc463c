package org.quorate.app.whatif.weakpoints;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import javafx.scene.control.Label;
import javafx.scene.control.ListView;
import javafx.scene.input.KeyCode;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.quorate.app.Frames;
import org.quorate.app.TestWindow;
import org.quorate.app.WindowExtension;
import org.quorate.app.action.Command;

/// The list of the failures that do harm.
@ExtendWith(WindowExtension.class)
class WeakPointsPanelTest {

    private ListView<?> list;
    private Label badge;

    @BeforeEach
    void show(TestWindow window) throws Exception {
        window.open(TestWindow.threeNodes());
        window.run(Command.WEAK_POINTS);
        window.settle();
        list = window.lookup("#weak-points").queryListView();
        badge = window.lookup("#tab-weak-points .count-badge").queryAs(Label.class);
    }

    private void choose(int row) {
        Frames.after(() -> {
            list.requestFocus();
            list.getSelectionModel().select(row);
        });
    }

    private static void push(TestWindow window, KeyCode key) {
        window.push(key);
        Frames.pass();
    }

    @Test
    void theyAreCountedAndThoseThatAreAlikeUnfold(TestWindow window) {
        assertThat(badge.getWidth()).as("it is shown").isPositive();
        int points = Integer.parseInt(badge.getText());
        assertThat(list.getItems()).as("four guests that are alike are one").hasSize(1 + points - 3);
        choose(4);
        push(window, KeyCode.ENTER);
        assertThat(list.getItems()).hasSize(2 + points);
        push(window, KeyCode.ENTER);
        assertThat(list.getItems()).hasSize(1 + points - 3);
        assertThat(window.lookup("#weak-points-state").queryAs(Label.class).getText())
                .matches("[0-9,]+ failures simulated, [0-9,]+ distinct effects\\.");
    }

    @Test
    void aStorageWithUnknownImpactIsNamed(TestWindow window) throws Exception {
        window.open(TestWindow.read(Path.of("src/test/resources/cases/window/rooms-final.yaml")));
        window.run(Command.WEAK_POINTS);
        window.settle();
        assertThat(window.lookup("#weak-points-state").queryAs(Label.class).getText()).contains("san-1");
    }

    @Test
    void enterPlaysOne(TestWindow window) throws Exception {
        choose(1);
        push(window, KeyCode.ENTER);
        window.settle();
        assertThat(window.lookup(".what-if-chip").queryAll()).isNotEmpty();
    }

    @Test
    void pairsAreSweptWhenAskedFor(TestWindow window) throws Exception {
        int single = list.getItems().size();
        String points = badge.getText();
        Label state = window.lookup("#weak-points-state").queryAs(Label.class);
        Frames.after(() -> {
            window.actions().run(Command.SWEEP_PAIRS);
            assertThat(state.getText()).endsWith("computing…");
        });
        window.settle();
        assertThat(list.getItems()).hasSizeGreaterThan(single);
        assertThat(badge.getText()).as("of single points").isEqualTo(points);
    }
}
