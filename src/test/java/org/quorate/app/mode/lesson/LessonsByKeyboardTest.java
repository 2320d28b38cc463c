package org.quorate.app.mode.lesson;

import static org.assertj.core.api.Assertions.assertThat;

import javafx.scene.Node;
import javafx.scene.input.KeyCode;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.quorate.app.Frames;
import org.quorate.app.TestWindow;
import org.quorate.app.WindowExtension;

/// Whole lessons without the mouse.
@ExtendWith(WindowExtension.class)
class LessonsByKeyboardTest {

    private static final int MOST_STOPS = 80;

    private TestWindow window;
    private LessonRoom room;

    private void begin(TestWindow shown, String lesson) throws Exception {
        window = shown;
        room = new LessonRoom(shown);
        room.open(lesson);
    }

    private void push(KeyCode... keys) throws Exception {
        for (KeyCode key : keys) {
            window.push(key);
            window.settle();
        }
    }

    private void select(String name) throws Exception {
        window.push(KeyCode.SHORTCUT, KeyCode.F).write(name);
        push(KeyCode.ENTER);
        window.push(KeyCode.SHORTCUT, KeyCode.SHIFT, KeyCode.DIGIT3);
        window.settle();
    }

    /// Goes from field to field until one is reached.
    private void tabTo(String query) {
        for (int i = 0; i < MOST_STOPS; i++) {
            Node wanted = window.lookup(query).query();
            for (Node each = window.stage().getScene().getFocusOwner(); each != null; each = each.getParent()) {
                if (each == wanted) {
                    return;
                }
            }
            window.push(KeyCode.TAB);
            Frames.pass();
        }
        throw new AssertionError("Tab does not lead to " + query);
    }

    private void add(String kind, String name, String value) throws Exception {
        window.unfold("#find-" + kind);
        tabTo("#find-" + kind);
        push(KeyCode.SPACE);
        window.write(name);
        push(KeyCode.ENTER);
        window.write(value);
        push(KeyCode.ENTER);
    }

    private void type(String query, String text) throws Exception {
        tabTo(query);
        window.push(KeyCode.SHORTCUT, KeyCode.A).push(KeyCode.DELETE).write(text);
        push(KeyCode.ENTER);
    }

    @Test
    void readACluster(TestWindow shown) throws Exception {
        begin(shown, "01-read-a-cluster");
        push(KeyCode.ENTER, KeyCode.ENTER, KeyCode.ENTER, KeyCode.DIGIT4, KeyCode.ENTER);
        assertThat(room.said()).contains("Correct. 5 points").anyMatch(text -> text.startsWith("web runs nowhere."));
        push(KeyCode.ENTER, KeyCode.F5);
        assertThat(room.said()).contains("Required: web runs", "node1 crashes: it is stopped");
        select("web-on-node1");
        type("#field-score", "100");
        type("#field-discovery", "");
        room.isSolved();
        assertThat(room.points()).isEqualTo("15 of 15");
    }

    @Test
    void twoNodesTwoTriggers(TestWindow shown) throws Exception {
        begin(shown, "05-two-nodes-two-triggers");
        push(KeyCode.ENTER, KeyCode.DIGIT1, KeyCode.DIGIT2, KeyCode.ENTER, KeyCode.ENTER);
        select("fence-node2");
        add("parameter", "pcmk_delay_base", "15s");
        push(KeyCode.F5);
        room.isSolved();
        assertThat(room.points()).isEqualTo("45 of 45");
    }

    @Test
    void threeRolesOfAMachine(TestWindow shown) throws Exception {
        begin(shown, "09-three-roles-of-a-machine");
        push(KeyCode.ENTER, KeyCode.ENTER, KeyCode.DIGIT4, KeyCode.ENTER, KeyCode.ENTER);
        select("vm-shop");
        add("meta-attribute", "remote-node", "shop");
        add("meta-attribute", "remote-addr", "10.0.0.101");
        push(KeyCode.F5);
        room.isSolved();
    }
}
