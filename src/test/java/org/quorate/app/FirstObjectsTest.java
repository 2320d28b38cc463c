package org.quorate.app;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import javafx.geometry.Bounds;
import javafx.scene.control.TextField;
import javafx.scene.input.KeyCode;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.quorate.app.action.Command;
import org.quorate.app.view.canvas.CanvasView;
import org.quorate.model.Design;
import org.quorate.model.Element;
import org.quorate.model.Host;
import org.quorate.model.Switch;

@ExtendWith(WindowExtension.class)
class FirstObjectsTest {

    @Test
    void theFirstNodeLeavesRoomForTheOthersAndTypingRenamesIt(TestWindow window) throws Exception {
        window.run(Command.NEW_EMPTY);
        window.clickOn("#palette-cluster-node");
        window.settle();
        Frames.pass();
        CanvasView canvas = window.lookup("#canvas").query();
        Bounds card = canvas.boundsOf(window.design().topology().all(Host.class).findFirst().orElseThrow().id()).orElseThrow();
        assertThat(card.getMinX()).isLessThan(100);
        assertThat(card.getMinY()).isLessThan(100);

        window.write("heron1").push(KeyCode.ENTER);
        window.settle();

        assertThat(window.design().topology().all(Host.class).map(Element::name)).containsExactly("heron1");
    }

    @Test
    void typingRenamesNothingInWhatIf(TestWindow window) throws Exception {
        window.open(TestWindow.threeNodes());
        window.run(Command.WHAT_IF_MODE);
        window.select(window.design().topology().all(Host.class).findFirst().orElseThrow().id());
        Frames.after(window.lookup("#canvas").query()::requestFocus);

        window.write("x");

        assertThat(window.lookup("#canvas-rename").query().isVisible()).isFalse();
    }

    @Test
    void theInspectorOfTheDesignStartsWithTheClusterName(TestWindow window) throws Exception {
        window.run(Command.NEW_EMPTY);
        window.settle();
        TextField name = window.lookup("#field-name .text-field").query();
        assertThat(name.localToScene(0, 0).getY()).isLessThan(window.lookup("#field-title").query().localToScene(0, 0).getY());

        window.enter(name, "mailhub");

        assertThat(window.design().topology().cluster().name()).isEqualTo("mailhub");
    }

    @Test
    void cablingBringsItsSwitchesIntoView(TestWindow window) throws Exception {
        try (TutorialUser screen = new TutorialUser(window)) {
            new TrialUser(screen).pressAndName("Shortcut+O",
                    Path.of("src/test/resources/trials/eight-hosts.yaml").toAbsolutePath().toString());
            CanvasView canvas = (CanvasView) screen.find("canvas");
            Frames.after(() -> canvas.model().look(canvas.model().viewport().zoomedTo(2)));
            Design before = screen.design();

            screen.choose(List.of("Cluster", "Cable…"), null);
            screen.click("Add cables", null);
            Frames.until(() -> !screen.design().equals(before));

            assertThat(canvas.shows(screen.design().topology().all(Switch.class).map(Element::id).toList())).isTrue();
            assertThat(canvas.shows(screen.design().topology().all(Host.class).map(Element::id).toList())).isTrue();
        }
    }
}
