package org.quorate.app.panel.inspector.editor;

import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/// Takes what a user changes. A change is a function of the value before it, so that it can be made in several values that
/// differ and leaves the rest of each as it is.
///
/// Throws `IllegalArgumentException` with the reason if a change is refused.
@FunctionalInterface
public interface Changes<T> extends Consumer<T> {

    void make(UnaryOperator<T> change);

    /// Takes a new value, whatever was there before.
    @Override
    default void accept(T value) {
        make(_ -> value);
    }
}
