package org.quorate.app.mode.whatif.consequences;

import atlantafx.base.controls.Spacer;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Hyperlink;
import javafx.scene.control.Label;
import javafx.scene.control.OverrunStyle;
import javafx.scene.control.Tooltip;
import javafx.scene.layout.ColumnConstraints;
import javafx.scene.layout.GridPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;
import org.kordamp.ikonli.javafx.FontIcon;
import org.quorate.app.panel.quorum.VoteBlocks;
import org.quorate.app.widget.control.Buttons;
import org.quorate.app.widget.control.Icons;
import org.quorate.app.widget.control.Labels;
import org.quorate.app.widget.control.ShortNames;
import org.quorate.app.widget.finding.PlanLabels;
import org.quorate.app.widget.kind.Kinds;
import org.quorate.model.ElementId;
import org.quorate.text.Abbreviations;

/// How a row looks.
final class RowView {

    /// A line must not break between a number and its unit.
    private static final Pattern BEFORE_SECONDS = Pattern.compile("(?<=\\d) (?=s\\b)");

    /// shares of the width: instance, from, arrow, to, turn
    private static final double[] COLUMNS = {31, 18, 6, 18, 27};

    private final Consumer<ElementId> inspect;
    private final Runnable searchAdvice;
    private final List<Row> rows;

    /// @param inspect shows an element in the inspector
    /// @param rows    the live list of all rows
    RowView(Consumer<ElementId> inspect, Runnable searchAdvice, List<Row> rows) {
        this.searchAdvice = searchAdvice;
        this.rows = rows;
        this.inspect = inspect;
    }

    Region of(Row row) {
        return switch (row) {
            case Row.Verdict verdict -> verdict(verdict);
            case Row.Heading(String text, String aside) -> heading(text, aside);
            case Row.Instance instance -> instance(instance);
            case Row.Fold fold -> fold(fold);
            case Row.AdviceOffer offer -> offer(offer);
            case Row.Prevention prevention -> prevention(prevention);
        };
    }

    private static Region verdict(Row.Verdict verdict) {
        VBox words = new VBox(Labels.wrapped(BEFORE_SECONDS.matcher(verdict.text()).replaceAll("\u00a0"), "consequence"));
        words.getStyleClass().add("consequence-words");
        verdict.lines().forEach(line -> words.getChildren().add(Labels.wrapped(line, "consequence-line")));
        verdict.votes().ifPresent(tally -> words.getChildren().add(VoteBlocks.of(tally)));
        HBox.setHgrow(words, Priority.ALWAYS);
        HBox row = new HBox(icon(verdict.sign()), words);
        row.getStyleClass().add("consequence-row");
        return row;
    }

    private static Region heading(String text, String aside) {
        HBox row = new HBox(Labels.of(text, "strong"), new Spacer(), Labels.of(aside, "muted"));
        row.getStyleClass().add("consequence-heading");
        return row;
    }

    private static Region fold(Row.Fold fold) {
        Label label = new Label(fold.text(), Icons.fold(fold.open(), "unknown-icon"));
        label.getStyleClass().add("instance-fold");
        label.setWrapText(true);
        return label;
    }

    private Region instance(Row.Instance instance) {
        Label turn = cell(instance.turn(), "turn-" + instance.sign().severity());
        turn.setWrapText(true);
        turn.setGraphic(icon(instance.sign()));
        Label name = name(instance.name(), "instance-name");
        name.setGraphic(Kinds.icon(instance.kind(), 15));
        GridPane row = new GridPane();
        row.getStyleClass().add("instance-row");
        for (double share : COLUMNS) {
            ColumnConstraints column = new ColumnConstraints();
            column.setPercentWidth(share);
            row.getColumnConstraints().add(column);
        }
        row.addRow(0, name, name(instance.from(), "muted"), Icons.of("mdi2a-arrow-right", "unknown-icon"), name(instance.to(), instance.changed() ? "strong" : "same"), turn);
        if (!instance.why().isEmpty()) {
            row.add(Labels.wrapped(instance.why(), "instance-why"), 0, 1, COLUMNS.length, 1);
        }
        return row;
    }

    private Region offer(Row.AdviceOffer offer) {
        if (offer == Row.AdviceOffer.TAKEN) {
            return preventionCard(List.of(Labels.wrapped(offer.text(), "consequence-line")));
        }
        Button search = Buttons.of(offer.text(), searchAdvice);
        search.setId("show-advice");
        return preventionCard(List.of(search));
    }

    private Region prevention(Row.Prevention prevention) {
        List<Node> lines = new ArrayList<>();
        for (Row.Prevention.Hint hint : prevention.hints()) {
            lines.addAll(PlanLabels.of(hint.lines()));
            hint.element().ifPresent(element -> {
                Hyperlink link = new Hyperlink("Show in inspector");
                link.setAccessibleText("Show in inspector: " + hint.sentence());
                link.setOnAction(_ -> inspect.accept(element));
                lines.add(link);
            });
        }
        return preventionCard(lines);
    }

    private static Region preventionCard(List<Node> lines) {
        VBox words = new VBox(Labels.wrapped(Row.Prevention.TITLE, "consequence"));
        words.getStyleClass().add("consequence-words");
        words.getChildren().addAll(lines);
        HBox.setHgrow(words, Priority.ALWAYS);
        HBox box = new HBox(Icons.of("mdi2l-lightbulb-on-outline", "info-icon"), words);
        box.getStyleClass().addAll("consequence-row", "card", "prevention");
        VBox place = new VBox(box);
        place.getStyleClass().add("prevention-place");
        return place;
    }

    private Label name(String text, String style) {
        return ShortNames.in(cell(text, style), () -> new Abbreviations(rows.stream()
                .flatMap(row -> row instanceof Row.Instance each ? Stream.of(each.name(), each.from(), each.to()) : Stream.empty()).toList()));
    }

    private static Label cell(String text, String style) {
        Label cell = Labels.of(text, style);
        cell.setMinWidth(0);
        cell.setTextOverrun(OverrunStyle.ELLIPSIS);
        Tooltip.install(cell, new Tooltip(text));
        return cell;
    }

    private static FontIcon icon(Row.Sign sign) {
        return Icons.of(sign.icon(), sign.severity() + "-icon");
    }
}
