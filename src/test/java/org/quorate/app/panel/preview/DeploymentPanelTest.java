package org.quorate.app.panel.preview;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import javafx.scene.Node;
import javafx.scene.control.ComboBox;
import javafx.scene.input.Clipboard;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.quorate.Designs;
import org.quorate.app.Frames;
import org.quorate.app.TestWindow;
import org.quorate.app.WindowExtension;
import org.quorate.app.action.Command;

@ExtendWith(WindowExtension.class)
class DeploymentPanelTest {

    @Test
    void theKeyboardSavesTheFolderAndCopiesTheLastCommand(TestWindow window) throws Exception {
        window.open(TestWindow.threeNodes());
        window.run(Command.EXPORT);
        KeyEvent shiftTab = new KeyEvent(KeyEvent.KEY_PRESSED, "", "", KeyCode.TAB, true, false, false, false);
        moveFocus(window, "#export-deployment", () -> Frames.after(() -> window.stage().getScene().getFocusOwner().fireEvent(shiftTab)));
        window.tap(KeyCode.SPACE);
        Frames.until(() -> window.lookup(".deployment-step").tryQuery().isPresent());
        assertThat(window.labels("#export-caution")).singleElement().asString().contains("new cluster");
        window.dialogs().willChoose(window.home());
        Path folder = window.home().resolve(window.design().topology().cluster().name() + "-deployment");

        tabTo(window, "#export-save");
        window.tap(KeyCode.SPACE);
        Frames.until(() -> Files.exists(folder));
        assertThat(folder.resolve("hosts.sh")).isExecutable();
        assertThat(folder.resolve("deploy.sh")).isExecutable();
        assertThat(TestWindow.read(folder.resolve("design.yaml")).topology()).isEqualTo(window.design().topology());

        Node last = tabTo(window, "#copy-command-" + window.lookup(".deployment-step").queryAll().size() + "-1");
        Node steps = window.lookup("#deployment-steps").query();
        assertThat(window.bounds(steps).query().contains(last.localToScreen(last.getLayoutBounds()))).isTrue();
        window.tap(KeyCode.SPACE);
        Frames.after(() -> assertThat(Clipboard.getSystemClipboard().getString()).isEqualTo("quorate diff design.yaml ssh:root@node1"));
    }

    @Test
    void errorsWarningsAndOmissionsAreShown(TestWindow window) throws Exception {
        window.open(Designs.cluster().nodes(2).resource("vip", "ocf:heartbeat:IPaddr2").design());
        window.run(Command.EXPORT);
        window.fire("#export-deployment");
        Frames.until(() -> window.lookup(".deployment-step").tryQuery().isPresent());
        Frames.until(() -> window.lookup("#export-errors").query().isVisible());
        assertThat(window.labels("#export-complete")).singleElement().asString().contains("1 warning", "vip", "an address");

        window.dialogs().willChoose(window.home().resolve("missing"));
        window.fire("#export-save");
        Frames.until(() -> window.dialogs().asked().toString().contains("could not be saved"));
    }

    @Test
    void theHostScriptDoesNotTakeTheNameOfThePcsScript(TestWindow window) throws Exception {
        window.open(TestWindow.threeNodes());
        choose(window, "hosts");
        Path file = window.home().resolve("prepare.sh");
        window.dialogs().willChoose(file);
        window.fire("#export-save");
        Frames.until(() -> Files.isExecutable(file));
        assertThat(file).content().contains("--apply");
        assertThat(window.dialogs().proposed()).endsWith("-hosts.sh");
    }

    private static void choose(TestWindow window, String id) {
        window.openPanel("export");
        ComboBox<Format> list = window.lookup("#export-format").queryComboBox();
        Frames.after(() -> {
            list.setValue(list.getItems().stream().filter(format -> format.exporter().format().equals(id)).findFirst().orElseThrow());
            list.requestFocus();
        });
    }

    private static Node tabTo(TestWindow window, String query) {
        return moveFocus(window, query, () -> window.tap(KeyCode.TAB));
    }

    private static Node moveFocus(TestWindow window, String query, Runnable key) {
        Node wanted = window.lookup(query).query();
        for (int i = 0; i < 20 && !wanted.equals(window.stage().getScene().getFocusOwner()); i++) {
            key.run();
        }
        assertThat(window.stage().getScene().getFocusOwner()).isSameAs(wanted);
        return wanted;
    }
}
