package org.quorate.app.panel.inspector.editor;

import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;

/// Edits something that may be absent: a button adds it with its first value, another removes it.
public final class OptionalEditor<T> implements WideEditor<Optional<T>> {

    private final Editor<T> inner;
    private final Button add;
    private final Button remove;
    private final VBox node = new VBox();

    private OptionalEditor(EditorType<T> type, String word, Function<FormContext, Optional<T>> first, FormContext context, Changes<Optional<T>> changes) {
        inner = type.create(context, change -> changes.make(value -> value.map(change)));
        add = RowButtons.of("Add " + word, "mdi2p-plus",
                () -> first.apply(context).ifPresent(value -> changes.make(present -> present.or(() -> Optional.of(value)))));
        remove = RowButtons.of("Remove " + word, "mdi2d-delete-outline", () -> changes.accept(Optional.empty()));
        node.getStyleClass().add("optional-editor");
    }

    /// @param word  what it is called: "management controller"
    /// @param first what it is at first; empty: it cannot be added now
    public static <T> EditorType<Optional<T>> of(EditorType<T> type, String word, Function<FormContext, Optional<T>> first) {
        return (context, changes) -> new OptionalEditor<>(type, word, first, context, changes);
    }

    @Override
    public Region node() {
        return node;
    }

    /// Where one of several has none, it can be added to that one.
    @Override
    public void showAll(List<Optional<T>> values) {
        if (values.stream().allMatch(Optional::isPresent)) {
            inner.showAll(values.stream().flatMap(Optional::stream).toList());
            hold(inner.node(), remove);
        } else {
            hold(add);
        }
    }

    /// The same nodes again would have the whole form laid out and painted, at each edit of anything.
    private void hold(Node... shown) {
        if (!node.getChildren().equals(List.of(shown))) {
            node.getChildren().setAll(shown);
        }
    }

    @Override
    public void showNothing(String hint) {
        node.getChildren().setAll(add);
    }
}
