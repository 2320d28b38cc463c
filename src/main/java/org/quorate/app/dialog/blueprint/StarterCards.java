package org.quorate.app.dialog.blueprint;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import javafx.css.PseudoClass;
import javafx.scene.control.ScrollPane;
import javafx.scene.control.TextField;
import javafx.scene.input.KeyEvent;
import javafx.scene.layout.Priority;
import javafx.scene.layout.TilePane;
import javafx.scene.layout.VBox;
import org.quorate.app.widget.control.Fields;
import org.quorate.app.widget.control.Labels;

/// The left side of the dialog. The search field keeps the focus: typing filters the cards, and arrow keys choose one.
final class StarterCards extends VBox {

    private static final double GAP = 12;
    private static final double NARROWEST_CARD = 160;

    private final TextField search = Fields.search("blueprint-search", "Search by name or resource agent");
    private final TilePane tiles = new TilePane(GAP, GAP);
    private final ScrollPane scrolled = new ScrollPane(tiles);
    private final Map<Starter, VBox> cards = new HashMap<>();
    private final BlueprintChoice choice;
    private final Runnable changed;
    private List<Starter> shown = List.of();

    StarterCards(BlueprintChoice choice, Runnable changed) {
        this.choice = choice;
        this.changed = changed;
        scrolled.setFitToWidth(true);
        scrolled.viewportBoundsProperty().subscribe(room -> {
            int columns = Math.max(1, (int) ((room.getWidth() + GAP) / (NARROWEST_CARD + GAP)));
            tiles.setPrefColumns(columns);
            tiles.setPrefTileWidth(Math.max(1, Math.floor((room.getWidth() + GAP) / columns - GAP)));
        });
        setVgrow(scrolled, Priority.ALWAYS);
        search.textProperty().subscribe(this::filter);
        addEventFilter(KeyEvent.KEY_PRESSED, this::pressed);
        getStyleClass().add("blueprint-cards");
        getChildren().addAll(search, scrolled);
        choice.blueprints().unusable().values().stream().limit(3)
                .forEach(errors -> getChildren().add(Labels.wrapped(errors.lines().findFirst().orElse(""), "blueprint-error")));
    }

    void focusSearch() {
        search.requestFocus();
    }

    private VBox card(Starter starter) {
        VBox card = new VBox(new ThumbnailView(starter.picture()), Labels.of(starter.title(), "strong"),
                Labels.wrapped(starter.summary(), "muted"));
        card.setId("starter-" + starter.name());
        card.getStyleClass().addAll("welcome-card", "blueprint-card");
        card.setOnMouseClicked(_ -> {
            choose(starter);
            focusSearch();
        });
        return card;
    }

    /// Lists the cards that are offered and match the search.
    void filter() {
        shown = choice.offered().stream().filter(starter -> starter.matches(search.getText())).toList();
        tiles.getChildren().setAll(shown.stream().map(starter -> cards.computeIfAbsent(starter, this::card)).toList());
        mark();
        if (shown.isEmpty()) {
            tiles.getChildren().add(Labels.of("Nothing matches.", "muted"));
        } else if (!shown.contains(choice.starter())) {
            choose(shown.getFirst());
        }
    }

    private void pressed(KeyEvent event) {
        int columns = tiles.getPrefColumns();
        int step = switch (event.getCode()) {
            case LEFT -> -1;
            case RIGHT -> 1;
            case UP -> -columns;
            case DOWN -> columns;
            default -> 0;
        };
        if (step != 0 && !shown.isEmpty() && !event.isShiftDown() && !event.isShortcutDown()) {
            int index = Math.clamp(shown.indexOf(choice.starter()) + (long) step, 0, shown.size() - 1);
            int row = index / columns;
            choose(shown.get(index));
            scrolled.setVvalue((double) row / Math.max(1, Math.ceilDiv(shown.size(), columns) - 1));
            event.consume();
        }
    }

    private void choose(Starter starter) {
        choice.setStarter(starter);
        mark();
        changed.run();
    }

    private void mark() {
        cards.forEach((starter, card) -> card.pseudoClassStateChanged(PseudoClass.getPseudoClass("selected"),
                starter.equals(choice.starter())));
        search.setAccessibleHelp("Selected: " + choice.starter().title());
    }
}
