package org.quorate.app.shell;

import atlantafx.base.controls.Spacer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import javafx.beans.property.ReadOnlyDoubleProperty;
import javafx.beans.value.ObservableValue;
import javafx.geometry.Orientation;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.ButtonBase;
import javafx.scene.control.Separator;
import javafx.scene.control.ToggleButton;
import javafx.scene.layout.HBox;
import org.kordamp.ikonli.javafx.FontIcon;
import org.quorate.app.action.Action;
import org.quorate.app.action.Actions;
import org.quorate.app.action.Command;
import org.quorate.app.action.KeyNames;
import org.quorate.app.control.Buttons;
import org.quorate.app.control.Hints;

/// The bar below the menus. What the window has no room for becomes smaller: the search field and the
/// views become icons; every command is in the menus too.
public final class Toolbar extends HBox {

    private static final double ARRANGE_FITS = 1580;
    private static final double SEARCH_FITS = 1460;
    private static final double VIEW_NAMES_FIT = 1270;

    private final Actions actions;

    /// @param arranging whether the present view has buttons for arranging
    public Toolbar(Actions actions, ReadOnlyDoubleProperty zoom, Node views, ObservableValue<Boolean> arranging) {
        this.actions = actions;
        getStyleClass().add("toolbar");
        setMinWidth(0);
        List<Node> arrange = buttons(Command.ALIGN_LEFT, Command.DISTRIBUTE_ACROSS, Command.SNAP);
        Button search = search();
        section(buttons(Command.NEW, Command.OPEN, Command.SAVE));
        section(buttons(Command.UNDO, Command.REDO));
        section(buttons(Command.CONNECT, Command.INSERT_NOTE));
        getChildren().addAll(views, line());
        actions.find(Command.WHAT_IF_MODE).ifPresent(action -> getChildren().add(worded(action, "What-if")));
        actions.find(Command.EXPORT).ifPresent(action -> getChildren().add(worded(action, "Export")));
        getChildren().addAll(arrange);
        getChildren().addAll(new Spacer(), search);
        getChildren().addAll(zoom(zoom).stream().toList());
        Runnable showArrange = () -> arrange.forEach(button -> present(button, getWidth() >= ARRANGE_FITS && arranging.getValue()));
        arranging.subscribe(showArrange);
        widthProperty().subscribe(width -> {
            showArrange.run();
            pseudoClassStateChanged(javafx.css.PseudoClass.getPseudoClass("narrow"), width.doubleValue() < VIEW_NAMES_FIT);
            search.setText(width.doubleValue() >= SEARCH_FITS ? "Find or run" : "");
            search.pseudoClassStateChanged(javafx.css.PseudoClass.getPseudoClass("icon-only"), width.doubleValue() < SEARCH_FITS);
        });
    }

    private void section(List<Node> buttons) {
        if (!buttons.isEmpty()) {
            getChildren().addAll(buttons);
            getChildren().add(line());
        }
    }

    private List<Node> buttons(Command... commands) {
        List<Node> buttons = new ArrayList<>();
        for (Command command : commands) {
            actions.find(command).ifPresent(action -> buttons.add(iconButton(action)));
        }
        return buttons;
    }

    private static ButtonBase iconButton(Action action) {
        ButtonBase button = action.isToggle() ? toggle(action) : new Button();
        button.setId("tool-" + action.command().id());
        button.getStyleClass().addAll("flat", "icon-button");
        button.setGraphic(new FontIcon(action.command().icon().orElseThrow()));
        Hints.on(button, () -> hint(action));
        button.accessibleTextProperty().bind(action.textProperty());
        button.setFocusTraversable(false);
        wire(button, action);
        return button;
    }

    private static ButtonBase worded(Action action, String word) {
        ButtonBase button = action.isToggle() ? toggle(action) : new Button();
        button.setText(word);
        button.setGraphic(new FontIcon(action.command().icon().orElseThrow()));
        button.setId("tool-" + action.command().id());
        Hints.on(button, () -> hint(action));
        button.setMinWidth(USE_PREF_SIZE);
        wire(button, action);
        return button;
    }

    private static void wire(ButtonBase button, Action action) {
        button.disableProperty().bind(action.enabledProperty().not());
        button.setOnAction(event -> action.run());
    }

    private static ToggleButton toggle(Action action) {
        ToggleButton button = new ToggleButton();
        action.onProperty().subscribe(button::setSelected);
        button.selectedProperty().subscribe(selected -> button.setSelected(action.onProperty().get()));
        return button;
    }

    private Button search() {
        Button search = Buttons.of("Find or run", "mdi2m-magnify", () -> actions.run(Command.COMMAND_PALETTE));
        search.setId("tool-search");
        search.getStyleClass().add("search-button");
        search.setAccessibleText("Find an object or run a command");
        Hints.on(search, "Find an object or run a command  " + KeyNames.of(Command.COMMAND_PALETTE));
        return search;
    }

    private Optional<HBox> zoom(ReadOnlyDoubleProperty zoom) {
        return actions.find(Command.ZOOM_OUT).map(out -> {
            Button fit = Buttons.of("Fit", () -> actions.run(Command.FIT));
            fit.setId("tool-fit");
            fit.getStyleClass().addAll("flat", "zoom-value");
            fit.setFocusTraversable(false);
            Hints.on(fit, () -> "%s (now %d %%)  %s".formatted(Command.FIT.text(), Math.round(zoom.get() * 100), actions.get(Command.FIT).keyText()));
            HBox group = new HBox(iconButton(out), fit, iconButton(actions.get(Command.ZOOM_IN)));
            group.getStyleClass().add("zoom");
            return group;
        });
    }

    private static String hint(Action action) {
        return (action.textProperty().get() + "  " + action.keyText()).strip();
    }

    private static void present(Node node, boolean present) {
        node.setVisible(present);
        node.setManaged(present);
    }

    private static Separator line() {
        return new Separator(Orientation.VERTICAL);
    }
}
