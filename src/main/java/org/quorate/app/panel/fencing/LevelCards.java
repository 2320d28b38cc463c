package org.quorate.app.panel.fencing;

import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import javafx.css.PseudoClass;
import javafx.geometry.Insets;
import javafx.scene.control.Hyperlink;
import javafx.scene.control.ScrollPane;
import javafx.scene.input.KeyCode;
import javafx.scene.input.MouseEvent;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;
import org.quorate.app.widget.control.Icons;
import org.quorate.app.widget.control.Labels;
import org.quorate.compose.fencing.FencingMethod;
import org.quorate.compose.fencing.FencingSetup;
import org.quorate.compose.fencing.PlannedLevel;

/// The row of fencing levels, which can be added, removed and reordered.
final class LevelCards extends HBox {

    private static final PseudoClass DROP_TARGET = PseudoClass.getPseudoClass("drop-target");

    private final Supplier<FencingSetup> setup;
    private final Consumer<FencingSetup> change;
    private final Hyperlink add = new Hyperlink("Add level", Icons.of("mdi2p-plus", "link-icon"));
    private final Hyperlink addKdump = new Hyperlink("Add kdump", Icons.of("mdi2p-plus", "link-icon"));
    private final HBox row = new HBox();
    private List<LevelCard> cards = List.of();
    private Optional<Integer> dragged = Optional.empty();
    private Optional<List<Object>> built = Optional.empty();

    LevelCards(Supplier<FencingSetup> setup, Consumer<FencingSetup> change, Consumer<FencingMethod> addLevel) {
        this.setup = setup;
        this.change = change;
        getStyleClass().add("level-cards");
        add.setId("fencing-add-level");
        add.setOnAction(_ -> setup.get().nextMethod().ifPresent(addLevel));
        addKdump.setId("fencing-add-kdump");
        addKdump.setOnAction(_ -> addLevel.accept(FencingMethod.KDUMP));
        VBox intro = new VBox(Labels.of("Fencing levels", "strong"), Labels.wrapped("Drag a level to change the order.", "muted"), add,
                addKdump);
        intro.getStyleClass().add("level-intro");
        VBox.setMargin(add, new Insets(10, 0, 0, 0));
        row.getStyleClass().add("level-row");
        ScrollPane scroll = new ScrollPane(row);
        scroll.setFitToWidth(true);
        scroll.setFitToHeight(true);
        scroll.setVbarPolicy(ScrollPane.ScrollBarPolicy.NEVER);
        HBox.setHgrow(scroll, Priority.ALWAYS);
        getChildren().addAll(intro, scroll);
        addEventFilter(MouseEvent.MOUSE_DRAGGED, this::markDropTarget);
        addEventFilter(MouseEvent.MOUSE_RELEASED, this::drop);
    }

    private void markDropTarget(MouseEvent event) {
        for (LevelCard card : cards) {
            boolean anotherIsDragged = dragged.filter(from -> from != cards.indexOf(card)).isPresent();
            card.pseudoClassStateChanged(DROP_TARGET, anotherIsDragged && isOver(card, event));
        }
    }

    void focusAdd() {
        (add.isDisabled() && !cards.isEmpty() ? cards.getFirst().handle() : add).requestFocus();
    }

    /// @return whether a field holds an invalid value
    boolean focusInvalid() {
        return cards.stream().anyMatch(LevelCard::focusInvalid);
    }

    /// Makes the next [#show] replace the text of the fields.
    void forget() {
        built = Optional.empty();
    }

    /// Rebuilds the cards only if their fields differ, so that typing is not interrupted.
    void show() {
        FencingSetup now = setup.get();
        add.setDisable(now.nextMethod().isEmpty());
        addKdump.setDisable(!now.methodsFor(now.levels().size()).contains(FencingMethod.KDUMP));
        List<Object> wanted = List.of(now.nodes(), now.levels().stream()
                .map(level -> List.of(level.method().isSbd() ? FencingMethod.WATCHDOG : level.method(), level.used())).toList());
        if (!built.equals(Optional.of(wanted))) {
            built = Optional.of(wanted);
            build(now.levels().size());
        }
        cards.forEach(LevelCard::show);
    }

    private void build(int count) {
        cards = IntStream.range(0, count).mapToObj(index -> new LevelCard(index, setup, change)).toList();
        row.getChildren().clear();
        for (LevelCard card : cards) {
            if (!row.getChildren().isEmpty()) {
                row.getChildren().add(Icons.of("mdi2a-arrow-right"));
            }
            HBox.setHgrow(card, Priority.ALWAYS);
            row.getChildren().add(card);
            makeMovable(card);
        }
        if (count == 0) {
            row.getChildren().add(Labels.of("These nodes have no fence device. Add a level to start.", "muted"));
        }
    }

    private void makeMovable(LevelCard card) {
        int index = cards.indexOf(card);
        card.handle().setOnMousePressed(_ -> dragged = Optional.of(index));
        card.handle().setOnKeyPressed(event -> {
            if (event.getCode() == KeyCode.LEFT || event.getCode() == KeyCode.RIGHT) {
                move(index, Math.clamp(index + (event.getCode() == KeyCode.LEFT ? -1L : 1L), 0, cards.size() - 1));
                event.consume();
            }
        });
    }

    private void drop(MouseEvent event) {
        Optional<Integer> from = dragged;
        dragged = Optional.empty();
        cards.forEach(card -> card.pseudoClassStateChanged(DROP_TARGET, false));
        from.ifPresent(index -> cards.stream().filter(card -> isOver(card, event)).findFirst()
                .ifPresent(card -> move(index, cards.indexOf(card))));
    }

    private static boolean isOver(LevelCard card, MouseEvent event) {
        double x = card.sceneToLocal(event.getSceneX(), event.getSceneY()).getX();
        return x >= 0 && x <= card.getWidth();
    }

    private void move(int from, int to) {
        if (from != to) {
            PlannedLevel moved = setup.get().levels().get(from);
            change.accept(setup.get().moving(from, to));
            cards.get(setup.get().levels().indexOf(moved)).handle().requestFocus();
        }
    }
}
