package org.quorate.app.panel.inspector.editor;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import javafx.scene.Scene;
import javafx.scene.control.Button;
import javafx.scene.control.ListView;
import javafx.scene.control.TextField;
import javafx.scene.input.KeyCode;
import javafx.scene.layout.VBox;
import javafx.stage.PopupWindow;
import javafx.stage.Stage;
import javafx.stage.Window;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.quorate.app.Frames;
import org.quorate.app.Stages;
import org.quorate.model.Topology;
import org.testfx.api.FxRobot;
import org.testfx.framework.junit5.ApplicationExtension;
import org.testfx.framework.junit5.Start;

@ExtendWith(ApplicationExtension.class)
class CompletionTest {

    private final List<String> changes = new ArrayList<>();

    @Start
    private void start(Stage stage) {
        Editor<String> editor = Editors.naming(Codec.TEXT, "", _ -> List.of("web", "web-ip", "db", "db-ip"))
                .create(FormContexts.of(() -> Topology.EMPTY), change -> changes.add(change.apply("")));
        editor.show("");
        Button above = new Button("Check");
        above.setOnAction(_ -> changes.add("checked"));
        Stages.show(stage, new Scene(new VBox(above, editor.node()), 260, 300));
    }

    @Test
    void offersWhatTheTypedTextCanBecomeAndTakesWhatIsChosen(FxRobot robot) throws Exception {
        type(robot, "IP");
        Frames.until(() -> offered().equals(List.of("web-ip", "db-ip")));
        push(robot, KeyCode.DOWN, KeyCode.DOWN, KeyCode.ENTER);
        assertThat(changes).containsExactly("db-ip");
        assertThat(offered()).isEmpty();
    }

    @Test
    void withoutAChoiceWhatWasTypedCounts(FxRobot robot) throws Exception {
        type(robot, "we");
        Frames.until(() -> offered().equals(List.of("web", "web-ip")));
        push(robot, KeyCode.ENTER);
        assertThat(changes).containsExactly("we");
        assertThat(offered()).isEmpty();
    }

    @Test
    void escapeClosesTheListBeforeItBringsTheValueBack(FxRobot robot) throws Exception {
        type(robot, "we");
        Frames.until(() -> !offered().isEmpty());
        push(robot, KeyCode.ESCAPE);
        assertThat(offered()).isEmpty();
        assertThat(field(robot).getText()).isEqualTo("we");
        push(robot, KeyCode.ESCAPE);
        assertThat(field(robot).getText()).isEmpty();
        assertThat(changes).isEmpty();
    }

    @Test
    void aClickBesideTheListTakesTheTextAndCounts(FxRobot robot) throws Exception {
        type(robot, "we");
        Frames.until(() -> !offered().isEmpty());
        robot.clickOn("Check");
        Frames.pass();
        assertThat(changes).containsExactly("we", "checked");
    }

    private static TextField field(FxRobot robot) {
        return robot.lookup(".text-field").queryAs(TextField.class);
    }

    private static void type(FxRobot robot, String text) {
        TextField field = field(robot);
        Frames.after(() -> {
            field.requestFocus();
            field.setText(text);
        });
    }

    private static void push(FxRobot robot, KeyCode... keys) {
        for (KeyCode key : keys) {
            robot.push(key);
            Frames.pass();
        }
    }

    private static List<?> offered() {
        return Window.getWindows().stream().filter(PopupWindow.class::isInstance)
                .flatMap(popup -> popup.getScene().getRoot().lookupAll(".list-view").stream())
                .flatMap(list -> ((ListView<?>) list).getItems().stream()).toList();
    }
}
