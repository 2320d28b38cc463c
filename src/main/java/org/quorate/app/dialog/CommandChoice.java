package org.quorate.app.dialog;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javafx.application.Platform;
import javafx.scene.Scene;
import javafx.scene.control.Button;
import javafx.scene.control.DialogPane;
import javafx.scene.layout.VBox;
import org.kordamp.ikonli.javafx.FontIcon;
import org.quorate.app.action.Action;
import org.quorate.app.action.Actions;
import org.quorate.app.action.Command;
import org.quorate.app.widget.control.Labels;
import org.quorate.app.widget.control.StartButton;

/// Shows the choices of Import, and runs the one that the user picks.
public final class CommandChoice {

    private static final double WIDTH = 460;

    private final Actions actions;
    private final Dialogs dialogs;

    public CommandChoice(Actions actions, Dialogs dialogs) {
        this.actions = actions;
        this.dialogs = dialogs;
    }

    /// @param explanations one line for each command of the submenu that the dialog offers
    public void ask(Command.Submenu submenu, Map<Command, String> explanations) {
        List<Action> picked = new ArrayList<>();
        VBox choices = new VBox(8);
        choices.setPrefWidth(WIDTH);
        for (Command command : submenu.commands()) {
            String explanation = explanations.get(command);
            if (explanation != null) {
                Action action = actions.get(command);
                choices.getChildren().add(button(action, explanation, () -> {
                    picked.add(action);
                    Optional.ofNullable(choices.getScene()).map(Scene::getWindow).ifPresent(window -> window.hide());
                }));
            }
        }
        Platform.runLater(() -> focusFirst(choices));
        dialogs.choose(submenu.title(), choices, List.of("Cancel"));
        picked.forEach(Action::run);
    }

    /// Enter picks the focused choice, instead of the dialog's only button.
    private static void focusFirst(VBox choices) {
        if (choices.getScene() != null && choices.getScene().lookup("#dialog") instanceof DialogPane pane) {
            ((Button) pane.lookupButton(pane.getButtonTypes().getFirst())).setDefaultButton(false);
            choices.getChildren().getFirst().requestFocus();
        }
    }

    private static Button button(Action action, String explanation, Runnable pick) {
        Command command = action.command();
        Button button = new StartButton(new FontIcon(command.icon().orElseThrow()), command.text(), explanation,
                Labels.of(action.keyText(), "start-detail"), pick);
        button.setId("choice-" + command.id());
        button.setAccessibleText(command.text() + ", " + explanation);
        button.setDisable(!action.enabledProperty().get());
        button.focusedProperty().subscribe(focused -> {
            button.setDefaultButton(focused);
            button.getStyleClass().remove("accent");
            if (focused) {
                button.getStyleClass().add("accent");
            }
        });
        return button;
    }
}
