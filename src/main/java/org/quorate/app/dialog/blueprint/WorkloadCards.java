package org.quorate.app.dialog.blueprint;

import java.util.LinkedHashMap;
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
import org.quorate.blueprint.Blueprint;

/// The left side of the dialog. The search field keeps the focus: typing filters the cards, and arrow keys choose one.
final class WorkloadCards extends VBox {

    private static final double GAP = 12;
    private static final double NARROWEST_CARD = 160;

    private final TextField search = Fields.search("blueprint-search", "Search workloads and resource agents");
    private final TilePane tiles = new TilePane(GAP, GAP);
    private final ScrollPane scrolled = new ScrollPane(tiles);
    private final Map<Blueprint, VBox> cards = new LinkedHashMap<>();
    private final BlueprintChoice choice;
    private final Runnable changed;
    private List<Blueprint> shown = List.of();

    WorkloadCards(BlueprintChoice choice, Runnable changed) {
        this.choice = choice;
        this.changed = changed;
        choice.blueprints().all(Blueprint.Kind.WORKLOAD).forEach(workload -> cards.put(workload, card(workload)));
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
        mark();
    }

    void focusSearch() {
        search.requestFocus();
    }

    private VBox card(Blueprint workload) {
        VBox card = new VBox(new ThumbnailView(workload.content().picture()), Labels.of(workload.title(), "strong"),
                Labels.wrapped(workload.content().summary(), "muted"));
        card.setId("workload-" + workload.name());
        card.getStyleClass().addAll("welcome-card", "blueprint-card");
        card.setOnMouseClicked(_ -> {
            choose(workload);
            focusSearch();
        });
        return card;
    }

    private void filter(String text) {
        shown = cards.keySet().stream().filter(workload -> workload.matches(text)).toList();
        tiles.getChildren().setAll(shown.stream().map(cards::get).toList());
        if (shown.isEmpty()) {
            tiles.getChildren().add(Labels.of("No workload matches.", "muted"));
        } else if (!shown.contains(choice.workload())) {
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
            int index = Math.clamp(shown.indexOf(choice.workload()) + (long) step, 0, shown.size() - 1);
            int row = index / columns;
            choose(shown.get(index));
            scrolled.setVvalue((double) row / Math.max(1, Math.ceilDiv(shown.size(), columns) - 1));
            event.consume();
        }
    }

    private void choose(Blueprint workload) {
        choice.setWorkload(workload);
        mark();
        changed.run();
    }

    private void mark() {
        cards.forEach((workload, card) -> card.pseudoClassStateChanged(PseudoClass.getPseudoClass("selected"),
                workload.equals(choice.workload())));
        search.setAccessibleHelp("Selected workload: " + choice.workload().title());
    }
}
