package org.quorate.app.widget.control;

import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import javafx.geometry.Point2D;
import javafx.scene.Node;
import javafx.scene.control.ListCell;
import javafx.scene.control.ListView;
import javafx.scene.control.TextField;
import javafx.scene.input.KeyEvent;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;
import javafx.stage.Popup;
import org.jspecify.annotations.Nullable;

/// A pop-up list that is filtered by typing. Enter or a click takes a row.
public final class SearchList {

    public static final int MOST = 12;
    private static final int ROW = 27;
    private static final int WIDTH = 280;

    private SearchList() {
    }

    /// @param take the action of the row
    public record Row(String text, Node icon, Runnable take) {
    }

    /// Returns where the list has room beside an area of its owner.
    public static Point2D beside(Region owner, double right, double top) {
        return new Point2D(Math.clamp(right + 8, 0, Math.max(0, owner.getWidth() - WIDTH)),
                Math.clamp(top, 0, Math.max(0, owner.getHeight() - MOST * ROW)));
    }

    /// @param rows the rows for a text in lower case
    public static void show(Region owner, String prompt, Point2D place, Function<String, Stream<Row>> rows, Runnable cancelled) {
        Popup popup = new Popup();
        popup.setAutoHide(true);
        Popups.closeAtClickOn(owner, popup);
        popup.setConsumeAutoHidingEvents(false);
        TextField field = new TextField();
        field.setId("link-search");
        field.setPromptText(prompt);
        ListView<Row> list = new ListView<>();
        list.setId("link-targets");
        list.setFixedCellSize(ROW);
        list.setPrefWidth(WIDTH);
        list.setCellFactory(_ -> cell());
        field.textProperty().subscribe(text -> {
            list.getItems().setAll(rows.apply(text.strip().toLowerCase(Locale.ROOT)).limit(MOST).toList());
            list.setPrefHeight(list.getItems().size() * ROW + 2.0);
            list.getSelectionModel().selectFirst();
        });
        Runnable take = () -> Optional.ofNullable(list.getSelectionModel().getSelectedItem()).ifPresent(row -> {
            popup.hide();
            row.take().run();
        });
        field.addEventFilter(KeyEvent.KEY_PRESSED, event -> {
            switch (event.getCode()) {
                case DOWN -> list.getSelectionModel().selectNext();
                case UP -> list.getSelectionModel().selectPrevious();
                case ENTER -> take.run();
                case ESCAPE -> {
                    popup.hide();
                    cancelled.run();
                }
                default -> {
                    return;
                }
            }
            event.consume();
        });
        list.setOnMouseClicked(_ -> take.run());
        VBox box = new VBox(field, list);
        box.getStyleClass().addAll("agent-chooser", "context-menu");
        popup.getContent().setAll(box);
        Optional.ofNullable(owner.localToScreen(place)).ifPresent(at -> popup.show(owner, at.getX(), at.getY()));
        field.requestFocus();
    }

    private static ListCell<Row> cell() {
        return new ListCell<>() {
            @Override
            protected void updateItem(@Nullable Row row, boolean empty) {
                super.updateItem(row, empty);
                setText(empty || row == null ? null : row.text());
                setGraphic(empty || row == null ? null : row.icon());
            }
        };
    }
}
