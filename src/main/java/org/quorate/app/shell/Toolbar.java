package org.quorate.app.shell;

import atlantafx.base.controls.Spacer;
import java.util.ArrayList;
import java.util.List;
import javafx.css.PseudoClass;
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
import org.quorate.app.widget.control.Hints;

/// The bar below the menus. In a narrow window, the search and the views become icons.
public final class Toolbar extends HBox {

    private static final double SEARCH_FITS = 1270;
    private static final double VIEW_NAMES_FIT = 1150;

    private final Actions actions;

    public Toolbar(Actions actions, Node views) {
        this.actions = actions;
        getStyleClass().add("toolbar");
        setMinWidth(0);
        section(buttons(Command.NEW, Command.OPEN, Command.SAVE));
        section(buttons(Command.UNDO, Command.REDO));
        getChildren().addAll(views, new Spacer());
        for (Command command : List.of(Command.WHAT_IF_MODE, Command.PRESENT, Command.EXPORT, Command.COMMAND_PALETTE)) {
            actions.find(command).map(Toolbar::worded).ifPresent(getChildren()::add);
        }
        widthProperty().subscribe(width -> {
            pseudoClassStateChanged(PseudoClass.getPseudoClass("narrow"), width.doubleValue() < VIEW_NAMES_FIT);
            pseudoClassStateChanged(PseudoClass.getPseudoClass("tight"), width.doubleValue() < SEARCH_FITS);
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
        ButtonBase button = new Button();
        button.setId("tool-" + action.command().id());
        button.getStyleClass().addAll("flat", "icon-button");
        button.setGraphic(new FontIcon(action.command().icon().orElseThrow()));
        Hints.on(button, () -> hint(action));
        button.accessibleTextProperty().bind(action.textProperty());
        button.setFocusTraversable(false);
        wire(button, action);
        return button;
    }

    private static ButtonBase worded(Action action) {
        ButtonBase button = action.isToggle() ? toggle(action) : new Button();
        button.setText(action.command().text());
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

    private static String hint(Action action) {
        return (action.textProperty().get() + "  " + action.keyText()).strip();
    }

    private static Separator line() {
        return new Separator(Orientation.VERTICAL);
    }
}
