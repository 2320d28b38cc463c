package org.quorate.app.panel.inspector.editor;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.ComboBox;
import javafx.scene.control.TextField;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Pane;
import javafx.scene.layout.Region;
import javafx.scene.text.Font;
import javafx.scene.text.Text;

/// One line of a compact table, for a list whose records have all their fields side by side.
final class TableLine extends HBox {

    private static final Font FONT = Font.font("Inter", 12);
    private static final double FIELD_INSETS = 11;
    private static final double LIST_INSETS = 21;

    private final List<Region> cells = new ArrayList<>();
    private final List<Button> links = new ArrayList<>();

    TableLine() {
        getStyleClass().add("table-line");
    }

    /// Returns the line that an item's editor consists of, if any.
    static Optional<TableLine> of(Editor<?> item) {
        for (Node child : item.node().getChildrenUnmodifiable()) {
            if (child instanceof Pane form && !form.getChildren().isEmpty() && form.getChildren().getFirst() instanceof TableLine line) {
                return Optional.of(line);
            }
        }
        return Optional.empty();
    }

    /// Registers the control of the next column. Its "Go to" button moves to the menu of the row.
    void compact(Region control) {
        cells.add(control);
        if (control.lookup("#go") instanceof Button link && link.getParent() instanceof Pane line) {
            line.getChildren().remove(link);
            links.add(link);
        }
    }

    /// The buttons that select the objects which this line names.
    List<Button> links() {
        return links.stream().filter(Button::isVisible).toList();
    }

    /// Sizes each column for its longest text.
    static void align(List<TableLine> lines) {
        for (int column = 0; !lines.isEmpty() && column < lines.getFirst().cells.size(); column++) {
            double width = 0;
            for (TableLine line : lines) {
                width = Math.max(width, neededWidth(line.cells.get(column)));
            }
            for (TableLine line : lines) {
                ((Region) line.getChildren().get(column)).setPrefWidth(Math.ceil(width));
            }
        }
    }

    private static double neededWidth(Region cell) {
        if (cell.lookup(".combo-box-base") instanceof ComboBox<?> list) {
            return LIST_INSETS + widthOf(chosenText(list));
        }
        return cell.lookup(".text-field") instanceof TextField field
                ? FIELD_INSETS + widthOf(field.getLength() == 0 ? field.getPromptText() : field.getText())
                : cell.prefWidth(-1);
    }

    private static <T> String chosenText(ComboBox<T> list) {
        return list.getValue() == null ? Objects.toString(list.getPromptText(), "") : list.getConverter().toString(list.getValue());
    }

    private static double widthOf(String words) {
        Text text = new Text(words);
        text.setFont(FONT);
        return text.getLayoutBounds().getWidth();
    }
}
