package org.quorate.app.panel.inspector.editor;

import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import javafx.scene.layout.Region;

/// How values of a type are edited: makes editors.
@FunctionalInterface
public interface EditorType<T> {

    /// @param changes gets what the user changes
    Editor<T> create(FormContext context, Changes<T> changes);

    /// The same editor for another type.
    ///
    /// @param to   throws `IllegalArgumentException` when the value has no counterpart
    default <U> EditorType<U> as(Function<T, U> to, Function<U, T> from) {
        return (context, changes) -> {
            Editor<T> editor = create(context, new Changes<>() {
                @Override
                public void make(UnaryOperator<T> change) {
                    changes.make(value -> to.apply(change.apply(from.apply(value))));
                }

                @Override
                public void accept(T value) {
                    changes.accept(to.apply(value));
                }
            });
            return new Editor<>() {
                @Override
                public Region node() {
                    return editor.node();
                }

                @Override
                public void show(U value) {
                    editor.show(from.apply(value));
                }

                @Override
                public void showAll(List<U> values) {
                    editor.showAll(values.stream().map(from).toList());
                }

                @Override
                public void showNothing(String hint) {
                    editor.showNothing(hint);
                }

                @Override
                public Optional<Runnable> more() {
                    return editor.more();
                }

                @Override
                public boolean isWide() {
                    return editor.isWide();
                }
            };
        };
    }
}
