package org.quorate.app.action;

import java.util.Arrays;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javafx.beans.value.ObservableValue;
import javafx.scene.Scene;
import javafx.scene.control.CheckMenuItem;
import javafx.scene.control.ContextMenu;
import javafx.scene.control.Menu;
import javafx.scene.control.MenuBar;
import javafx.scene.control.MenuItem;
import javafx.scene.control.SeparatorMenuItem;
import javafx.stage.Window;
import javafx.stage.WindowEvent;
import org.kordamp.ikonli.javafx.FontIcon;
import org.quorate.platform.OperatingSystem;

/// Makes menus out of actions.
public final class Menus {

    private final Actions actions;
    private final Map<Command, Menu> following = new EnumMap<>(Command.class);

    public Menus(Actions actions) {
        this.actions = actions;
    }

    /// Lets a menu follow the entry of a command.
    public void after(Command command, Menu menu) {
        following.put(command, menu);
    }

    /// All menus, with what is bound.
    public MenuBar bar(OperatingSystem system) {
        MenuBar bar = new MenuBar();
        Arrays.stream(MenuName.values()).map(this::menu).filter(menu -> !menu.getItems().isEmpty()).forEach(bar.getMenus()::add);
        if (system == OperatingSystem.MACOS) {
            bar.setUseSystemMenuBar(true);
            // A modal dialog does not block its owner's system menus.
            ObservableValue<Boolean> inactive = bar.sceneProperty().flatMap(Scene::windowProperty).flatMap(Window::focusedProperty)
                    .map(focused -> !focused).orElse(false);
            bar.getMenus().forEach(menu -> menu.disableProperty().bind(inactive));
        }
        return bar;
    }

    /// A context menu with some commands, a line between the sections.
    public ContextMenu context(List<List<Command>> sections) {
        ContextMenu menu = new ContextMenu();
        menu.addEventHandler(WindowEvent.WINDOW_SHOWING, _ -> addIcons(menu.getItems()));
        for (List<Command> section : sections) {
            if (!menu.getItems().isEmpty()) {
                menu.getItems().add(new SeparatorMenuItem());
            }
            section.forEach(command -> actions.find(command).ifPresent(action -> menu.getItems().add(item(action))));
        }
        return menu;
    }

    private Menu menu(MenuName name) {
        Menu menu = new Menu(name.title());
        menu.addEventHandler(Menu.ON_SHOWING, _ -> addIcons(menu.getItems()));
        Map<Command.Submenu, Menu> submenus = new LinkedHashMap<>();
        int section = 0;
        for (Action action : actions.all()) {
            Command command = action.command();
            if (command.menu() != name) {
                continue;
            }
            if (command.section() != section && !menu.getItems().isEmpty()) {
                menu.getItems().add(new SeparatorMenuItem());
            }
            section = command.section();
            holder(menu, submenus, command.submenu()).getItems().add(accelerated(action));
            Optional.ofNullable(following.get(action.command())).ifPresent(menu.getItems()::add);
        }
        return menu;
    }

    private static Menu holder(Menu menu, Map<Command.Submenu, Menu> submenus, Command.Submenu name) {
        return name == Command.Submenu.NONE ? menu : submenus.computeIfAbsent(name, _ -> {
            Menu submenu = new Menu(name.title());
            menu.getItems().add(submenu);
            return submenu;
        });
    }

    private static MenuItem accelerated(Action action) {
        MenuItem item = item(action);
        item.acceleratorProperty().bind(action.keys().map(keys -> keys.isEmpty() ? null : keys.getFirst()));
        return item;
    }

    private static MenuItem item(Action action) {
        MenuItem item = action.isToggle() ? toggle(action) : new MenuItem();
        item.setId("menu-" + action.command().id());
        item.setMnemonicParsing(false);
        item.textProperty().bind(action.textProperty());
        item.disableProperty().bind(action.enabledProperty().not());
        if (!action.isToggle()) {
            item.setUserData(action.command());
        }
        item.setOnAction(event -> action.run());
        return item;
    }

    /// Only when a menu opens: all of them would delay the start.
    private static void addIcons(List<MenuItem> items) {
        for (MenuItem item : items) {
            if (item instanceof Menu submenu) {
                addIcons(submenu.getItems());
            } else if (item.getGraphic() == null && item.getUserData() instanceof Command command) {
                command.icon().ifPresent(icon -> item.setGraphic(new FontIcon(icon)));
            }
        }
    }

    private static MenuItem toggle(Action action) {
        CheckMenuItem item = new CheckMenuItem();
        item.setSelected(action.onProperty().get());
        action.onProperty().subscribe(item::setSelected);
        item.selectedProperty().subscribe(selected -> item.setSelected(action.onProperty().get()));
        return item;
    }
}
