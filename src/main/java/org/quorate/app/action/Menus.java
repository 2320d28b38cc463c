package org.quorate.app.action;

import java.util.EnumMap;
import java.util.List;
import java.util.Map;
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
    private final Map<Command, List<Menu>> following = new EnumMap<>(Command.class);

    public Menus(Actions actions) {
        this.actions = actions;
    }

    /// Lets menus follow the entry of a command.
    public void after(Command command, Menu... menus) {
        following.put(command, List.of(menus));
    }

    /// All menus, with what is bound.
    public MenuBar bar(OperatingSystem system) {
        MenuBar bar = new MenuBar();
        MenuLayout.MENUS.stream().map(this::menu).forEach(bar.getMenus()::add);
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

    private Menu menu(MenuLayout.Group group) {
        Menu menu = new Menu(group.title());
        menu.addEventHandler(Menu.ON_SHOWING, _ -> addIcons(menu.getItems()));
        for (MenuLayout.Row row : group.rows()) {
            switch (row) {
                case MenuLayout.Line _ -> menu.getItems().add(new SeparatorMenuItem());
                case MenuLayout.Group inner -> menu.getItems().add(menu(inner));
                case MenuLayout.Item(Command command) -> {
                    actions.find(command).map(Menus::accelerated).ifPresent(menu.getItems()::add);
                    menu.getItems().addAll(following.getOrDefault(command, List.of()));
                }
            }
        }
        return menu;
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
