package org.quorate.app.panel.status;

import java.util.List;
import java.util.Optional;
import javafx.geometry.Pos;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.Labeled;
import javafx.scene.layout.StackPane;
import org.quorate.app.panel.status.StatusItems.Line;
import org.quorate.app.widget.control.Icons;

/// An entry of the status bar: a button where it leads somewhere, plain text where it does not.
final class StatusItem extends StackPane {

    private final Button button = new Button();
    private final Label label = new Label();
    /// which icon is shown where; a new one is dear to style
    private List<Object> sign = List.of();

    StatusItem(String id) {
        setAlignment(Pos.CENTER_LEFT);
        button.setId(id);
        button.setMnemonicParsing(false);
        label.setId(id + "-text");
        button.getStyleClass().add("status-item");
        label.getStyleClass().add("status-item");
        label.setVisible(false);
        button.managedProperty().bind(button.visibleProperty());
        label.managedProperty().bind(label.visibleProperty());
        getChildren().addAll(button, label);
    }

    void show(Line line) {
        Optional<Runnable> leads = line.leads();
        setManaged(!line.text().isEmpty());
        Labeled shown = leads.isPresent() ? button : label;
        shown.setText(line.text());
        List<Object> wanted = List.of(shown, line.icon(), line.style());
        if (!wanted.equals(sign)) {
            sign = wanted;
            shown.setGraphic(line.icon().isEmpty() ? null : Icons.of(line.icon(), line.style()));
        }
        button.setVisible(leads.isPresent());
        label.setVisible(leads.isEmpty());
        button.setOnAction(_ -> leads.ifPresent(Runnable::run));
    }
}
