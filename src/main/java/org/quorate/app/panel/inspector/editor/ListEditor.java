package org.quorate.app.panel.inspector.editor;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javafx.geometry.Side;
import javafx.scene.Node;
import javafx.scene.Parent;
import javafx.scene.control.Button;
import javafx.scene.control.ContextMenu;
import javafx.scene.control.Label;
import javafx.scene.control.MenuItem;
import javafx.scene.control.TextInputControl;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;
import org.kordamp.ikonli.javafx.FontIcon;

/// Edits a list: a row for each item, with a menu that moves or removes it, and a button that adds one. An added row is
/// part of the list as soon as it is complete.
public final class ListEditor<T> implements Editor<List<T>> {

    private final Items<T> items;
    private final FormContext context;
    private final Changes<List<T>> changes;
    private final VBox node = new VBox();
    private final VBox rows = new VBox();
    private final Label hint = new Label();
    private final List<Editor<T>> editors = new ArrayList<>();
    private List<T> value = List.of();

    /// What a list is made of.
    ///
    /// @param row      edits one item
    /// @param word     what one is called: "address"
    /// @param blank    what a new one starts with; empty: nothing, or there cannot be one now
    /// @param complete whether a new one can be part of the list
    public record Items<T>(EditorType<T> row, String word, Function<FormContext, Optional<T>> blank, Predicate<T> complete) {
    }

    private ListEditor(Items<T> items, FormContext context, Changes<List<T>> changes) {
        this.items = items;
        this.context = context;
        this.changes = changes;
        Button add = RowButtons.of("Add " + items.word(), "mdi2p-plus", this::add);
        hint.getStyleClass().add("muted");
        node.getStyleClass().add("list-editor");
        rows.getStyleClass().add("list-rows");
        node.getChildren().addAll(rows, add);
    }

    public static <T> EditorType<List<T>> of(Items<T> items) {
        return (context, changes) -> new ListEditor<>(items, context, changes);
    }

    /// A list of texts or references, which start empty.
    public static <T> EditorType<List<T>> ofPlain(String word, EditorType<T> row, Predicate<T> complete) {
        return of(new Items<>(row, word, context -> Optional.empty(), complete));
    }

    /// A list of records.
    public static <R extends Record> EditorType<List<R>> ofRecords(String word, Form<R> form, Function<FormContext, Optional<R>> blank, Predicate<R> complete) {
        return of(new Items<>(RowEditor.of(form), word, blank, complete));
    }

    @Override
    public Region node() {
        return node;
    }

    @Override
    public boolean isWide() {
        return true;
    }

    @Override
    public void show(List<T> newValue) {
        value = newValue;
        if (editors.size() == newValue.size() && rows.getChildren().size() == newValue.size()) {
            // new rows would have to be styled and laid out anew, at each edit of anything
            IntStream.range(0, newValue.size()).forEach(i -> editors.get(i).show(newValue.get(i)));
            alignColumns();
            return;
        }
        while (editors.size() > newValue.size()) {
            editors.removeLast();
        }
        while (editors.size() < newValue.size()) {
            int index = editors.size();
            editors.add(items.row().create(context, change -> replace(index, change)));
        }
        List<Region> shown = new ArrayList<>();
        for (int i = 0; i < newValue.size(); i++) {
            editors.get(i).show(newValue.get(i));
            shown.add(row(editors.get(i), i));
        }
        rows.getChildren().setAll(shown);
        alignColumns();
    }

    private void alignColumns() {
        TableLine.align(editors.stream().flatMap(editor -> TableLine.of(editor).stream()).toList());
    }

    @Override
    public void showNothing(String text) {
        value = List.of();
        editors.clear();
        hint.setText(text);
        rows.getChildren().setAll(hint);
    }

