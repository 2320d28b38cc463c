package org.quorate.app.mode.lesson;

import static org.assertj.core.api.Assertions.assertThat;

import javafx.geometry.Bounds;
import javafx.geometry.Point2D;
import javafx.scene.Node;
import javafx.scene.control.ScrollPane;
import javafx.scene.input.KeyCode;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.quorate.app.Frames;
import org.quorate.app.TestWindow;
import org.quorate.app.WindowExtension;
import org.quorate.app.view.canvas.CanvasView;
import org.quorate.model.Element;
import org.quorate.model.Host;

/// Whole lessons with the mouse; only values are typed.
@ExtendWith(WindowExtension.class)
class LessonsByMouseTest {

    private TestWindow window;
    private LessonRoom room;

    private void begin(TestWindow shown, String lesson) throws Exception {
        window = shown;
        // A window of this width starts with the palette folded.
        window.fire("#fold-side");
        room = new LessonRoom(shown);
        room.open(lesson);
    }

    private void click(String query) throws Exception {
        window.clickOn(query);
        window.settle();
    }

    /// at the top, where nothing else lies upon it
    private void clickOnCanvas(String name) throws Exception {
        CanvasView canvas = window.lookup("#canvas").queryAs(CanvasView.class);
        Element element = window.design().topology().elements().stream().filter(each -> each.name().equals(name)).findFirst().orElseThrow();
        Bounds bounds = canvas.boundsOf(element.id()).orElseThrow();
        Point2D place = canvas.localToScreen(bounds.getCenterX(), bounds.getMinY() + Math.min(8, bounds.getHeight() / 2));
        window.clickOn(place);
        window.settle();
    }

    private void clickOnShield(String name) throws Exception {
        CanvasView canvas = window.lookup("#canvas").queryAs(CanvasView.class);
        Element host = window.design().topology().all(Host.class).filter(each -> each.name().equals(name)).findFirst().orElseThrow();
        Bounds card = canvas.boundsOf(host.id()).orElseThrow();
        double y = card.getMinY() + 13 * Math.max(1, canvas.model().viewport().zoom());
        double x = card.getMinX();
        while (x < card.getMaxX() && canvas.model().shieldAt(x, y).isEmpty()) {
            x++;
        }
        window.clickOn(canvas.localToScreen(x + 7, y));
        window.settle();
    }

    private void type(String query, String text) throws Exception {
        Node field = window.lookup(query).query();
        window.clickOn(field).push(KeyCode.SHORTCUT, KeyCode.A).push(KeyCode.DELETE).write(text).push(KeyCode.ENTER);
        window.settle();
    }

    /// As with the wheel.
    private void scrollTo(String query) {
        Node node = window.lookup(query).query();
        ScrollPane scroll = window.lookup("#inspector").queryAs(ScrollPane.class);
        Frames.after(() -> {
            Bounds content = scroll.getContent().getBoundsInLocal();
            double top = scroll.getContent().sceneToLocal(node.localToScene(0, 0)).getY();
            scroll.setVvalue(Math.clamp((top - scroll.getHeight() / 2) / Math.max(1, content.getHeight() - scroll.getHeight()), 0, 1));
        });
    }

    private void add(String kind, String name, String value) throws Exception {
        window.unfold("#find-" + kind);
        scrollTo("#find-" + kind);
        click("#find-" + kind);
        window.write(name).push(KeyCode.ENTER);
        Frames.pass();
        window.write(value).push(KeyCode.ENTER);
        window.settle();
    }

    @Test
    void readACluster(TestWindow shown) throws Exception {
        begin(shown, "01-read-a-cluster");
        click("#lesson-next");
        click("#lesson-next");
        click("#lesson-next");
        clickOnCanvas("node2");
        click("#lesson-answer");
        assertThat(room.said()).anyMatch(text -> text.startsWith("Incorrect. web would have to be allowed on node2"));
        click("#lesson-choice-4");
        click("#lesson-answer");
        assertThat(room.said()).anyMatch(text -> text.contains("web runs nowhere. Two healthy nodes"));
        assertThat(room.said()).contains("Correct this time. 2 points");
        assertThat(room.points()).as("the first answer scores").isEqualTo("2 of 15");
        click("#lesson-next");
        click("#lesson-check");
        assertThat(room.said()).contains("Required: web runs", "node1 crashes: it is stopped");
        click("#lesson-show");
        type("#field-score .text-field", "100");
        type("#field-discovery .text-field", "");
        room.isSolved();
        assertThat(room.points()).isEqualTo("12 of 15");
        click("#lesson-leave");
        room.open("01-read-a-cluster");
        room.isSolved();
        assertThat(room.points()).as("kept").isEqualTo("12 of 15");
        click("#lesson-following");
        assertThat(window.labels(".lesson-title")).containsExactly("Count the votes");
    }

    @Test
    void twoNodesTwoTriggers(TestWindow shown) throws Exception {
        begin(shown, "05-two-nodes-two-triggers");
        click("#lesson-next");
        clickOnCanvas("node1");
        clickOnCanvas("node2");
        click("#lesson-answer");
        assertThat(room.points()).isEqualTo("5 of 45");
        click("#lesson-next");
        clickOnShield("node2");
        add("parameter", "pcmk_delay_base", "15s");
        click("#lesson-check");
        room.isSolved();
        assertThat(room.points()).isEqualTo("45 of 45");
    }

    @Test
    void threeRolesOfAMachine(TestWindow shown) throws Exception {
        begin(shown, "09-three-roles-of-a-machine");
        click("#lesson-next");
        click("#lesson-next");
        clickOnCanvas("shop");
        click("#lesson-answer");
        click("#lesson-reveal");
        assertThat(room.said()).contains("Your answer was incorrect. 2 points")
                .anyMatch(text -> text.startsWith("On wiki, not in shop."));
        click("#lesson-next");
        clickOnCanvas("shop");
        add("meta-attribute", "remote-node", "shop");
        add("meta-attribute", "remote-addr", "10.0.0.101");
        click("#lesson-check");
        room.isSolved();
        click("#lesson-edit");
        clickOnCanvas("shop");
        click("#tab-stack");
        assertThat(window.labels(".stack-kind")).contains("guest node", "cluster node");
    }
}
