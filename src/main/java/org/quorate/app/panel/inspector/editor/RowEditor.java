package org.quorate.app.panel.inspector.editor;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.control.TextInputControl;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;

/// A record as a row: its chief fields side by side, the others below when they are asked for, and made only then.
public final class RowEditor<R extends Record> implements WideEditor<R> {

    private final Form<R> form;
    private final RecordEditor<R> chief;
    private final Supplier<RecordEditor<R>> making;
    private Optional<RecordEditor<R>> details = Optional.empty();
    private Consumer<RecordEditor<R>> shown = _ -> { };
    private Set<String> options = Set.of();
    private final Label words = new Label();
    private final VBox node = new VBox(words);
    private final boolean isSplit;

    private RowEditor(Form<R> form, FormContext context, Changes<R> changes) {
        this.form = form;
        chief = RecordEditor.row(form, context, changes);
        making = () -> RecordEditor.details(form, context, changes);
        words.getStyleClass().add("row-words");
        words.setWrapText(true);
        words.setUserData(this);
        boolean hasChief = form.fields().anyMatch(Field::inRow);
        isSplit = hasChief && !form.fields().allMatch(Field::inRow);
        node.getChildren().add(hasChief ? chief.node() : details().node());
        say("");
    }

    public static <R extends Record> EditorType<R> of(Form<R> form) {
        return (context, changes) -> new RowEditor<>(form, context, changes);
    }

    /// Shows the fields among which an option stands, of the first row that says it has it.
    ///
    /// @return these fields
    public static Optional<Node> unfoldWith(Node form, String option) {
        return form.lookupAll(".row-words").stream().map(label -> (RowEditor<?>) label.getUserData())
                .filter(row -> row.isSplit && row.has(option))
                .min(Comparator.comparingDouble(row -> row.node.localToScene(0, 0).getY())).map(row -> row.showing(option));
    }

    private boolean has(String option) {
        return options.contains(option)
                || (chief.node().lookup("#option-" + option + " .text-field") instanceof TextInputControl field && field.getLength() > 0);
    }

    private Node showing(String option) {
        if (chief.node().lookup("#option-" + option) != null) {
            return chief.node();
        }
        if (!node.getChildren().contains(details().node())) {
            unfold();
        }
        return details().node();
    }

    @Override
    public Region node() {
        return node;
    }

    @Override
    public void showAll(List<R> values) {
        options = values.size() == 1 ? form.options().apply(values.getFirst()) : Set.of();
        say(values.size() == 1 ? form.words().apply(values.getFirst()) : "");
        show(editor -> editor.showAll(values));
    }

    @Override
    public void showNothing(String hint) {
        options = Set.of();
        say("");
        show(editor -> editor.showNothing(hint));
    }

    private void show(Consumer<RecordEditor<R>> what) {
        shown = what;
        what.accept(chief);
        details.ifPresent(what);
    }

    private RecordEditor<R> details() {
        RecordEditor<R> editor = details.orElseGet(making);
        if (details.isEmpty()) {
            details = Optional.of(editor);
            editor.node().getStyleClass().add("row-details");
            shown.accept(editor);
        }
        return editor;
    }

    private void say(String text) {
        words.setText(text);
        words.setVisible(!text.isEmpty());
        words.setManaged(!text.isEmpty());
    }

    @Override
    public Optional<Runnable> more() {
        return isSplit ? Optional.of(this::unfold) : Optional.empty();
    }

    private void unfold() {
        if (!node.getChildren().remove(details().node())) {
            node.getChildren().add(details().node());
        }
    }
}
