package org.quorate.app.widget.control;

import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import javafx.geometry.Pos;
import javafx.scene.Node;
import javafx.scene.control.ListCell;
import javafx.scene.control.ListView;
import javafx.scene.control.TextField;
import javafx.scene.input.KeyEvent;
import javafx.scene.layout.VBox;
import javafx.stage.Popup;
import org.jspecify.annotations.Nullable;
import org.quorate.model.AgentName;

/// A pop-up list of agents that typing filters. Enter or a click takes the highlighted one; Esc takes none.
public final class AgentList {

    public static final double WIDTH = 380;

    private static final int ROW = 42;
    private static final int MOST_ROWS = 7;
    /// rows that stay in view above the highlighted one
    private static final int ABOVE = 3;

    private final Popup popup = new Popup();
    private final TextField search = new TextField();
    private final ListView<Row> list = new ListView<>();
    private final Consumer<AgentName> chosen;

    public record Row(AgentName agent, String title, String detail) {}

    /// @param rows the rows for the typed text
    public AgentList(String prompt, Function<String, List<Row>> rows, Consumer<AgentName> chosen) {
        this.chosen = chosen;
        search.setId("agent-search");
        search.setPromptText(prompt);
        list.setId("agent-list");
        list.setPrefWidth(WIDTH);
        list.setFixedCellSize(ROW);
        list.setFocusTraversable(false);
        list.setPlaceholder(Labels.of("No agent matches. For a systemd unit, type systemd:UNIT.", "muted"));
        list.setCellFactory(_ -> new Cell());
        list.setOnMouseClicked(_ -> take());
        search.textProperty().subscribe(text -> {
            list.getItems().setAll(rows.apply(text));
            list.setPrefHeight(Math.clamp(list.getItems().size(), 1, MOST_ROWS) * ROW + 4.0);
            list.getSelectionModel().selectFirst();
            list.scrollTo(0);
        });
        VBox box = new VBox(search, list);
        box.addEventFilter(KeyEvent.KEY_PRESSED, this::key);
        box.getStyleClass().addAll("agent-chooser", "context-menu");
        popup.getContent().setAll(box);
        popup.setAutoHide(true);
    }

    public void show(Node owner, double screenX, double screenY) {
        Popups.closeAtClickOn(owner, popup);
        popup.show(owner, screenX, screenY);
        search.requestFocus();
    }

    public void hide() {
        popup.hide();
    }

    private void key(KeyEvent event) {
        switch (event.getCode()) {
            case ENTER -> take();
            case ESCAPE -> hide();
            case DOWN -> list.getSelectionModel().selectNext();
            case UP -> list.getSelectionModel().selectPrevious();
            default -> {
                return;
            }
        }
        if (popup.isShowing()) {
            list.scrollTo(Math.max(0, list.getSelectionModel().getSelectedIndex() - ABOVE));
        }
        // Otherwise the key also reaches the control that opened the list.
        event.consume();
    }

    private void take() {
        Row row = list.getSelectionModel().getSelectedItem();
        if (row != null) {
            hide();
            chosen.accept(row.agent());
        }
    }

    private static final class Cell extends ListCell<Row> {

        Cell() {
            // A long description is shortened instead of widening the list.
            setPrefWidth(0);
        }

        @Override
        protected void updateItem(@Nullable Row row, boolean empty) {
            super.updateItem(row, empty);
            if (empty || row == null) {
                setGraphic(null);
                return;
            }
            VBox lines = new VBox(Labels.of(row.title()), Labels.of(row.detail(), "muted"));
            lines.setMaxWidth(WIDTH - 40);
            lines.setAlignment(Pos.CENTER_LEFT);
            setGraphic(lines);
        }
    }
}
