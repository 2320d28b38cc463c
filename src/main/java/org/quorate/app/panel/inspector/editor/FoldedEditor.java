package org.quorate.app.panel.inspector.editor;

import java.util.Optional;
import java.util.function.Function;
import javafx.scene.control.Button;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;
import org.jspecify.annotations.Nullable;
import org.quorate.app.widget.control.Icons;

/// Edits something large: one line says what it is, and the fields come when they are asked for.
public final class FoldedEditor<T> implements Editor<T> {

    private final EditorType<T> type;
    private final Function<T, String> words;
    private final FormContext context;
    private final Changes<T> changes;
    private final Button line = new Button();
    private final VBox node = new VBox(line);
    private @Nullable Editor<T> inner;
    private @Nullable T value;

    private FoldedEditor(EditorType<T> type, Function<T, String> words, FormContext context, Changes<T> changes) {
        this.type = type;
        this.words = words;
        this.context = context;
        this.changes = changes;
        line.getStyleClass().setAll("folded-line");
        line.setMnemonicParsing(false);
        line.setWrapText(true);
        line.setMaxWidth(Double.MAX_VALUE);
        line.setOnAction(event -> fold(node.getChildren().size() > 1));
        node.getStyleClass().add("folded-editor");
        fold(true);
    }

    /// @param words one line for a value
    public static <T> EditorType<T> of(EditorType<T> type, Function<T, String> words) {
        return (context, changes) -> new FoldedEditor<>(type, words, context, changes);
    }

    private void fold(boolean folded) {
        line.setGraphic(Icons.of(folded ? "mdi2c-chevron-right" : "mdi2c-chevron-down"));
        if (folded) {
            node.getChildren().setAll(line);
        } else {
            Editor<T> fields = inner == null ? type.create(context, changes) : inner;
            fields.node().getStyleClass().add("row-details");
            inner = fields;
            show(fields);
            node.getChildren().setAll(line, fields.node());
        }
    }

    private void show(Editor<T> fields) {
        if (value != null) {
            fields.show(value);
        }
    }

    @Override
    public Region node() {
        return node;
    }

    @Override
    public boolean isWide() {
        return true;
    }

    @Override
    public void show(T newValue) {
        value = newValue;
        line.setText(words.apply(newValue));
        if (inner != null) {
            show(inner);
        }
    }

    @Override
    public void showNothing(String hint) {
        value = null;
        line.setText(hint);
        fold(true);
        inner = null;
    }

    @Override
    public Optional<Runnable> more() {
        return Optional.of(line::fire);
    }
}