    /// What can stand in the list as it starts does so at once, and is unfolded.
    private void add() {
        Optional<T> blank = items.blank().apply(context);
        if (blank.filter(items.complete()).isPresent()) {
            append(blank.get());
            editors.stream().reduce((_, last) -> last).flatMap(Editor::more).ifPresent(Runnable::run);
            return;
        }
        Editor<T> editor = items.row().create(context, new Changes<>() {
            /// what has been entered so far, for an item that needs several fields
            private Optional<T> partial = blank;

            @Override
            public void make(UnaryOperator<T> change) {
                T item = change.apply(partial.orElseThrow());
                partial = Optional.of(item);
                if (items.complete().test(item)) {
                    accept(item);
                }
            }

            @Override
            public void accept(T item) {
                if (!items.complete().test(item)) {
                    throw new IllegalArgumentException("Fill in the required fields.");
                }
                boolean typing = rows.getScene() != null
                        && Stream.iterate(rows.getScene().getFocusOwner(), Objects::nonNull, Node::getParent).anyMatch(rows::equals);
                append(item);
                if (typing && !editors.isEmpty()) {
                    goOnIn(editors.getLast().node());
                }
            }
        });
        blank.ifPresentOrElse(editor::show, () -> editor.showNothing("new " + items.word()));
        rows.getChildren().add(editor.node());
        editor.node().requestFocus();
        if (editor.node().lookup(".text-input") instanceof TextInputControl field) {
            field.requestFocus();
        }
    }

    /// The row that was typed in has been replaced; typing goes on in the first empty field of the new one.
    private static void goOnIn(Node row) {
        emptyFields(row).findFirst().ifPresent(Node::requestFocus);
    }

    private static Stream<Node> emptyFields(Node node) {
        return switch (node) {
            case TextInputControl field -> field.getLength() == 0 ? Stream.of(field) : Stream.empty();
            case Parent parent when parent.isVisible() -> parent.getChildrenUnmodifiable().stream().flatMap(ListEditor::emptyFields);
            default -> Stream.empty();
        };
    }

    private void append(T item) {
        change(next -> next.add(item));
    }

    private void replace(int index, UnaryOperator<T> change) {
        change(next -> next.set(index, change.apply(next.get(index))));
    }

    private void move(int index, int step) {
        change(next -> next.add(index + step, next.remove(index)));
    }

    private void remove(int index) {
        change(next -> next.remove(index));
    }

    private void change(Consumer<List<T>> step) {
        changes.make(list -> {
            List<T> next = new ArrayList<>(list);
            step.accept(next);
            return next;
        });
    }

    private Region row(Editor<T> editor, int index) {
        Button button = new Button(null, new FontIcon("mdi2d-dots-vertical"));
        button.getStyleClass().addAll("flat", "row-menu");
        button.setId("row-menu-" + index);
        button.setAccessibleText("Move or remove " + items.word() + " " + (index + 1));
        button.setOnAction(_ -> menu(editor, index).show(button, Side.BOTTOM, 0, 0));
        HBox.setHgrow(editor.node(), Priority.ALWAYS);
        HBox row = new HBox(editor.node(), button);
        row.getStyleClass().add("list-row");
        TableLine.of(editor).ifPresent(_ -> row.getStyleClass().add("table-item"));
        return row;
    }

    private ContextMenu menu(Editor<T> editor, int index) {
        ContextMenu menu = new ContextMenu();
        for (Button link : TableLine.of(editor).map(TableLine::links).orElse(List.of())) {
            menu.getItems().add(item(link.getAccessibleText(), true, link::fire));
        }
        editor.more().ifPresent(more -> menu.getItems().add(item("Show all fields", true, more)));
        menu.getItems().addAll(item("Move up", index > 0, () -> move(index, -1)), item("Move down", index < value.size() - 1, () -> move(index, 1)),
                item("Remove", true, () -> remove(index)));
        return menu;
    }

    private static MenuItem item(String text, boolean enabled, Runnable run) {
        MenuItem item = new MenuItem(text);
        item.setMnemonicParsing(false);
        item.setDisable(!enabled);
        item.setOnAction(event -> run.run());
        return item;
    }
}
