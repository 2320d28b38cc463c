package org.quorate.app.status;

import static org.assertj.core.api.Assertions.assertThat;

import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.layout.Region;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.quorate.app.Frames;
import org.quorate.app.TestWindow;
import org.quorate.app.WindowExtension;
import org.quorate.app.action.Command;
import org.quorate.model.ElementId;
import org.quorate.model.Site;
import org.quorate.model.edit.Edit;

/// The items of the status bar.
@ExtendWith(WindowExtension.class)
class StatusItemsTest {

    @Test
    void theyLeadToThePanelsOfTheMode(TestWindow window) throws Exception {
        window.open(TestWindow.threeNodes());
        window.settle();
        Frames.until(() -> !window.lookup("#status-problems").queryButton().getText().isEmpty());
        assertThat(window.lookup("#status-problems").query().isVisible()).isTrue();
        assertThat(window.lookup("#status-unjudged").queryButton().getText()).endsWith("skipped");
        window.run(Command.SCENARIOS);
        window.settle();
        assertThat(window.lookup("#status-problems").query().isVisible()).as("it leads nowhere").isFalse();
        assertThat(window.lookup("#status-problems-text").queryAs(Label.class).getText()).isEqualTo("What-if: the design is not changed");
        assertThat(window.lookup("#consequences").tryQuery()).isEmpty();
        window.clickOn("#status-quorum");
        Frames.pass();
        assertThat(window.lookup("#consequences").tryQuery()).isPresent();
        window.run(Command.WHAT_IF_MODE);
        window.clickOn("#status-problems");
        Frames.pass();
        assertThat(window.lookup("#status-problems-text").query().isVisible()).isFalse();
    }

    @Test
    void theSignOfTheFindingsDoesNotFlickerAtAnEdit(TestWindow window) throws Exception {
        window.open(TestWindow.threeNodes());
        window.settle();
        Button problems = window.lookup("#status-problems").queryButton();
        Node sign = problems.getGraphic();
        Frames.after(() -> {
            window.session().commit(Edit.put("Add", new Site(ElementId.of("far"), "far")));
            assertThat(problems.getGraphic()).isSameAs(sign);
        });
    }

    @Test
    void whatCanBeDoneWithoutGoesBeforeAnythingIsCut(TestWindow window) throws Exception {
        window.open(TestWindow.threeNodes());
        window.settle();
        Region bar = window.lookup(".status-bar").queryAs(Region.class);
        Button quorum = window.lookup("#status-quorum").queryButton();
        Node target = window.lookup("#status-target").query();
        Frames.after(() -> {
            bar.resize(2000, bar.getHeight());
            bar.layout();
            assertThat(target.isVisible()).isTrue();
            bar.resize(bar.prefWidth(-1) - 40, bar.getHeight());
            bar.layout();
            assertThat(target.isVisible()).isFalse();
            assertThat(quorum.getWidth()).isGreaterThanOrEqualTo(quorum.prefWidth(-1));
        });
    }
}
