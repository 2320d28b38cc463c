package org.quorate.app.panel.inspector.editor;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import javafx.scene.Scene;
import javafx.scene.control.ComboBox;
import javafx.scene.input.KeyCode;
import javafx.stage.Stage;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.quorate.app.Frames;
import org.quorate.app.Stages;
import org.quorate.app.TestWindow;
import org.quorate.model.ElementId;
import org.quorate.model.Rack;
import org.quorate.model.Topology;
import org.testfx.api.FxRobot;
import org.testfx.framework.junit5.ApplicationExtension;
import org.testfx.framework.junit5.Start;

@ExtendWith(ApplicationExtension.class)
class ReferenceTest {

    private final Topology topology = TestWindow.threeNodes().topology();
    private final List<Optional<ElementId>> changes = new ArrayList<>();

    @Start
    private void start(Stage stage) {
        Editor<Optional<ElementId>> editor = Controls.reference("none", Rack.class)
                .create(FormContexts.of(() -> topology), change -> changes.add(change.apply(Optional.empty())));
        editor.show(rack("rack-a"));
        Stages.show(stage, new Scene(editor.node(), 260, 300));
    }

    @Test
    void typingSearchesTheListAndEnterTakesWhatIsFound(FxRobot robot) {
        push(robot, KeyCode.C, KeyCode.MINUS, KeyCode.ESCAPE);
        assertThat(changes).isEmpty();
        push(robot, KeyCode.MINUS, KeyCode.B, KeyCode.ENTER);
        assertThat(changes).containsExactly(rack("rack-b"));
    }

    private Optional<ElementId> rack(String name) {
        return topology.all(Rack.class).filter(rack -> rack.name().equals(name)).map(Rack::id).findFirst();
    }

    private static void push(FxRobot robot, KeyCode... keys) {
        ComboBox<?> box = robot.lookup(".combo-box").queryAs(ComboBox.class);
        Frames.after(() -> {
            box.requestFocus();
            box.show();
        });
        for (KeyCode key : keys) {
            robot.push(key);
            Frames.pass();
        }
    }
}
