package org.quorate.app.dialog.finder;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import javafx.geometry.Pos;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.control.ListView;
import javafx.scene.control.TextField;
import javafx.scene.input.KeyEvent;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import javafx.scene.layout.StackPane;
import javafx.scene.layout.VBox;
import org.jspecify.annotations.Nullable;
import org.kordamp.ikonli.javafx.FontIcon;
import org.quorate.app.action.Action;
import org.quorate.app.action.Actions;
import org.quorate.app.action.Command;
import org.quorate.app.document.DesignSession;
import org.quorate.app.widget.control.Labels;
import org.quorate.app.widget.control.WrappedCell;
import org.quorate.app.widget.kind.Kind;
import org.quorate.app.widget.kind.Kinds;
import org.quorate.app.widget.words.Summary;
import org.quorate.model.ElementId;

/// The field over the window: what is typed finds objects by name and commands by what they do; Enter goes there or does it.
public final class Finder {

    /// in characters; a longer detail gets a line of its own
    private static final int SHORT_DETAIL = 32;

    private final DesignSession session;
    private final Actions actions;
    private final java.util.function.Consumer<ElementId> go;
    private final java.util.function.Consumer<ElementId> add;
    private final StackPane layer;
    private final TextField field = new TextField();
    private final ListView<Entry> list = new ListView<>();
    private final VBox box = new VBox(field, list);
    private List<List<Entry>> entries = List.of();
    private Function<String, Optional<Entry>> typed = _ -> Optional.empty();
    private @Nullable Node before;

    /// @param layer where it is shown, over everything else
    /// @param go    selects an object and brings it into view
    /// @param add   selects an object as well as what is selected
    public Finder(DesignSession session, Actions actions, java.util.function.Consumer<ElementId> go,
                  java.util.function.Consumer<ElementId> add, StackPane layer) {
        this.session = session;
        this.actions = actions;
        this.go = go;
        this.add = add;
        this.layer = layer;
        box.getStyleClass().add("finder");
        box.setMaxSize(560, Region.USE_PREF_SIZE);
        StackPane.setAlignment(box, Pos.TOP_CENTER);
        field.setId("finder-field");
        field.setPromptText("Find an object, command, setting or rule, or something to add");
        list.setId("finder-list");
        list.setPrefHeight(320);
        list.setPlaceholder(Labels.of("No matches. Try fewer words.", "muted", "empty-state"));
        list.setFocusTraversable(false);
        list.setCellFactory(view -> new WrappedCell<>(Finder::row));
        list.setOnMouseClicked(event -> choose(event.isShiftDown()));
        field.textProperty().subscribe(text -> show());
        field.addEventFilter(KeyEvent.KEY_PRESSED, this::key);
        field.focusedProperty().subscribe((was, is) -> {
            if (was) {
                close();
            }
        });
    }

    /// Opens the search.
    ///
    /// @param groups  all are searched, but a match in a later group never hides one in an earlier group; the first is listed at once
    /// @param forText the entry for the typed text itself, if there is one
    public void open(List<List<Entry>> groups, Function<String, Optional<Entry>> forText) {
        entries = groups;
        typed = forText;
        before = layer.getChildren().contains(box) ? before : layer.getScene().getFocusOwner();
        field.clear();
        if (!layer.getChildren().contains(box)) {
            layer.getChildren().add(box);
            // a field takes no letters before it has its looks
            box.applyCss();
        }
        show();
        field.requestFocus();
    }

    /// Lists those of the wanted commands that can run now.
    public Stream<Entry> commands(Predicate<Command> wanted) {
        return actions.all().stream().filter(action -> wanted.test(action.command()) && action.enabledProperty().get()).map(Finder::entry);
    }

    /// A host and what it is in the cluster have one name and are one object on the canvas.
    public Stream<Entry> objects() {
        Map<List<String>, Entry> objects = new LinkedHashMap<>();
        session.design().topology().elements().forEach(element -> {
            Kind kind = Kinds.of(element, session.facts());
            objects.putIfAbsent(List.of(element.name(), kind.word()), new Entry(Summary.title(element), kind.word(),
                    Synonyms.of(element, session.design().topology()), kind.icon(),
                    () -> go.accept(element.id()), () -> add.accept(element.id())));
        });
        return objects.values().stream();
    }

    private static Entry entry(Action action) {
        String key = action.keyText().isEmpty() ? action.command().topic().title() : action.keyText();
        String text = action.command().submenu() == Command.Submenu.NONE ? action.textProperty().get() : action.command().fullText();
        return new Entry(text, key, Synonyms.of(action.command()), action.command().icon().orElse(""), action::run, action::run);
    }

    private void show() {
        String text = field.getText();
        List<Entry> found = new ArrayList<>(typed.apply(text).stream().toList());
        entries.stream().limit(text.isBlank() ? 1 : entries.size()).forEach(group -> found.addAll(Entry.matching(group, text)));
        list.getItems().setAll(found);
        list.getSelectionModel().selectFirst();
    }

    private void key(KeyEvent event) {
        switch (event.getCode()) {
            case ESCAPE -> close();
            case ENTER -> choose(event.isShiftDown());
            case DOWN -> move(1);
            case UP -> move(-1);
            default -> {
                return;
            }
        }
        event.consume();
    }

    private void move(int by) {
        int next = Math.clamp(list.getSelectionModel().getSelectedIndex() + by, 0, Math.max(0, list.getItems().size() - 1));
        list.getSelectionModel().select(next);
        list.scrollTo(Math.max(0, next - 5));
    }

    private void choose(boolean more) {
        Entry entry = list.getSelectionModel().getSelectedItem();
        close();
        if (entry != null) {
            (more ? entry.more() : entry.run()).run();
        }
    }

    private void close() {
        if (layer.getChildren().remove(box) && before != null) {
            before.requestFocus();
        }
    }

    private static Region row(Entry entry) {
        Label text = Labels.wrapped(entry.text());
        text.setGraphic(entry.icon().isEmpty() ? null : new FontIcon(entry.icon()));
        text.setMaxWidth(Double.MAX_VALUE);
        HBox.setHgrow(text, Priority.ALWAYS);
        Label detail = Labels.wrapped(entry.detail(), "muted");
        if (entry.detail().length() > SHORT_DETAIL) {
            return new VBox(text, detail);
        }
        detail.setMinWidth(Region.USE_PREF_SIZE);
        return new HBox(8, text, detail);
    }
}
