package org.quorate.app.shell;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import javafx.beans.property.SimpleObjectProperty;
import javafx.scene.Scene;
import javafx.scene.control.MenuButton;
import javafx.scene.control.MenuItem;
import javafx.scene.control.ToggleButton;
import javafx.scene.layout.Pane;
import javafx.stage.Stage;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.quorate.app.Frames;
import org.quorate.app.Stages;
import org.quorate.app.action.Actions;
import org.quorate.app.action.Command;
import org.quorate.app.action.Handler;
import org.quorate.app.action.Keys;
import org.quorate.app.widget.theme.Theme;
import org.quorate.app.widget.theme.Themes;
import org.testfx.api.FxRobot;
import org.testfx.framework.junit5.ApplicationExtension;
import org.testfx.framework.junit5.Start;

@ExtendWith(ApplicationExtension.class)
class ToolbarTest {

    private static final List<Command> OVERLAYS = List.of(Command.OVERLAY_NONE, Command.OVERLAY_POWER, Command.OVERLAY_QUORUM);

    private static final List<Command> VIEWS = List.of(Command.VIEW_HARDWARE, Command.VIEW_SERVICES);

    private final Actions actions = new Actions(new Keys(Map.of()));
    private final List<Command> runs = new ArrayList<>();
    private Command overlay = Command.OVERLAY_NONE;
    private Command view = Command.VIEW_HARDWARE;
    private Stage stage;

    @Start
    private void start(Stage shown) {
        stage = shown;
        OVERLAYS.forEach(command -> actions.bind(command, Handler.toggle(() -> overlay == command, () -> {
            overlay = command;
            runs.add(command);
        })));
        VIEWS.forEach(command -> actions.bind(command, Handler.toggle(() -> view == command, () -> {
            view = command;
            runs.add(command);
        })));
        Toolbar toolbar = new Toolbar(actions, new ViewSwitch(actions, VIEWS, new SimpleObjectProperty<>(Command.Submenu.OVERLAY)));
        toolbar.setMinWidth(1500);
        Scene scene = new Scene(new Pane(toolbar), 1000, 60);
        new Themes(Theme.LIGHT).dress(scene);
        Stages.show(stage, scene);
    }

    @AfterEach
    void hide() {
        Frames.after(stage::hide);
    }

    private static List<String> chosen(FxRobot robot) {
        return robot.lookup(".segment").queryAllAs(ToggleButton.class).stream().filter(ToggleButton::isSelected).map(ToggleButton::getText)
                .toList();
    }

    @Test
    void oneViewIsOnHoweverItIsChosen(FxRobot robot) {
        assertThat(chosen(robot)).containsExactly("Hardware");
        robot.clickOn("#tool-view-services");
        robot.clickOn("#tool-view-services");
        assertThat(chosen(robot)).as("a second click leaves it on").containsExactly("Services");
        Frames.after(() -> actions.run(Command.VIEW_HARDWARE));
        assertThat(chosen(robot)).as("chosen in the menu").containsExactly("Hardware");
        assertThat(runs).containsExactly(Command.VIEW_SERVICES, Command.VIEW_HARDWARE);
    }

    @Test
    void theDropDownListsTheOverlaysAndNamesTheChosenOne(FxRobot robot) {
        MenuButton choices = robot.lookup("#tool-choice").query();
        assertThat(choices.getItems()).filteredOn(MenuItem::isVisible).extracting(MenuItem::getText).containsExactly("None", "Power");
        Frames.after(choices.getItems().get(1)::fire);
        assertThat(choices.getText()).isEqualTo("Power");
        Frames.after(() -> actions.run(Command.OVERLAY_QUORUM));
        assertThat(choices.getText()).isEqualTo("Quorum");
        assertThat(choices.getItems()).as("another overlay is listed while it is on").allMatch(MenuItem::isVisible);
        assertThat(runs).containsExactly(Command.OVERLAY_POWER, Command.OVERLAY_QUORUM);
    }
}
