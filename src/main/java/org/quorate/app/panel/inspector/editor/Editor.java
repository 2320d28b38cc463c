package org.quorate.app.panel.inspector.editor;

import java.util.List;
import java.util.Optional;
import javafx.scene.layout.Region;

/// Something on the screen that shows a value and lets it be changed.
///
/// A change goes to where the editor was told to when it was made; what comes back is shown again. Text that cannot be a
/// value stays where it was typed, with the reason below it, and changes nothing.
public interface Editor<T> {

    /// Shown in place of values that differ between the selected objects.
    String MIXED = "Mixed";

    Region node();

    /// Tells the records that the value is a part of, before it is shown; for editors to which the rest matters.
    default void about(List<? extends Record> records) {
    }

    /// Tells once which component of these records the value is.
    default void edits(String component) {
    }

    void show(T value);

    /// Shows what several objects have.
    ///
    /// @param values one of each object
    default void showAll(List<T> values) {
        if (values.stream().distinct().count() == 1) {
            show(values.getFirst());
        } else {
            showNothing(MIXED);
        }
    }

    /// Shows that there is no value to show, with a hint in its place.
    void showNothing(String hint);

    /// Shows or hides what is seldom needed.
    default Optional<Runnable> more() {
        return Optional.empty();
    }

    /// Whether it needs the width of the whole form; others stand at the right of their label.
    default boolean isWide() {
        return false;
    }
}
