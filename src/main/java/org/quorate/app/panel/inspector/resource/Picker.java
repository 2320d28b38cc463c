package org.quorate.app.panel.inspector.resource;

import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import javafx.geometry.Bounds;
import javafx.geometry.Pos;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.CheckBox;
import javafx.scene.control.ListCell;
import javafx.scene.control.ListView;
import javafx.scene.control.TextField;
import javafx.scene.input.KeyEvent;
import javafx.scene.input.MouseEvent;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;
import javafx.stage.Popup;
import javafx.stage.Window;
import org.jspecify.annotations.Nullable;
import org.quorate.app.widget.control.Buttons;
import org.quorate.app.widget.control.Labels;
import org.quorate.text.Count;
import org.quorate.text.NameRanges;

/// A drop-down list that typing filters. Only a click or Enter chooses; opening, moving and Esc change nothing.
final class Picker {

    private static final double ROW = 24;
    private static final int ROWS = 10;
    private static final double WIDTH = 220;

    private final List<String> options;
    private final Consumer<List<String>> chosen;
    private final Popup popup = new Popup();
    private final TextField search = new TextField();
    private final ListView<String> list = new ListView<>();
    private final VBox content = new VBox(search, list);
    private final Set<String> ticked = new LinkedHashSet<>();
    private final Button confirm = Buttons.of("Add", this::enter);
    private final boolean several;
    private Predicate<String> acceptsTyped = _ -> false;
    private Function<String, Optional<Node>> icon = _ -> Optional.empty();

    private Picker(List<String> options, boolean several, Consumer<List<String>> chosen) {
        this.options = options;
        this.several = several;
        this.chosen = chosen;
        content.setId("picker");
        content.getStyleClass().add("picker");
        search.setId("picker-search");
        search.setPromptText(several ? "Type one or more names" : "Type to search");
        search.textProperty().subscribe((_, _) -> filter());
        list.setId("picker-list");
        list.setFocusTraversable(false);
        list.setFixedCellSize(ROW);
        list.setPrefHeight(Math.clamp(options.size(), 1, ROWS) * ROW + 2);
        list.setPlaceholder(Labels.of("No results", "muted"));
        list.setCellFactory(_ -> new Entry());
        list.getItems().setAll(options);
        content.addEventFilter(KeyEvent.KEY_PRESSED, this::key);
        popup.getContent().add(content);
        popup.setAutoHide(true);
        popup.setOnAutoHide(_ -> finish(List.copyOf(ticked)));
    }

    static Picker ofOne(List<String> options, Consumer<String> chosen) {
        return new Picker(options, false, names -> chosen.accept(names.getFirst()));
    }

    /// A click or Space ticks an option. Enter or a click elsewhere chooses the ticked ones; Enter alone chooses all that match the text.
    static Picker ofSeveral(List<String> options, Consumer<List<String>> chosen) {
        Picker picker = new Picker(options, true, chosen);
        picker.confirm.setId("picker-add");
        picker.confirm.getStyleClass().add("accent");
        picker.confirm.setMaxWidth(Double.MAX_VALUE);
        picker.confirm.setFocusTraversable(false);
        picker.content.getChildren().add(picker.confirm);
        picker.count();
        return picker;
    }

    /// Also offers the typed text itself, if it passes a test.
    Picker accepting(Predicate<String> test) {
        acceptsTyped = test;
        return this;
    }

    Picker withIcons(Function<String, Optional<Node>> icons) {
        icon = icons;
        return this;
    }

    /// @param present the option to highlight
    void show(Region below, Optional<String> present) {
        Bounds place = below.localToScreen(below.getLayoutBounds());
        content.setPrefWidth(Math.max(WIDTH, place.getWidth()));
        present.filter(options::contains).ifPresent(list.getSelectionModel()::select);
        list.scrollTo(Math.max(0, list.getSelectionModel().getSelectedIndex() - ROWS / 2));
        Window window = below.getScene().getWindow();
        popup.getScene().getStylesheets().setAll(below.getScene().getStylesheets());
        // owned by the window: inside a button, the list would inherit the button's style
        popup.show(window, Math.min(place.getMinX(), window.getX() + window.getWidth() - content.getPrefWidth()), place.getMaxY() + 2);
        search.requestFocus();
    }

