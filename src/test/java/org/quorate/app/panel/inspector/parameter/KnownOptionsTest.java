package org.quorate.app.panel.inspector.parameter;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javafx.scene.Node;
import javafx.scene.Scene;
import javafx.scene.control.Button;
import javafx.scene.control.ComboBox;
import javafx.scene.control.ScrollPane;
import javafx.scene.control.TextField;
import javafx.scene.input.KeyCode;
import javafx.scene.layout.VBox;
import javafx.stage.Stage;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.quorate.app.Frames;
import org.quorate.app.Stages;
import org.quorate.app.panel.inspector.editor.Editor;
import org.quorate.app.panel.inspector.editor.Field;
import org.quorate.app.panel.inspector.editor.FoldingSection;
import org.quorate.app.panel.inspector.editor.Form;
import org.quorate.app.panel.inspector.editor.FormContext;
import org.quorate.app.panel.inspector.editor.FormContexts;
import org.quorate.app.panel.inspector.editor.RecordEditor;
import org.quorate.app.panel.inspector.form.Forms;
import org.quorate.model.Cluster;
import org.quorate.model.Components;
import org.quorate.model.Design;
import org.quorate.model.Info;
import org.quorate.model.Nv;
import org.quorate.model.NvSet;
import org.quorate.model.Operation;
import org.testfx.api.FxRobot;
import org.testfx.framework.junit5.ApplicationExtension;
import org.testfx.framework.junit5.Start;

/// The forms of what Pacemaker itself lets one set: cluster properties, defaults, options of operations.
@ExtendWith(ApplicationExtension.class)
class KnownOptionsTest {

    private final VBox root = new VBox();
    private Info info = Info.EMPTY;
    private Optional<Record> last = Optional.empty();

    @Start
    private void start(Stage stage) {
        Stages.show(stage, new Scene(new ScrollPane(root), 500, 900));
    }

    @Test
    void aClusterPropertyHasItsTypeItsDefaultAndItsMeaning(FxRobot robot) {
        edit(new Forms().of(Cluster.class), Cluster.EMPTY.withProperties(List.of(NvSet.of(Nv.of("stonith-timeout", "90s")))));
        TextField timeout = robot.lookup("#parameter-stonith-timeout .text-field").queryAs(TextField.class);
        assertThat(timeout.getText()).isEqualTo("90s");
        assertThat(timeout.getPromptText()).isEqualTo("60s (default)");
        assertThat(robot.lookup("#parameter-stonith-timeout").query().getAccessibleHelp()).contains("fencing").contains("time");
        type(robot, timeout, "soon");
        assertThat(last).isEmpty();
        type(robot, timeout, "2min");
        assertThat(changed(Cluster.class).property("stonith-timeout")).contains("2min");
    }

    @Test
    void theSearchKeepsToTheVersionThatTheDesignIsFor(FxRobot robot) {
        info = Components.with(Info.EMPTY, "pacemaker", Optional.of("2.1"));
        edit(new Forms().of(Cluster.class), Cluster.EMPTY);
        assertThat(offered(robot, "field-properties")).contains("add-stonith-enabled", "add-node-pending-timeout")
                .doesNotContain("add-fencing-enabled", "add-dc-version", "add-concurrent-fencing");
        info = Components.with(Info.EMPTY, "pacemaker", Optional.of("3.0"));
        assertThat(offered(robot, "field-properties")).contains("add-fencing-enabled");
    }

    @Test
    void defaultsOfResourcesAndOperationsAreKnown(FxRobot robot) {
        edit(new Forms().of(Cluster.class), Cluster.EMPTY);
        assertThat(offered(robot, "field-resourceDefaults")).contains("add-resource-stickiness", "add-migration-threshold").doesNotContain("add-remote-node");
        assertThat(offered(robot, "field-operationDefaults")).contains("add-timeout", "add-on-fail").doesNotContain("add-role");
    }

    @Test
    void theOptionsOfAnOperationAreTyped(FxRobot robot) {
        edit(new Forms().of(Operation.class), Operation.of("monitor", "10s", Map.of("on-fail", "restart", "own", "x")));
        TextField timeout = robot.lookup("#option-timeout .text-field").queryAs(TextField.class);
        assertThat(timeout.getPromptText()).isEqualTo("20s (default)");
        type(robot, timeout, "later");
        type(robot, robot.lookup("#field-interval .text-field").queryAs(TextField.class), "often");
        assertThat(last).isEmpty();
        type(robot, timeout, "30s");
        assertThat(changed(Operation.class).options()).containsOnly(Map.entry("on-fail", "restart"), Map.entry("own", "x"), Map.entry("timeout", "30s"));
        @SuppressWarnings("unchecked")
        ComboBox<Optional<?>> onFail = robot.lookup("#option-on-fail").queryAs(ComboBox.class);
        Frames.after(() -> onFail.getSelectionModel().selectFirst());
        assertThat(changed(Operation.class).options()).containsOnly(Map.entry("own", "x"), Map.entry("timeout", "30s"));
    }

    @Test
    void theTimeoutStandsInTheRowOfAnOperation() {
        assertThat(new Forms().of(Operation.class).fields().filter(Field::inRow).map(Field::label)).containsExactly("Operation", "Interval", "Timeout");
    }

    private <R extends Record> void edit(Form<R> form, R record) {
        Frames.after(() -> {
            FormContext context = FormContexts.of(() -> Design.EMPTY.withInfo(info).topology());
            List<R> shown = new ArrayList<>(List.of(record));
            List<Editor<R>> self = new ArrayList<>();
            self.add(RecordEditor.of(form).create(context, change -> {
                R next = change.apply(shown.getFirst());
                shown.set(0, next);
                last = Optional.of(next);
                self.getFirst().show(next);
            }));
            root.getChildren().setAll(self.getFirst().node());
            self.getFirst().show(record);
        });
    }

    private <R> R changed(Class<R> type) {
        return type.cast(last.orElseThrow());
    }

    private static List<String> offered(FxRobot robot, String section) {
        Frames.after(robot.lookup("#" + section + " .add-row").queryAs(Button.class)::fire);
        Frames.after(() -> FoldingSection.attachBodies(robot.lookup("#" + section).query()));
        List<String> ids = robot.lookup("#" + section + " .parameter-result").queryAll().stream().map(Node::getId).toList();
        robot.push(KeyCode.ESCAPE);
        Frames.pass();
        return ids;
    }

    private static void type(FxRobot robot, TextField field, String text) {
        Frames.after(() -> {
            field.requestFocus();
            field.setText(text);
        });
        robot.push(KeyCode.ENTER);
        Frames.pass();
    }
}
