package org.quorate.app.mode.compare;

import java.util.List;
import java.util.Optional;
import javafx.scene.control.Label;
import javafx.scene.control.ScrollPane;
import javafx.scene.layout.ColumnConstraints;
import javafx.scene.layout.GridPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;
import javafx.scene.text.Text;
import javafx.scene.text.TextFlow;
import org.quorate.app.widget.control.Labels;
import org.quorate.app.widget.finding.Verdicts;
import org.quorate.diff.SummaryRow;
import org.quorate.diff.VariantSummary;
import org.quorate.export.change.ObjectChange;
import org.quorate.text.Names;

/// Shows in two columns what each design survives, and the equipment in which they differ.
final class SummaryTable extends ScrollPane {

    /// Shares of the width: topic, before, now.
    private static final double[] COLUMNS = {28, 36, 36};
    private static final int NAMED = 8;

    private final VBox rows = new VBox();

    SummaryTable() {
        getStyleClass().add("compare-summary");
        setFitToWidth(true);
        setHbarPolicy(ScrollBarPolicy.NEVER);
        setFocusTraversable(true);
        setAccessibleText("Summary of both designs");
        setContent(rows);
        clear();
    }

    void clear() {
        rows.getChildren().setAll(remark("Comparing…"));
    }

    /// @param summary empty: still to come, unless the designs do not differ
    void show(List<ObjectChange> changes, Optional<VariantSummary> summary, Sides sides) {
        rows.getChildren().clear();
        if (changes.isEmpty()) {
            rows.getChildren().add(remark("No differences. To compare two variants, choose another file under Before or Now."));
            return;
        }
        if (summary.isEmpty()) {
            String objects = Names.listed(changes.stream().map(ObjectChange::title).toList(), NAMED);
            rows.getChildren().addAll(remark("The designs differ in %s.".formatted(objects)), remark("Analysing the impact…"));
            return;
        }
        rows.getChildren().add(line(new Region(), cell("Before", sides.before()), cell("Now", sides.now())));
        section("Goals", summary.get().goals(), "Neither design has a goal.");
        section("Single failures", summary.get().failures(), "Neither design has anything that can fail.");
        section("Nodes and equipment that differ", summary.get().equipment(), "Both designs have the same nodes and equipment.");
        section("Other checks", List.of(summary.get().findings()), "");
    }

    private void section(String title, List<SummaryRow> content, String ifEmpty) {
        Label heading = Labels.of(title, "strong", "summary-heading");
        heading.setMaxWidth(Double.MAX_VALUE);
        rows.getChildren().add(heading);
        if (content.isEmpty()) {
            rows.getChildren().add(remark(ifEmpty));
        }
        for (SummaryRow row : content) {
            GridPane line = line(words(row.topic(), row.detail(), "summary-topic"), cell(row.before()), cell(row.now()));
            if (row.isDecisive()) {
                line.getStyleClass().add("decisive");
            }
            rows.getChildren().add(line);
        }
    }

    private static Label remark(String text) {
        return Labels.wrapped(text, "muted", "summary-remark");
    }

    private static GridPane line(Region topic, Region before, Region now) {
        GridPane line = new GridPane();
        for (double share : COLUMNS) {
            ColumnConstraints column = new ColumnConstraints();
            column.setPercentWidth(share);
            line.getColumnConstraints().add(column);
        }
        line.addRow(0, topic, before, now);
        line.getStyleClass().add("summary-row");
        return line;
    }

    private static Region cell(SummaryRow.Cell cell) {
        if (cell.verdict().isEmpty()) {
            return cell(cell.value(), cell.detail());
        }
        VBox lines = new VBox(Labels.wrapped(cell.value(), "strong"));
        if (!cell.detail().isEmpty()) {
            lines.getChildren().add(Labels.wrapped(cell.detail(), "muted"));
        }
        return new HBox(6, Verdicts.icon(cell.verdict().get()), lines);
    }

    private static Region cell(String value, String detail) {
        return words(value, detail, "summary-value");
    }

    /// The detail follows on the same line if it has room.
    private static TextFlow words(String value, String detail, String style) {
        Text first = new Text(value);
        first.getStyleClass().add(style);
        Text second = new Text(detail.isEmpty() ? "" : "  " + detail);
        second.getStyleClass().add("summary-detail");
        return new TextFlow(first, second);
    }
}
