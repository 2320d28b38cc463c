package org.quorate.app;

import java.io.File;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import javafx.scene.Scene;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.scene.input.TransferMode;
import org.quorate.app.action.Action;
import org.quorate.app.action.Actions;
import org.quorate.app.widget.grid.EditableGrid;
import org.quorate.platform.OperatingSystem;

/// What a window takes wherever the focus or the pointer is.
final class SceneInput {

    private SceneInput() {
    }

    /// Gives the scene all keys: many commands have no menu item, and the system menu of macOS gets no keys from a combo box. A key that
    /// the scene consumes does not reach that menu.
    static void commandKeys(Scene scene, Actions actions) {
        Map<Action, Runnable> runs = new LinkedHashMap<>();
        actions.all().forEach(action -> runs.put(action, () -> {
            if (action.enabledProperty().get()) {
                action.run();
            }
        }));
        Runnable register =
                () -> runs.forEach((action, run) -> action.keys().getValue().forEach(key -> scene.getAccelerators().put(key, run)));
        register.run();
        runs.forEach((action, run) -> action.keys().subscribe((before, _) -> {
            before.forEach(key -> scene.getAccelerators().remove(key, run));
            // When its key changes, a menu item can remove or overwrite the entry of another command.
            register.run();
        }));
    }

    /// Fields would take Insert and Alt+Enter, lists F2, and an exported text Alt with a digit, though they have no use for them.
    /// On macOS, Option with a digit types a character.
    static void keysThatTypeNothing(Scene scene, OperatingSystem system) {
        scene.addEventFilter(KeyEvent.KEY_PRESSED, event -> {
            if (event.isAltDown() && (event.getCode().isDigitKey() && system != OperatingSystem.MACOS || event.getCode() == KeyCode.ENTER)
                    || event.getCode() == KeyCode.INSERT
                    || event.getCode() == KeyCode.F2 && !(scene.getFocusOwner() instanceof EditableGrid)) {
                scene.getAccelerators().entrySet().stream().filter(key -> key.getKey().match(event)).findFirst().ifPresent(key -> {
                    event.consume();
                    key.getValue().run();
                });
            }
        });
    }

    static void dropFiles(Scene scene, Consumer<List<Path>> open) {
        scene.setOnDragOver(event -> {
            if (event.getDragboard().hasFiles()) {
                event.acceptTransferModes(TransferMode.COPY);
            }
        });
        scene.setOnDragDropped(event -> {
            open.accept(event.getDragboard().getFiles().stream().map(File::toPath).toList());
            event.setDropCompleted(true);
        });
    }
}
