package org.quorate.app;

import static org.assertj.core.api.Assertions.assertThat;

import javafx.event.Event;
import javafx.scene.control.Menu;
import javafx.scene.control.MenuBar;
import javafx.scene.control.MenuItem;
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
        assertThat(window.lookup(".menu-bar").queryAs(MenuBar.class).getMenus().stream().flatMap(menu -> menu.getItems().stream())
                .filter(item -> "menu-compare-crm-simulate".equals(item.getId())))
                .singleElement().satisfies(item -> assertThat(item.getText()).contains("crm__simulate"));
    }
}
