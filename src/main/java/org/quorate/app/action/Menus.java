package org.quorate.app.action;

import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import javafx.beans.value.ObservableValue;
import javafx.scene.Scene;
import javafx.scene.control.CheckMenuItem;
import javafx.scene.control.ContextMenu;
import javafx.scene.control.Menu;
import javafx.scene.control.MenuBar;
import javafx.scene.control.MenuItem;
import javafx.scene.control.SeparatorMenuItem;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyCodeCombination;
import javafx.scene.input.KeyCombination;
import javafx.stage.Window;
import javafx.stage.WindowEvent;
import org.kordamp.ikonli.javafx.FontIcon;
import org.quorate.platform.OperatingSystem;

/// Makes menus out of actions.
public final class Menus {

    /// The section of each context menu that exports its objects.
    public static final List<Command> EXPORTS = List.of(Command.EXPORT_SELECTION_PCS, Command.EXPORT_SELECTION_CIB);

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
        } else {
            underline(bar.getMenus(), actions.all().stream().flatMap(action -> action.keys().getValue().stream()).collect(Collectors.toSet()));
        }
        return bar;
    }

    /// Gives mnemonics to the entries of a menu and of its submenus, except to lists of files and lessons.
    ///
    /// @param shortcuts the keys of the commands, which no mnemonic may take
    private void underline(List<? extends MenuItem> items, Set<KeyCombination> shortcuts) {
        List<? extends MenuItem> entries = items.stream().filter(item -> !(item instanceof SeparatorMenuItem)).toList();
        Mnemonics mnemonics = new Mnemonics(entries.stream().map(MenuItem::getText).toList(), letter -> isFree(letter, shortcuts));
        for (int i = 0; i < entries.size(); i++) {
            int entry = i;
            MenuItem item = entries.get(i);
            if (item.getProperties().get(Action.class) instanceof Action action) {
                item.textProperty().bind(action.textProperty().map(text -> mnemonics.marked(entry, text)));
            } else {
                item.setText(mnemonics.marked(entry, item.getText()));
            }
            item.setMnemonicParsing(true);
            MenuLetters.enableAround(item);
            if (item instanceof Menu menu && following.values().stream().noneMatch(lists -> lists.contains(menu))) {
                underline(menu.getItems(), shortcuts);
            }
        }
    }

    private static boolean isFree(char letter, Set<KeyCombination> shortcuts) {
        KeyCode code = KeyCode.getKeyCode(String.valueOf(letter));
        return code != null && !shortcuts.contains(new KeyCodeCombination(code, KeyCombination.ALT_DOWN));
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
        item.getProperties().put(Action.class, action);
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
