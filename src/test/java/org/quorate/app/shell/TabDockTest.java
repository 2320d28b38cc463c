package org.quorate.app.shell;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;

import java.lang.ref.WeakReference;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.control.ToggleButton;
import javafx.scene.input.KeyCode;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.quorate.Designs;
import org.quorate.app.Frames;
import org.quorate.app.TestWindow;
import org.quorate.app.WindowExtension;
import org.quorate.app.action.Command;

/// Panels under a strip of tabs.
@ExtendWith(WindowExtension.class)
class TabDockTest {

    @Test
    void arrowsWalkAndTheDockFoldsToItsTabs(TestWindow window) {
        Frames.after(window.lookup("#tab-problems").query()::requestFocus);
        window.push(KeyCode.RIGHT);
        Frames.pass();
        assertThat(window.lookup("#tab-fencing").queryAs(ToggleButton.class).isSelected()).isTrue();
        assertThat(window.lookup("#tab-problems").queryAs(ToggleButton.class).isSelected()).isFalse();
        assertThat(window.lookup("#fencing").query().getParent().isVisible()).isTrue();
        window.fire("#fold");
        assertThat(window.lookup("#fencing").query().getParent().isVisible()).isFalse();
        window.openPanel("fencing");
        assertThat(window.lookup("#fencing").query().getParent().isVisible()).as("what is opened unfolds it").isTrue();
    }

    @Test
    void theCountOfFindingsSurvivesAGarbageCollectionWhileItsDockIsHidden(TestWindow window) throws Exception {
        window.open(TestWindow.threeNodes());
        window.run(Command.COMPARE);
        System.gc();
        window.run(Command.COMPARE);
        Label stale = new Label();
        ToggleButton tab = window.lookup("#tab-problems").queryAs(ToggleButton.class);
        Frames.after(() -> tab.setGraphic(stale));

        window.open(Designs.cluster().hosts(2).resource("web").design());
        window.settle();

        assertThat(tab.getGraphic()).isNotNull().isNotSameAs(stale);
    }

    @Test
    void theDockOfAnEarlierComparisonIsFreed(TestWindow window) throws Exception {
        window.open(TestWindow.threeNodes());
        window.run(Command.COMPARE);
        WeakReference<Node> first = new WeakReference<>(window.lookup(".dock").query());
        for (int i = 0; i < 3; i++) {
            window.run(Command.COMPARE);
        }

        assertThatNoException().isThrownBy(() -> Frames.until(() -> {
            System.gc();
            return first.refersTo(null);
        }));
    }
}
