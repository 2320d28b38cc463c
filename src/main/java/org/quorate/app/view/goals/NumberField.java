package org.quorate.app.view.goals;

import java.util.Optional;
import javafx.geometry.Pos;
import javafx.scene.control.Label;
import javafx.scene.control.TextField;
import javafx.scene.layout.HBox;
import org.quorate.app.panel.inspector.editor.Codec;

/// An optional number with its label.
final class NumberField extends HBox {

    private final TextField field = new TextField();
    private final String label;
    private final Codec<Optional<Integer>> codec;

    NumberField(String id, String label, String prompt, Codec<Integer> number, Optional<Integer> value) {
        super(8);
        this.label = label;
        codec = number.optional();
        field.setId(id);
        field.setPromptText(prompt);
        field.setText(value.map(String::valueOf).orElse(""));
        field.setPrefWidth(220);
        Label name = new Label(label);
        name.setLabelFor(field);
        name.setMinWidth(240);
        setAlignment(Pos.CENTER_LEFT);
        getChildren().addAll(name, field);
    }

    /// @throws IllegalArgumentException with a sentence for the user
    Optional<Integer> value() {
        try {
            return codec.read().apply(field.getText().strip());
        } catch (IllegalArgumentException invalid) {
            throw new IllegalArgumentException(label + ": " + invalid.getMessage(), invalid);
        }
    }
}
