package org.quorate.app.shell;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import javafx.application.Platform;
import javafx.beans.Observable;
import javafx.beans.binding.Bindings;
import javafx.beans.value.ObservableValue;
import javafx.geometry.Pos;
import javafx.scene.control.Label;
import javafx.scene.control.MenuButton;
import javafx.scene.control.RadioMenuItem;
import javafx.scene.control.ToggleButton;
import javafx.scene.layout.HBox;
import org.controlsfx.control.SegmentedButton;
import org.kordamp.ikonli.javafx.FontIcon;
import org.quorate.app.action.Action;
import org.quorate.app.action.Actions;
import org.quorate.app.action.Command;
import org.quorate.app.widget.control.Hints;
import org.quorate.app.widget.control.Labels;

/// The toolbar's buttons for the views, and the drop-down with the choices of the present view, if any of them applies.
public final class ViewSwitch extends HBox {

    private static final double CHOICE_WIDTH = 194;

    private final Actions actions;
    private final MenuButton choices = new MenuButton();
    private final Map<RadioMenuItem, Action> items = new LinkedHashMap<>();
    private final Label title = Labels.of("", "muted");

    /// @param views  the commands that switch views
    /// @param choice the submenu whose commands the drop-down lists
    public ViewSwitch(Actions actions, List<Command> views, ObservableValue<Command.Submenu> choice) {
        super(12);
        this.actions = actions;
        setAlignment(Pos.CENTER_LEFT);
        SegmentedButton buttons = new SegmentedButton();
        buttons.getStyleClass().add("segments");
        buttons.setMinWidth(USE_PREF_SIZE);
        Runnable showView = () -> {
            for (int i = 0; i < views.size(); i++) {
                buttons.getButtons().get(i).setSelected(actions.get(views.get(i)).onProperty().get());
            }
        };
        views.forEach(command -> buttons.getButtons().add(button(actions.get(command), showView)));
        choices.setId("tool-choice");
        choices.managedProperty().bind(choices.visibleProperty());
        choices.visibleProperty().bind(choices.disableProperty().not());
        choices.setGraphic(title);
        choices.setGraphicTextGap(8);
        choices.setPrefWidth(CHOICE_WIDTH);
        choices.setMinWidth(CHOICE_WIDTH * 0.7);
        title.setMinWidth(USE_PREF_SIZE);
        getChildren().addAll(buttons, choices);
        actions.all().stream().filter(Action::isToggle).forEach(action -> action.onProperty().subscribe(this::showChosen));
        choice.subscribe(this::list);
    }

    /// One button is on, and stays on at a second click. The arrow keys go to the next one.
    ///
    /// @param showView selects the button of the present view, which may have refused to leave
    private static ToggleButton button(Action action, Runnable showView) {
        ToggleButton button = new ToggleButton(action.command().text(), new FontIcon(action.command().icon().orElseThrow()));
        button.setId("tool-" + action.command().id());
        button.getStyleClass().setAll("segment", "view-segment");
        Hints.on(button, () -> (action.command().text() + " view  " + action.keyText()).strip());
        button.disableProperty().bind(action.enabledProperty().not());
        action.onProperty().subscribe(on -> button.setSelected(on || button.isSelected()));
        button.selectedProperty().subscribe(selected -> {
            if (selected && !action.onProperty().get()) {
                action.run();
                Platform.runLater(showView);
            }
        });
        button.setOnAction(_ -> showView.run());
        return button;
    }

    private void list(Command.Submenu submenu) {
        title.setText(submenu.title());
        items.clear();
        for (Action action : actions.all().stream()
                .filter(each -> each.isToggle() && submenu != Command.Submenu.NONE && each.command().submenu() == submenu).toList()) {
            RadioMenuItem item = new RadioMenuItem(action.command().text());
            item.setId("tool-" + action.command().id());
            item.disableProperty().bind(action.enabledProperty().not());
            item.visibleProperty().bind(action.onProperty().map(on -> on || action.command().isListed()));
            items.put(item, action);
            item.setOnAction(_ -> {
                action.run();
                showChosen();
            });
        }
        choices.getItems().setAll(items.keySet());
        choices.disableProperty().bind(Bindings.createBooleanBinding(() -> items.keySet().stream().allMatch(RadioMenuItem::isDisable),
                items.keySet().stream().map(RadioMenuItem::disableProperty).toArray(Observable[]::new)));
        showChosen();
    }

    private void showChosen() {
        items.forEach((item, action) -> item.setSelected(action.onProperty().get()));
        items.keySet().stream().filter(RadioMenuItem::isSelected).findFirst().ifPresent(item -> choices.setText(item.getText()));
    }
}
