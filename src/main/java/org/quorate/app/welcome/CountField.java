package org.quorate.app.welcome;

import javafx.application.Platform;
import javafx.beans.property.BooleanProperty;
import javafx.beans.property.SimpleBooleanProperty;
import javafx.scene.control.Spinner;
import javafx.scene.input.KeyEvent;
import javafx.util.StringConverter;
import org.jspecify.annotations.Nullable;
import org.quorate.template.Parameter;

/// A field for one of a template's numbers. What is typed and is no number leaves it at what the template has by itself.
final class CountField {

    private CountField() {
    }

    static Spinner<Integer> of(Parameter parameter) {
        Spinner<Integer> spinner = new Spinner<>(parameter.least(), parameter.most(), parameter.byDefault());
        spinner.getValueFactory().setConverter(new StringConverter<>() {
            @Override
            public String toString(@Nullable Integer value) {
                return value == null ? "" : value.toString();
            }

            @Override
            public Integer fromString(String text) {
                try {
                    return Integer.valueOf(text.strip());
                } catch (NumberFormatException none) {
                    return parameter.byDefault();
                }
            }
        });
        spinner.setId("count-" + parameter.name());
        spinner.setEditable(true);
        replaceByTyping(spinner);
        // what is typed counts at once
        spinner.getEditor().textProperty().subscribe(text -> {
            if (text.matches("[1-9]?\\d") && Integer.parseInt(text) >= parameter.least() && Integer.parseInt(text) <= parameter.most()) {
                spinner.getValueFactory().setValue(Integer.valueOf(text));
            }
        });
        return spinner;
    }

    /// A spinner's field drops its selection when it gets the focus, so a typed 2 would make 23 of a 3.
    private static void replaceByTyping(Spinner<Integer> spinner) {
        BooleanProperty untouched = new SimpleBooleanProperty();
        Runnable select = () -> {
            if (untouched.get()) {
                untouched.set(false);
                spinner.getEditor().selectAll();
            }
        };
        spinner.addEventFilter(KeyEvent.KEY_PRESSED, _ -> select.run());
        spinner.focusedProperty().subscribe((_, focused) -> {
            untouched.set(focused);
            Platform.runLater(select);
        });
    }
}
