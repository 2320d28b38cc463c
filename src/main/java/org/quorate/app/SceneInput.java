package org.quorate.app;

import java.io.File;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;
import javafx.scene.Scene;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyCombination;
import javafx.scene.input.KeyEvent;
import javafx.scene.input.TransferMode;
import org.quorate.app.action.Action;
import org.quorate.app.action.Actions;
import org.quorate.app.grid.EditableGrid;

/// What a window takes wherever the focus or the pointer is.
final class SceneInput {

    private SceneInput() {
    }

    /// Menus carry the first key of a command; the others are the scene's.
    static void furtherKeys(Scene scene, Actions actions) {
        for (Action action : actions.all()) {
            action.keys().subscribe((before, now) -> {
                before.stream().skip(1).forEach(scene.getAccelerators()::remove);
                furtherKeys(scene, action, now);
            });
            furtherKeys(scene, action, action.keys().getValue());
        }
    }

    /// Fields would take Insert and Alt+Enter, lists F2, and an exported text Alt with a digit, though they have no use for them.
    static void keysThatTypeNothing(Scene scene) {
        scene.addEventFilter(KeyEvent.KEY_PRESSED, event -> {
            if (event.isAltDown() && (event.getCode().isDigitKey() || event.getCode() == KeyCode.ENTER)
                    || event.getCode() == KeyCode.INSERT
                    || event.getCode() == KeyCode.F2 && !(scene.getFocusOwner() instanceof EditableGrid)) {
                scene.getAccelerators().entrySet().stream().filter(key -> key.getKey().match(event)).findFirst().ifPresent(key -> {
                    event.consume();
                    key.getValue().run();
                });
            }
        });
    }

    private static void furtherKeys(Scene scene, Action action, List<KeyCombination> keys) {
        keys.stream().skip(1).forEach(key -> scene.getAccelerators().put(key, action::run));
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
