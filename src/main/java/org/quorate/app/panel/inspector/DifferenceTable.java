package org.quorate.app.panel.inspector;

import java.util.ArrayList;
import java.util.List;
import javafx.scene.control.Label;
import javafx.scene.control.TextField;
import javafx.scene.input.Clipboard;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyCombination;
import javafx.scene.input.KeyEvent;
import javafx.scene.layout.GridPane;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import org.quorate.app.document.DesignSession;
import org.quorate.app.widget.control.Typing;
import org.quorate.app.widget.control.ValueField;
import org.quorate.model.Element;
import org.quorate.model.ElementId;
import org.quorate.model.edit.Edit;
import org.quorate.text.Count;

/// What differs in each of several elements, a row each. Enter goes down, and a column that is pasted fills the fields below.
final class DifferenceTable {

    private static final KeyCombination PASTE = KeyCombination.valueOf("Shortcut+V");
    private static final double GAP = 5;

    private final DesignSession session;
    private final List<ElementId> ids;
    private final List<Difference> columns;
    private final List<List<TextField>> fields = new ArrayList<>();
    private final GridPane node = new GridPane(GAP, GAP);

    DifferenceTable(DesignSession session, List<Element> elements, List<Difference> columns) {
        this.session = session;
        this.ids = elements.stream().map(Element::id).toList();
        this.columns = columns;
        node.getStyleClass().add("differences");
        node.getStyleClass().add("form");
        for (int column = 0; column < columns.size(); column++) {
            Label title = new Label(columns.get(column).title());
            title.getStyleClass().add("muted");
            node.add(title, column + 1, 0);
            fields.add(new ArrayList<>());
            for (int row = 0; row < ids.size(); row++) {
                TextField field = field(column, row);
                fields.get(column).add(field);
                node.add(field, column + 1, row + 1);
            }
        }
        for (int row = 0; row < elements.size(); row++) {
            Label name = new Label(elements.get(row).name());
            name.setMinWidth(Region.USE_PREF_SIZE);
            node.add(name, 0, row + 1);
        }
        show();
    }

    Region node() {
        return node;
    }

    void show() {
        for (int column = 0; column < columns.size(); column++) {
            for (int row = 0; row < ids.size(); row++) {
                TextField field = fields.get(column).get(row);
                String stored = text(column, row);
                // A refresh must not discard what the user is typing.
                if (!field.isFocused() || !stored.equals(field.getUserData())) {
                    field.setText(stored);
                }
                field.setUserData(stored);
            }
        }
    }

    private String text(int column, int row) {
        return session.design().topology().find(ids.get(row)).flatMap(columns.get(column).read()).orElse("");
    }

    private TextField field(int column, int row) {
        TextField field = new ValueField();
        field.setPrefColumnCount(8);
        GridPane.setHgrow(field, Priority.ALWAYS);
        Typing.endsWith(field, () -> put(column, row, List.of(field.getText())));
        field.focusedProperty().subscribe((_, focused) -> {
            if (!focused) {
                put(column, row, List.of(field.getText()));
            }
        });
        field.addEventFilter(KeyEvent.KEY_PRESSED, event -> {
            if (event.getCode() == KeyCode.ENTER) {
                fields.get(column).get(Math.min(row + 1, ids.size() - 1)).requestFocus();
                put(column, row, List.of(field.getText()));
                event.consume();
            } else if (event.getCode() == KeyCode.ESCAPE) {
                field.setText(text(column, row));
            } else if (PASTE.match(event) && Clipboard.getSystemClipboard().hasString()
                    && Clipboard.getSystemClipboard().getString().strip().lines().count() > 1) {
                put(column, row, Clipboard.getSystemClipboard().getString().strip().lines().toList());
                event.consume();
            }
        });
        return field;
    }

    /// Writes texts into a column, one below the other, as one step.
    void put(int column, int from, List<String> texts) {
        List<Element> changed = new ArrayList<>();
        for (int i = 0; i < texts.size() && from + i < ids.size(); i++) {
            String text = texts.get(i).strip();
            if (!text.equals(text(column, from + i))) {
                // The typing has ended, so the next refresh shows what the design has, also if it refuses this text.
                fields.get(column).get(from + i).setUserData(null);
                session.design().topology().find(ids.get(from + i))
                        .ifPresent(element -> changed.add(columns.get(column).write().apply(element, text)));
            }
        }
        if (!changed.isEmpty()) {
            String of = changed.size() == 1 ? changed.getFirst().name() : Count.of(changed.size(), "object");
            String label = "Change %s of %s".formatted(ElementEdits.inSentence(columns.get(column).title()), of);
            session.commit(Edit.entered(label, changed));
        }
    }
}
