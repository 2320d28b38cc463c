package org.quorate.app;

import static org.assertj.core.api.Assertions.assertThat;

import javafx.event.Event;
import javafx.scene.control.Menu;
import javafx.scene.control.MenuBar;
import javafx.scene.control.MenuItem;
import javafx.scene.layout.Region;
import javafx.scene.text.Text;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.quorate.app.action.Action;
import org.quorate.app.action.Command;

/// The commands of the whole window.
@ExtendWith(WindowExtension.class)
class WindowCommandsTest {

    @Test
    void everyCommandDoesSomething(TestWindow window) {
        assertThat(window.actions().all()).extracting(Action::command).containsExactlyInAnyOrder(Command.values());
    }

    @Test
    void aMenuGetsItsIconsWhenItOpens(TestWindow window) {
        Menu file = window.lookup(".menu-bar").queryAs(MenuBar.class).getMenus().getFirst();
        MenuItem save = file.getItems().stream().filter(item -> "menu-save".equals(item.getId())).findFirst().orElseThrow();
        window.interact(() -> save.setGraphic(null));

        // to show it would leave the keys of the tests' one window with the menu bar
        window.interact(() -> Event.fireEvent(file, new Event(Menu.ON_SHOWING)));

        assertThat(save.getGraphic()).isNotNull();
    }

    @Test
    void anUnderscoreIsNoMnemonic(TestWindow window) {
        Menu whatIf = window.lookup(".menu-bar").queryAs(MenuBar.class).getMenus().get(4);
        Frames.after(whatIf::show);
        assertThat(window.lookup("#menu-compare-crm-simulate .text").queryAllAs(Text.class)).extracting(Text::getText)
                .contains("Compare with crm_simulate");
        assertThat(window.lookup(".context-menu").queryAllAs(Region.class)).as("a shadow is a white frame without a compositor")
                .isNotEmpty()
                .allMatch(menu -> menu.getEffect() == null);
        Frames.after(whatIf::hide);
    }
}
