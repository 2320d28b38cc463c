package org.quorate.app.widget.control;

import java.util.List;
import java.util.function.Function;
import javafx.scene.control.ComboBox;
import javafx.util.StringConverter;
import org.jspecify.annotations.Nullable;

/// How a list of choices says its values, which are chosen and never typed.
public final class ChoiceWords<T> extends StringConverter<T> {

    private final Function<? super T, String> words;

    public ChoiceWords(Function<? super T, String> words) {
        this.words = words;
    }

    /// A list of choices, of which the first is chosen.
    public static <T> ComboBox<T> box(String id, List<T> values, Function<T, String> words, double width) {
        ComboBox<T> box = new ComboBox<>();
        box.setId(id);
        box.setPrefWidth(width);
        box.getItems().setAll(values);
        box.setConverter(new ChoiceWords<>(words));
        box.setValue(values.getFirst());
        return box;
    }

    @Override
    public String toString(@Nullable T value) {
        return value == null ? "" : words.apply(value);
    }

    @Override
    public T fromString(String text) {
        throw new IllegalStateException("values are chosen, not typed");
    }
}
