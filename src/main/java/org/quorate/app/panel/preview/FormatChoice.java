package org.quorate.app.panel.preview;

import java.util.List;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.SimpleObjectProperty;
import javafx.beans.value.ObservableValue;
import javafx.scene.control.ComboBox;
import javafx.scene.control.ListCell;
import javafx.scene.control.ToggleButton;
import javafx.scene.layout.FlowPane;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.quorate.app.widget.control.ChoiceWords;

/// Offers the main exports as buttons, and the other formats in a list beside them.
@NullMarked
final class FormatChoice extends FlowPane {

    private static final String OTHERS = "Other formats";
    private static final double LIST_WIDTH = 128;

    private final List<Format> formats;
    private final ObjectProperty<Format> chosen;

    /// Starts with the first format.
    FormatChoice(List<Format> formats) {
        super(4, 6);
        this.formats = formats;
        chosen = new SimpleObjectProperty<>(formats.getFirst());
        formats.stream().filter(Format::isMain).map(this::button).forEach(getChildren()::add);
        getChildren().add(list());
    }

    ObservableValue<Format> chosen() {
        return chosen;
    }

    /// Ignores an id that no format has.
    void choose(String id) {
        formats.stream().filter(format -> format.id().equals(id)).findFirst().ifPresent(chosen::set);
    }

    private ToggleButton button(Format format) {
        ToggleButton button = new ToggleButton(format.title());
        button.setId("export-" + format.id());
        button.getStyleClass().setAll("segment", "format-segment");
        chosen.subscribe(now -> button.setSelected(now.equals(format)));
        button.setOnAction(_ -> {
            chosen.set(format);
            button.setSelected(true);
        });
        return button;
    }

    private ComboBox<Format> list() {
        ComboBox<Format> list = new ComboBox<>();
        list.setId("export-format");
        list.setAccessibleText(OTHERS);
        list.setPromptText(OTHERS);
        list.setPrefWidth(LIST_WIDTH);
        list.getItems().setAll(formats.stream().filter(format -> !format.isMain()).toList());
        list.setConverter(new ChoiceWords<>(Format::title));
        list.setButtonCell(new ListCell<>() {
            @Override
            protected void updateItem(@Nullable Format format, boolean empty) {
                super.updateItem(format, empty);
                setText(format == null ? OTHERS : format.title());
            }
        });
        chosen.subscribe(format -> list.setValue(format.isMain() ? null : format));
        list.valueProperty().subscribe((_, format) -> {
            if (format != null) {
                chosen.set(format);
            }
        });
        return list;
    }
}
