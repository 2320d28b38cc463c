package org.quorate.app.action;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import javafx.scene.Scene;
import javafx.scene.control.Menu;
import javafx.scene.control.MenuBar;
import javafx.scene.control.TextField;
import javafx.scene.input.KeyCode;
import javafx.scene.layout.VBox;
import javafx.stage.Stage;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.quorate.app.Frames;
import org.quorate.app.Stages;
import org.quorate.platform.OperatingSystem;
import org.testfx.api.FxRobot;
import org.testfx.framework.junit5.ApplicationExtension;
import org.testfx.framework.junit5.Start;

/// The underlined letters open the menus and run their entries.
@ExtendWith(ApplicationExtension.class)
class MenuKeysTest {

    private final List<Command> runs = new CopyOnWriteArrayList<>();
    private Stage stage;
    private MenuBar bar;
    private TextField field;

    @Start
    private void start(Stage shown) {
        stage = shown;
        Actions actions = new Actions(new Keys(Map.of()));
        for (Command command : List.of(Command.SAVE, Command.THEME_LIGHT, Command.THEME_DARK)) {
            actions.bind(command, () -> runs.add(command));
        }
        bar = new Menus(actions).bar(OperatingSystem.LINUX);
        field = new TextField();
        Stages.show(stage, new Scene(new VBox(bar, field), 600, 300));
        field.requestFocus();
    }

    @AfterEach
    void hide() {
        Frames.after(stage::hide);
    }

    @Test
    void altFOpensFileAndALetterRunsAnEntryWithoutTypingIt(FxRobot robot) {
        robot.push(KeyCode.ALT, KeyCode.F);
        Frames.pass();
        assertThat(bar.getMenus().getFirst().isShowing()).isTrue();
        robot.push(KeyCode.S);
        Frames.pass();
        assertThat(runs).containsExactly(Command.SAVE);
        assertThat(bar.getMenus()).noneMatch(Menu::isShowing);
        assertThat(field.getText()).isEmpty();
    }

    @Test
    void aLetterOpensASubmenu(FxRobot robot) {
        robot.push(KeyCode.ALT, KeyCode.V);
        Frames.pass();
        robot.push(KeyCode.T);
        Frames.pass();
        assertThat(robot.lookup("#menu-theme-dark").tryQuery()).isPresent();
        robot.push(KeyCode.D);
        Frames.pass();
        assertThat(runs).containsExactly(Command.THEME_DARK);
        assertThat(robot.lookup("#menu-theme-dark").tryQuery()).isEmpty();
        assertThat(bar.getMenus()).noneMatch(Menu::isShowing);
    }
}