    /// The options that match any typed word. A word that is a whole name matches only that name: `node1` does not match `node10`.
    /// A text with a range matches only whole names.
    static List<String> matchingAny(List<String> options, String text) {
        if (text.isBlank()) {
            return matching(options, "");
        }
        boolean hasRange = NameRanges.occurIn(text);
        return NameRanges.listOrItems(text, options::contains).stream()
                .flatMap(word -> options.contains(word) ? Stream.of(word) : hasRange ? Stream.<String>empty()
                        : matching(options, word).stream())
                .distinct().toList();
    }

    /// The options that contain a text: an equal one first, then those that start with it.
    static List<String> matching(List<String> options, String text) {
        String wanted = text.strip().toLowerCase(Locale.ROOT);
        return options.stream().filter(option -> option.toLowerCase(Locale.ROOT).contains(wanted)).sorted(Comparator
                .comparingInt(option -> option.equalsIgnoreCase(wanted) ? 0 : option.toLowerCase(Locale.ROOT).startsWith(wanted) ? 1 : 2))
                .toList();
    }

    private void filter() {
        String text = search.getText();
        Stream<String> typed = Stream.of(text.strip()).filter(acceptsTyped);
        list.getItems()
                .setAll(several ? matchingAny(options, text) : Stream.concat(typed, matching(options, text).stream()).distinct().toList());
        list.getSelectionModel().clearSelection();
        if (!several && !text.isBlank()) {
            list.getSelectionModel().selectFirst();
        }
        count();
    }

    private void key(KeyEvent event) {
        String highlighted = list.getSelectionModel().getSelectedItem();
        switch (event.getCode()) {
            case DOWN -> list.getSelectionModel().selectNext();
            case UP -> list.getSelectionModel().selectPrevious();
            case ENTER -> enter();
            case ESCAPE -> finish(List.of());
            case TAB -> finish(List.copyOf(ticked));
            case SPACE -> {
                if (!several || highlighted == null) {
                    return;
                }
                click(highlighted);
            }
            default -> {
                return;
            }
        }
        // The cells of a closed popup cannot resolve their colours.
        if (popup.isShowing()) {
            list.scrollTo(Math.max(0, list.getSelectionModel().getSelectedIndex() - ROWS / 2));
        }
        count();
        event.consume();
    }

    private void click(String option) {
        if (!several) {
            finish(List.of(option));
        } else if (!ticked.remove(option)) {
            ticked.add(option);
        }
        list.refresh();
        count();
    }

    /// The options that Enter chooses.
    private List<String> pending() {
        String highlighted = list.getSelectionModel().getSelectedItem();
        if (!ticked.isEmpty()) {
            return List.copyOf(ticked);
        }
        return highlighted != null ? List.of(highlighted) : search.getText().isBlank() ? List.of() : List.copyOf(list.getItems());
    }

    private void count() {
        confirm.setText(pending().isEmpty() ? "Add" : "Add " + Count.of(pending().size(), "node"));
        confirm.setDisable(pending().isEmpty());
    }

    private void enter() {
        finish(pending());
    }

    private void finish(List<String> names) {
        ticked.clear();
        popup.hide();
        if (!names.isEmpty()) {
            chosen.accept(names);
        }
    }

    private final class Entry extends ListCell<String> {

        Entry() {
            setMnemonicParsing(false);
            setPrefWidth(0);
            // the search field keeps the focus
            addEventFilter(MouseEvent.MOUSE_PRESSED, event -> {
                event.consume();
                if (!isEmpty()) {
                    click(getItem());
                }
            });
        }

        @Override
        protected void updateItem(@Nullable String option, boolean empty) {
            super.updateItem(option, empty);
            setText(empty ? null : option);
            if (empty || option == null) {
                setGraphic(null);
            } else if (several) {
                CheckBox box = new CheckBox();
                box.setSelected(ticked.contains(option));
                box.setFocusTraversable(false);
                HBox marks = new HBox(6, box);
                marks.setAlignment(Pos.CENTER_LEFT);
                icon.apply(option).ifPresent(marks.getChildren()::add);
                setGraphic(marks);
            } else {
                setGraphic(icon.apply(option).orElse(null));
            }
        }
    }
}
