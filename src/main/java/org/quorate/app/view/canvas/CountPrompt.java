package org.quorate.app.view.canvas;

import java.util.List;
import java.util.function.Consumer;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.control.RadioButton;
import javafx.scene.control.TextField;
import javafx.scene.control.ToggleGroup;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.scene.layout.HBox;
import javafx.scene.layout.VBox;
import javafx.stage.Popup;
import org.quorate.app.widget.control.Buttons;
import org.quorate.app.widget.control.Labels;
import org.quorate.app.widget.control.Popups;
import org.quorate.compose.Offer;
import org.quorate.compose.Repetition;
import org.quorate.compose.Verdict;
import org.quorate.model.Numbers;

/// Asks how many objects to create, in a popup on the canvas.
final class CountPrompt {

    private final Popup popup = new Popup();
    private final TextField field = new TextField("2");
    private final ToggleGroup way = new ToggleGroup();
    private final Label refusal = Labels.wrapped("", "field-error");
    private final List<Repetition> ways;
    private final Consumer<Offer> then;

    /// @param ways at least one, the default first
    CountPrompt(String question, List<Repetition> ways, Consumer<Offer> then) {
        this.ways = ways;
        this.then = then;
        Label label = new Label(question);
        label.setLabelFor(field);
        field.setId("count-field");
        field.setPrefColumnCount(4);
        HBox line = new HBox(label, field, Buttons.of("Create", "mdi2p-plus", this::accept));
        line.getStyleClass().add("count-line");
        VBox box = new VBox(line);
        for (Repetition each : ways) {
            RadioButton button = new RadioButton(each.title());
            button.setToggleGroup(way);
            if (ways.size() > 1) {
                box.getChildren().add(button);
            }
        }
        way.selectToggle(way.getToggles().getFirst());
        refusal.setId("count-refusal");
        refusal.visibleProperty().bind(refusal.textProperty().isNotEmpty());
        refusal.managedProperty().bind(refusal.visibleProperty());
        box.getChildren().add(refusal);
        box.getStyleClass().addAll("count-prompt", "context-menu");
        box.addEventFilter(KeyEvent.KEY_PRESSED, this::key);
        popup.getContent().setAll(box);
        popup.setAutoHide(true);
    }

    void show(Node owner, double screenX, double screenY) {
        Popups.closeAtClickOn(owner, popup);
        popup.show(owner, screenX, screenY);
        field.requestFocus();
        field.selectAll();
    }

    void hide() {
        popup.hide();
    }

    private void key(KeyEvent event) {
        if (event.getCode() == KeyCode.ENTER) {
            event.consume();
            accept();
        } else if (event.getCode() == KeyCode.ESCAPE) {
            event.consume();
            hide();
        }
    }

    private void accept() {
        Repetition chosen = ways.get(way.getToggles().indexOf(way.getSelectedToggle()));
        Verdict verdict = Numbers.integer(field.getText().strip()).filter(count -> count >= 1 && count <= Repetition.MOST)
                .map(chosen.verdict()::apply).orElseGet(() -> Verdict.refused("Enter a number from 1 to " + Repetition.MOST));
        if (verdict instanceof Verdict.Offers offers) {
            hide();
            then.accept(offers.best());
        } else {
            refusal.setText(verdict.sentence() + ".");
        }
    }
}
