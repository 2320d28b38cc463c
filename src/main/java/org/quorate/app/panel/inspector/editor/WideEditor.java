package org.quorate.app.panel.inspector.editor;

import java.util.List;

/// An editor that takes the width of the whole form, and shows what several objects have as it shows what one has.
public interface WideEditor<T> extends Editor<T> {

    @Override
    void showAll(List<T> values);

    @Override
    default void show(T value) {
        showAll(List.of(value));
    }

    @Override
    default boolean isWide() {
        return true;
    }
}
