package org.quorate.app.mode.lesson;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.concurrent.TimeoutException;
import javafx.event.Event;
import javafx.scene.control.Label;
import javafx.scene.control.Menu;
import javafx.scene.control.MenuBar;
import org.quorate.app.Frames;
import org.quorate.app.TestWindow;

/// What tests of lessons do in the window.
public final class LessonRoom {

    private final TestWindow window;

    public LessonRoom(TestWindow window) {
        this.window = window;
    }

    /// Opens a lesson from the menu.
    public void open(String name) throws TimeoutException {
        Frames.after(() -> {
            Menu lessons = menu();
            Event.fireEvent(lessons, new Event(Menu.ON_SHOWING));
            lessons.getItems().stream().filter(item -> ("menu-lesson-" + name).equals(item.getId())).findFirst().orElseThrow().fire();
        });
        window.settle();
        Frames.until(() -> window.lookup("#lesson").tryQuery().isPresent());
        window.settle();
    }

    private Menu menu() {
        return window.lookup(".menu-bar").queryAs(MenuBar.class).getMenus().stream().flatMap(menu -> menu.getItems().stream())
                .filter(item -> "menu-lessons".equals(item.getId())).map(Menu.class::cast).findFirst().orElseThrow();
    }

    String points() {
        return window.lookup(".lesson-points").queryAs(Label.class).getText();
    }

    /// The texts of the present step.
    List<String> said() {
        return window.labels("#lesson-step .label");
    }

    void isSolved() throws TimeoutException {
        window.settle();
        Frames.until(() -> window.lookup("#lesson-following").tryQuery().isPresent());
        assertThat(window.home().resolve("lessons")).isNotEmptyFile();
    }
}
