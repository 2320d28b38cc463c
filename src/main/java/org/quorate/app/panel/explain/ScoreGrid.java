package org.quorate.app.panel.explain;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import javafx.geometry.HPos;
import javafx.geometry.Pos;
import javafx.geometry.Side;
import javafx.scene.control.ContentDisplay;
import javafx.scene.control.ContextMenu;
import javafx.scene.control.Hyperlink;
import javafx.scene.control.Label;
import javafx.scene.control.Labeled;
import javafx.scene.control.MenuItem;
import javafx.scene.control.Tooltip;
import javafx.scene.layout.ColumnConstraints;
import javafx.scene.layout.GridPane;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;
import org.quorate.app.widget.control.Icons;
import org.quorate.app.widget.control.Labels;
import org.quorate.simulate.explain.ScoreCell;
import org.quorate.simulate.explain.ScoreRow;
import org.quorate.simulate.explain.ScoreTable;
import org.quorate.simulate.schedule.ScoreSource;
import org.quorate.text.Names;

/// Draws a score table. A cell links to its constraints, and its tooltip lists its terms.
final class ScoreGrid extends GridPane {

    /// With more columns, words are abbreviated.
    private static final int WIDE_COLUMNS = 3;
    private static final int LISTED = 12;

    private final Consumer<String> showConstraint;
    private final List<ScoreSource> sources;
    private final boolean hasUtilization;
    private final int columns;

    /// @param showConstraint gets the name of a constraint
    ScoreGrid(ScoreTable table, Consumer<String> showConstraint) {
        this.showConstraint = showConstraint;
        sources = table.sources();
        hasUtilization = table.hasUtilization();
        columns = sources.size() + (hasUtilization ? 2 : 1);
        getStyleClass().add("score-grid");
        for (int column = 0; column <= columns; column++) {
            ColumnConstraints constraints = new ColumnConstraints();
            constraints.setHgrow(Priority.ALWAYS);
            constraints.setHalignment(column == 0 ? HPos.LEFT : HPos.RIGHT);
            getColumnConstraints().add(constraints);
        }
        addRow(0, Labels.of("Node", "score-heading"));
        sources.forEach(source -> addRow(0, heading(source.title(), abbreviation(source))));
        addRow(0, heading("Total", "Total"));
        if (hasUtilization) {
            addRow(0, heading("Utilization", "Util."));
        }
        List<ScoreRow> rows = table.merged();
        for (int i = 0; i < rows.size(); i++) {
            add(rows.get(i), i + 1);
        }
    }

    private Label heading(String title, String abbreviation) {
        Label label = Labels.of(columns > WIDE_COLUMNS ? abbreviation : title, "score-heading");
        label.setMinWidth(USE_PREF_SIZE);
        label.setTooltip(new Tooltip(title));
        return label;
    }

    private static String abbreviation(ScoreSource source) {
        return switch (source) {
            case LOCATION -> "Loc.";
            case COLOCATION -> "Coloc.";
            case STICKINESS -> "Stick.";
            case PROMOTION -> "Prom.";
            case FAILURES -> "Fail.";
            case HEALTH, OTHER -> source.title();
        };
    }

    private void add(ScoreRow row, int line) {
        Region background = new Region();
        background.getStyleClass().add(row.chosen() ? "score-chosen" : "score-line");
        add(background, 0, line, columns + 1, 1);
        add(node(row), 0, line);
        boolean isExcluded = !row.chosen() && !row.first().isEligible();
        Optional<ScoreSource> decisive = sources.stream().filter(source -> row.cell(source).score() < 0)
                .min(Comparator.comparingInt(source -> row.cell(source).score()));
        for (int i = 0; i < sources.size(); i++) {
            ScoreSource source = sources.get(i);
            Labeled cell = cell(row.cell(source));
            cell.setAccessibleText("%s, %s: %s".formatted(row.label(), source.title(), row.cell(source).text()));
            add(styled(cell, isExcluded && !decisive.equals(Optional.of(source)), false), i + 1, line);
        }
        Label total = new Label(shortened(row.totalText()));
        total.getStyleClass().add("score-total");
        add(styled(total, isExcluded, row.chosen()), sources.size() + 1, line);
        if (hasUtilization) {
            add(styled(new Label(row.utilizationText()), row.first().fits() && !row.chosen(), false), columns, line);
        }
    }

    private static VBox node(ScoreRow row) {
        Label name = row.nodes().size() > 1 ? Labels.wrapped(row.label(), "score-node") : Labels.of(row.label(), "score-node");
        name.setTooltip(new Tooltip(Names.listed(row.nodes(), LISTED)));
        if (row.chosen()) {
            name.getStyleClass().add("strong");
            name.setGraphic(Icons.of("mdi2c-check", "ok-icon"));
            name.setContentDisplay(ContentDisplay.RIGHT);
            name.setAccessibleText(row.label() + ", chosen");
        }
        VBox box = new VBox(name);
        box.setAlignment(Pos.CENTER_LEFT);
        box.getStyleClass().add("score-cell");
        row.state().ifPresent(state -> box.getChildren().add(Labels.of(state, "score-node", "muted")));
        return box;
    }

    private Labeled cell(ScoreCell cell) {
        List<String> constraints = cell.constraints();
        Labeled label = constraints.isEmpty() ? new Label() : link(constraints);
        label.setText(shortened(cell.text()));
        if (!cell.terms().isEmpty()) {
            List<String> lines = cell.terms().stream().map(ScoreCell::describe).distinct().toList();
            label.setTooltip(new Tooltip(String.join("\n", lines.subList(0, Math.min(LISTED, lines.size())))
                    + (lines.size() > LISTED ? "\nand %d more".formatted(lines.size() - LISTED) : "")));
        }
        return label;
    }

    private Hyperlink link(List<String> constraints) {
        Hyperlink link = new Hyperlink();
        link.setOnAction(_ -> {
            if (constraints.size() == 1) {
                showConstraint.accept(constraints.getFirst());
            } else {
                new ContextMenu(constraints.stream().map(this::item).toArray(MenuItem[]::new)).show(link, Side.BOTTOM, 0, 0);
            }
        });
        return link;
    }

    private MenuItem item(String constraint) {
        MenuItem item = new MenuItem(constraint);
        item.setMnemonicParsing(false);
        item.setOnAction(_ -> showConstraint.accept(constraint));
        return item;
    }

    private String shortened(String score) {
        return columns > WIDE_COLUMNS ? score.replace("INFINITY", "INF") : score;
    }

    private static Labeled styled(Labeled cell, boolean isMuted, boolean isStrong) {
        cell.setMinWidth(USE_PREF_SIZE);
        cell.getStyleClass().add("score-cell");
        if (isMuted) {
            cell.getStyleClass().add("muted");
        }
        if (isStrong) {
            cell.getStyleClass().add("strong");
        }
        return cell;
    }
}
