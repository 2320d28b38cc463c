package org.quorate.app.widget.control;

import java.util.Map;
import javafx.scene.control.ComboBox;
import javafx.util.StringConverter;
import org.jspecify.annotations.Nullable;

/// A drop-down list of values that are shown by their labels.
public final class LabelledChoice extends ComboBox<String> {

    /// @param optional whether the empty value is offered, and chosen at first
    public LabelledChoice(String id, Map<String, String> labels, boolean optional) {
        setId(id);
        setMaxWidth(Double.MAX_VALUE);
        setVisibleRowCount(12);
        getItems().setAll(labels.keySet());
        setConverter(new StringConverter<>() {
            @Override
            public String toString(@Nullable String value) {
                return value == null || value.isEmpty() ? "Not specified" : labels.getOrDefault(value, value);
            }

            @Override
            public String fromString(String text) {
                return text;
            }
        });
        if (optional) {
            getItems().addFirst("");
            setValue("");
        }
    }
}
