package org.quorate.app;

import java.nio.file.Path;
import java.util.Arrays;
import java.util.Objects;
import javafx.event.Event;
import javafx.scene.Node;
import javafx.scene.Scene;
import javafx.scene.control.ButtonBase;
import javafx.scene.control.ComboBox;
import javafx.scene.control.TextInputControl;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.stage.Window;
import org.quorate.app.action.Command;
import org.quorate.app.files.Opened;
import org.quorate.app.mode.compare.Version;
import org.quorate.lesson.Lessons;

/// Does in a window what a picture of it is to show.
///
/// @param selected the name of the selected object
record ShownStep(DesignerWindow window, Scene scene, String selected) {

    /// @param step as [Screenshot] describes it
    void take(String step) {
        int colon = step.indexOf(':');
        String verb = colon < 0 ? step : step.substring(0, colon);
        String what = step.substring(colon + 1);
        switch (verb) {
            case "what-if" -> {
                window.fail(selected);
                run(what);
            }
            case "run" -> run(what);
            case "press" -> ((ButtonBase) find(what)).fire();
            case "type" -> {
                TextInputControl field = (TextInputControl) find(what.substring(0, what.indexOf('=')));
                field.requestFocus();
                field.setText(what.substring(what.indexOf('=') + 1));
            }
            case "choose" -> ((ComboBox<?>) find(what.substring(0, what.indexOf('=')))).getSelectionModel()
                    .select(Integer.parseInt(what.substring(what.indexOf('=') + 1)) - 1);
            case "key" -> press(KeyCode.valueOf(what));
            case "compare" -> compareWith(Path.of(what));
            case "lesson" -> openLesson(what);
            case "select" -> window.select(what);
            case "link" -> selectLink(what.replace('_', ' '));
            default -> {
                if (step.matches("\\d+")) {
                    back(Integer.parseInt(step));
                } else {
                    window.openPanel(step);
                }
            }
        }
    }

    private void run(String command) {
        Arrays.stream(Command.values()).filter(candidate -> candidate.id().equals(command)).forEach(window.work().actions()::run);
    }

    private void back(int moments) {
        run("what-if-end");
        for (int i = 0; i < moments; i++) {
            run("what-if-back");
        }
    }

    /// In this window or in one that is open over it.
    private Node find(String id) {
        return Window.getWindows().reversed().stream().map(open -> open.getScene().lookup("#" + id)).filter(Objects::nonNull).findFirst()
                .orElseThrow(() -> new IllegalArgumentException("No object has the ID " + id));
    }

    private void press(KeyCode key) {
        Node owner = scene.getFocusOwner();
        Event.fireEvent(owner, new KeyEvent(KeyEvent.KEY_PRESSED, "", "", key, false, false, false, false));
        Event.fireEvent(owner, new KeyEvent(KeyEvent.KEY_RELEASED, "", "", key, false, false, false, false));
    }

    private void compareWith(Path earlier) {
        window.parts().modes().compare().compareWith(new Version(earlier.getFileName().toString(), () -> Opened.read(earlier)));
    }

    private void openLesson(String prefix) {
        Lessons.all().stream().filter(folder -> folder.name().startsWith(prefix)).findFirst().ifPresent(window.files()::openLesson);
    }

    private void selectLink(String captionPart) {
        var links = window.parts().area().canvas().model().links();
        links.drawn().stream().filter(link -> link.caption().contains(captionPart)).findFirst().ifPresent(links::select);
    }
}
