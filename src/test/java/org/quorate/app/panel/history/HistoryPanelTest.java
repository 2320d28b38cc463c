package org.quorate.app.panel.history;

import static org.assertj.core.api.Assertions.assertThat;

import javafx.scene.control.ListView;
import javafx.scene.input.KeyCode;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.quorate.app.Frames;
import org.quorate.app.TestWindow;
import org.quorate.app.WindowExtension;
import org.quorate.app.action.Command;
import org.quorate.model.Design;
import org.quorate.model.ElementId;
import org.quorate.model.Host;
import org.quorate.model.edit.Edit;

/// The list of the steps that can be taken back.
@ExtendWith(WindowExtension.class)
class HistoryPanelTest {

    private static Edit add(String name) {
        return Edit.put("Add " + name, Host.named(ElementId.of(name), name));
    }

    @Test
    void enterGoesToAStepBackAndForth(TestWindow window) {
        Design opened = window.design();
        window.commit(add("a"));
        Design one = window.design();
        window.commit(add("b"));
        window.commit(add("c"));
        Design all = window.design();
        window.openPanel("history");
        ListView<String> steps = window.lookup("#history").queryListView();
        go(window, steps, "Add a");
        assertThat(window.design()).isSameAs(one);
        assertThat(steps.getItems()).containsExactly("Add c", "Add b", "Add a", "Initial state");
        go(window, steps, "Add c");
        assertThat(window.design()).isSameAs(all);
        go(window, steps, "Initial state");
        assertThat(window.design()).isSameAs(opened);
    }

    private static void go(TestWindow window, ListView<String> steps, String step) {
        Frames.after(() -> {
            steps.requestFocus();
            steps.getSelectionModel().select(step);
        });
        window.push(KeyCode.ENTER);
        Frames.pass();
    }

    @Test
    void aJumpOverSeveralStepsIsToldWithAWayBack(TestWindow window) {
        window.commit(add("a"));
        window.commit(add("b"));
        Design all = window.design();
        window.openPanel("history");
        ListView<String> steps = window.lookup("#history").queryListView();
        go(window, steps, "Initial state");
        assertThat(window.labels("#jumped .label")).singleElement().asString().startsWith("2 edits were undone.");
        window.fire("#jumped .button");
        assertThat(window.design()).isSameAs(all);
        go(window, steps, "Initial state");
        go(window, steps, "Add b");
        assertThat(window.labels("#jumped .label")).containsExactly("2 edits were redone.");
        window.commit(add("c"));
        assertThat(window.labels("#jumped .label")).isEmpty();
    }

    @Test
    void enterWithoutAChosenStepGoesNowhere(TestWindow window) {
        window.commit(add("a"));
        window.run(Command.UNDO);
        window.openPanel("history");
        Frames.after(window.lookup("#history").queryListView().getSelectionModel()::clearSelection);
        window.tap(KeyCode.ENTER);
        assertThat(window.session().steps()).isEmpty();
    }
}
