package org.quorate.app.widget.assumption;

import java.util.List;
import java.util.function.Consumer;
import javafx.scene.Node;
import javafx.scene.control.Hyperlink;
import javafx.scene.control.TextField;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;
import org.quorate.analysis.unknown.Gap;
import org.quorate.app.widget.control.Buttons;
import org.quorate.app.widget.control.Icons;
import org.quorate.app.widget.control.Labels;
import org.quorate.compose.Assumption;
import org.quorate.model.edit.Edit;

/// Lists what a prediction takes for something because nobody says it. What is told there becomes part of the design.
public final class AssumptionFields extends VBox {

    private final Consumer<Edit> commit;
    private List<Gap> shown = List.of();

    /// @param commit changes the design
    public AssumptionFields(Consumer<Edit> commit) {
        this.commit = commit;
        getStyleClass().add("assumptions");
    }

    /// Takes no room when there are none.
    public void show(List<Gap> gaps) {
        if (!gaps.equals(shown)) {
            shown = List.copyOf(gaps);
            getChildren().setAll(gaps.stream().map(this::row).toList());
        }
        setVisible(!gaps.isEmpty());
        setManaged(!gaps.isEmpty());
    }

    private Node row(Gap gap) {
        VBox words = new VBox(Labels.wrapped(gap.text(), "assumption"));
        HBox line = new HBox(Icons.of("mdi2h-help-circle-outline", "unknown-icon"), words);
        line.getStyleClass().add("assumption-words");
        VBox row = new VBox(line);
        Assumption.named(gap.option()).ifPresent(known -> {
            Hyperlink tell = new Hyperlink("Change this assumption…");
            tell.setId("tell-" + known.option());
            tell.setMinWidth(USE_PREF_SIZE);
            tell.setAccessibleText("Set " + known.option());
            tell.setOnAction(_ -> {
                words.getChildren().remove(tell);
                TextField field = field(known, row);
                field.requestFocus();
            });
            words.getChildren().add(tell);
        });
        return row;
    }

    private TextField field(Assumption assumption, VBox row) {
        TextField value = new TextField();
        value.setId("assume-" + assumption.option());
        value.setPromptText(assumption.text());
        value.setAccessibleText(assumption.option() + ": " + assumption.text());
        HBox.setHgrow(value, Priority.ALWAYS);
        value.setOnAction(_ -> tell(assumption, value.getText(), row));
        HBox line = new HBox(value, Buttons.of("Set", () -> tell(assumption, value.getText(), row)));
        line.getStyleClass().add("field-line");
        row.getChildren().add(line);
        return value;
    }

    private void tell(Assumption assumption, String value, VBox row) {
        row.getChildren().removeIf(node -> node.getStyleClass().contains("field-error"));
        try {
            if (value.isBlank() && assumption != Assumption.SBD_DEVICE) {
                throw new IllegalArgumentException("Enter a value.");
            }
            commit.accept(assumption.of(value));
        } catch (IllegalArgumentException unfit) {
            row.getChildren().add(Labels.wrapped(String.valueOf(unfit.getMessage()), "field-error"));
        }
    }
}
