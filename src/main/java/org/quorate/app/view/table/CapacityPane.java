package org.quorate.app.view.table;

import java.util.List;
import java.util.Optional;
import javafx.geometry.HPos;
import javafx.geometry.Insets;
import javafx.scene.Node;
import javafx.scene.control.ContentDisplay;
import javafx.scene.control.Label;
import javafx.scene.control.RadioButton;
import javafx.scene.control.ScrollPane;
import javafx.scene.control.ToggleGroup;
import javafx.scene.layout.ColumnConstraints;
import javafx.scene.layout.GridPane;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;
import javafx.scene.text.Text;
import javafx.scene.text.TextFlow;
import org.quorate.app.widget.control.Hints;
import org.quorate.app.widget.control.Icons;
import org.quorate.app.widget.control.Labels;
import org.quorate.app.widget.control.PendingMark;
import org.quorate.simulate.headroom.Headroom;
import org.quorate.simulate.headroom.Headroom.Row;
import org.quorate.simulate.headroom.HeadroomText;
import org.quorate.simulate.headroom.Loss;

/// Shows the answer, one row for each situation, and the hosts in the chosen situation.
final class CapacityPane extends ScrollPane {

    private static final List<Integer> COLUMN_PERCENT = List.of(31, 16, 22, 31);
    private static final double SIDE_BY_SIDE = 1080;
    private static final double WIDEST_SUMMARY = 740;

    private final TextFlow headline = new TextFlow();
    private final VBox details = new VBox(8);
    private final VBox summary = new VBox(6, headline, details);
    private final HostBlocks hosts = new HostBlocks();
    private final GridPane content = new GridPane();
    private final Node addSituation;
    private Optional<String> chosen = Optional.empty();

    CapacityPane(Node addSituation, PendingMark pending) {
        pending.apply(details, hosts);
        this.addSituation = addSituation;
        setId("capacity");
        headline.setId("capacity-headline");
        content.getStyleClass().add("capacity-content");
        content.getChildren().addAll(summary, hosts);
        GridPane.setHgrow(hosts, Priority.ALWAYS);
        setContent(content);
        setFitToWidth(true);
        widthProperty().subscribe(width -> {
            boolean wide = width.doubleValue() >= SIDE_BY_SIDE;
            GridPane.setConstraints(hosts, wide ? 1 : 0, wide ? 0 : 1);
            summary.setPrefWidth(wide ? Math.min(WIDEST_SUMMARY, width.doubleValue() * 0.54) : 0);
            summary.setMinWidth(USE_PREF_SIZE);
        });
    }

    void showCalculating() {
        showHeadline(List.of("Calculating…"));
    }

    void show(Headroom headroom, List<Row> rows) {
        HeadroomText text = new HeadroomText(headroom);
        showHeadline(text.headline());
        details.getChildren().setAll(Labels.wrapped(text.basis(), "capacity-note"));
        hosts.getChildren().clear();
        if (!rows.isEmpty()) {
            details.getChildren().addAll(table(text, rows), addSituation);
        }
        text.warning().map(Labels::wrapped).ifPresent(warning -> {
            warning.setId("capacity-warning");
            warning.setGraphic(Icons.of("mdi2a-alert", "warning-icon"));
            details.getChildren().add(1, warning);
        });
    }

    private void showHeadline(List<String> parts) {
        headline.getChildren().clear();
        for (int i = 0; i < parts.size(); i++) {
            Text part = new Text(parts.get(i));
            part.getStyleClass().add(i % 2 == 0 ? "words" : "figure");
            headline.getChildren().add(part);
        }
    }

    private Node table(HeadroomText text, List<Row> rows) {
        GridPane header = line(text.header().stream().map(Labels::of).toList());
        header.getStyleClass().add("capacity-header");
        VBox table = new VBox(header);
        ToggleGroup group = new ToggleGroup();
        Row first = rows.reversed().stream().filter(row -> row.loss().kind() == Loss.Kind.SCENARIO || chosen.equals(Optional.of(id(row))))
                .findFirst().or(text.headroom()::leading).orElse(rows.getFirst());
        for (Row row : rows) {
            // A radio button stays selected when it is clicked again, and the arrow keys move between the rows.
            RadioButton button = new RadioButton();
            GridPane line = line(cells(text, row));
            line.prefWidthProperty().bind(table.widthProperty());
            button.setId(id(row));
            button.getStyleClass().setAll("capacity-row");
            button.setGraphic(line);
            button.setMinWidth(0);
            button.setAccessibleText(String.join(", ", text.cells(row)));
            button.setToggleGroup(group);
            button.setSelected(row.equals(first));
            button.selectedProperty().subscribe((_, selected) -> {
                if (selected) {
                    chosen = Optional.of(id(row));
                    hosts.show(text, row);
                }
            });
            table.getChildren().add(button);
        }
        hosts.show(text, first);
        return table;
    }

    private static String id(Row row) {
        return "capacity-" + row.loss().kind().id() + "-" + row.loss().count();
    }

    private static List<Label> cells(HeadroomText text, Row row) {
        List<Label> cells = text.cells(row).stream().map(Labels::of).toList();
        cells.forEach(cell -> Hints.on(cell, cell.getText()));
        cells.get(1).getStyleClass().add("capacity-note");
        if (row.goal()) {
            cells.getFirst().setGraphic(Labels.of("Design goal", "capacity-goal"));
            cells.getFirst().setContentDisplay(ContentDisplay.RIGHT);
        }
        boolean required = row.goal() || row.loss().kind() == Loss.Kind.NONE;
        boolean fine = row.stopped().isEmpty() && row.room() > 0 && row.accuracy() == Headroom.Accuracy.EXACT;
        cells.getLast().setWrapText(true);
        cells.getLast().setGraphic(fine ? Icons.of("mdi2c-check-circle", "ok-icon")
                : required && !row.stopped().isEmpty() ? Icons.of("mdi2a-alert-octagon", "error-icon")
                : Icons.of("mdi2i-information", "unknown-icon"));
        return cells;
    }

    private static GridPane line(List<Label> cells) {
        GridPane line = new GridPane();
        line.getStyleClass().add("capacity-line");
        for (int i = 0; i < cells.size(); i++) {
            ColumnConstraints column = new ColumnConstraints();
            column.setPercentWidth(COLUMN_PERCENT.get(i));
            line.getColumnConstraints().add(column);
            line.add(cells.get(i), i, 0);
        }
        GridPane.setHalignment(cells.get(2), HPos.RIGHT);
        GridPane.setMargin(cells.get(2), new Insets(0, 20, 0, 0));
        return line;
    }
}
