package org.quorate.app.view.canvas;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import javafx.scene.control.ContextMenu;
import javafx.scene.control.MenuItem;
import javafx.scene.control.SeparatorMenuItem;
import org.kordamp.ikonli.javafx.FontIcon;
import org.quorate.app.action.Action;
import org.quorate.app.action.Actions;
import org.quorate.app.action.Command;
import org.quorate.app.action.Menus;
import org.quorate.app.panel.fencing.FencingCommand;
import org.quorate.app.widget.control.Popups;
import org.quorate.compose.drop.ContextActions;
import org.quorate.model.ElementId;

/// The canvas' context menu: first what is usually done with such an element in a cluster, then what can be done with any selection.
final class CanvasMenu {

    private static final List<List<Command>> SECTIONS = List.of(
            List.of(Command.RENAME, Command.CONNECT, Command.CABLE, Command.FOLD, Command.LOCK, Command.RELEASE_LINE),
            List.of(Command.MAKE_CLONE, Command.MAKE_PROMOTABLE, Command.MAKE_SINGLE, Command.MAKE_VM, Command.MAKE_HOST),
            List.of(Command.COLOCATE_SELECTED, Command.ORDER_SELECTED, Command.TAG_SELECTED), Menus.EXPORTS,
            List.of(Command.CUT, Command.COPY, Command.PASTE, Command.DUPLICATE, Command.DELETE));

    private final CanvasView view;
    private final Actions actions;
    private final ContextMenu menu = new ContextMenu();

    CanvasMenu(CanvasView view, Actions actions) {
        this.view = view;
        Popups.closeAtClickOn(view, menu);
        this.actions = actions;
        menu.setId("canvas-menu");
        Choices.closeOnEscape(menu);
    }

    void show(double screenX, double screenY) {
        actions.refresh();
        menu.getItems().setAll(deeds());
        actions.find(Command.FENCE_ALL).filter(action -> action.enabledProperty().get() && view.model().selection().elements().stream()
                .anyMatch(element -> FencingCommand.concerns(element, view.model().session().facts())))
                .ifPresent(action -> menu.getItems().add(item(action)));
        for (List<Command> section : SECTIONS) {
            List<MenuItem> items = section.stream().flatMap(command -> actions.find(command).stream())
                    .filter(action -> action.enabledProperty().get()).map(CanvasMenu::item).toList();
            if (!items.isEmpty() && !menu.getItems().isEmpty()) {
                menu.getItems().add(new SeparatorMenuItem());
            }
            menu.getItems().addAll(items);
        }
        menu.show(view, screenX, screenY);
    }

    private List<MenuItem> deeds() {
        Optional<ElementId> only = view.model().selection().primary().filter(_ -> view.model().selection().ids().size() == 1);
        if (only.isEmpty()) {
            return List.of();
        }
        List<MenuItem> items = new ArrayList<>();
        for (ContextActions.Deed deed : ContextActions.of(view.model().session().design(), view.model().session().facts(), only.get())) {
            MenuItem item = new MenuItem(deed.words());
            item.setId("deed-" + deed.item().name().toLowerCase(Locale.ROOT));
            item.setOnAction(_ -> view.insert(deed.item()));
            items.add(item);
        }
        actions.find(Command.FAIL_SELECTION).filter(action -> action.enabledProperty().get()).map(CanvasMenu::item).ifPresent(items::add);
        return items;
    }

    private static MenuItem item(Action action) {
        MenuItem item = new MenuItem(action.textProperty().get());
        item.setId("menu-" + action.command().id());
        action.command().icon().ifPresent(icon -> item.setGraphic(new FontIcon(icon)));
        action.keys().getValue().stream().findFirst().ifPresent(item::setAccelerator);
        item.setOnAction(_ -> action.run());
        return item;
    }
}
