package org.quorate.app.panel.sizing;

import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import javafx.beans.property.SimpleStringProperty;
import javafx.scene.control.Label;
import javafx.scene.control.TableColumn;
import javafx.scene.control.TableView;
import javafx.scene.layout.VBox;
import org.quorate.app.widget.control.Labels;
import org.quorate.simulate.sizing.Connection;
import org.quorate.simulate.sizing.FailoverLoad;
import org.quorate.simulate.sizing.SizingText;

/// Lists the sizing figures by node.
final class Breakdown extends VBox {

    private final Label summary = Labels.wrapped("");
    private final TableView<List<String>> table = new TableView<>();

    Breakdown() {
        super(10);
        for (String title : SizingText.COLUMNS) {
            int index = table.getColumns().size();
            TableColumn<List<String>, String> column = new TableColumn<>(title);
            column.setCellValueFactory(cell -> new SimpleStringProperty(cell.getValue().get(index)));
            // Shorter numbers are smaller.
            column.setComparator(Comparator.comparingInt(String::length).thenComparing(Comparator.naturalOrder()));
            column.setPrefWidth(index == 0 ? 140 : 40 + 7 * title.length());
            table.getColumns().add(column);
        }
        table.setId("sizing-breakdown");
        table.setPlaceholder(new Label("No nodes"));
        table.setColumnResizePolicy(TableView.CONSTRAINED_RESIZE_POLICY_FLEX_LAST_COLUMN);
        table.setFixedCellSize(26);
        table.setPrefSize(610, 330);
        getChildren().addAll(summary, table);
    }

    void show(Figures figures, FailoverLoad failover) {
        SizingText text = new SizingText(figures.sizing(), failover);
        summary.setText(String.join("\n", text.sentences()));
        Stream<Connection> others = figures.sizing().load().stream().flatMap(load -> load.connections().all().stream());
        table.getItems().setAll(Stream.concat(figures.members().stream().map(member -> text.row(member, true)),
                others.map(connection -> text.row(connection.node(), false))).toList());
    }
}
