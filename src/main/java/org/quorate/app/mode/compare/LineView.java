package org.quorate.app.mode.compare;

import java.util.Optional;
import java.util.stream.Stream;
import javafx.geometry.Insets;
import javafx.geometry.VPos;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.control.ToggleButton;
import javafx.scene.layout.ColumnConstraints;
import javafx.scene.layout.GridPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import javafx.scene.layout.RowConstraints;
import javafx.scene.layout.StackPane;
import javafx.scene.layout.VBox;
import org.controlsfx.control.SegmentedButton;
import org.quorate.app.widget.control.Icons;
import org.quorate.app.widget.control.Labels;
import org.quorate.diff.Survival;
import org.quorate.drawing.state.Difference;
import org.quorate.export.change.ObjectChange;
import org.quorate.export.change.ValueChange;
import org.quorate.export.change.ValueKey;
import org.quorate.text.Titles;

/// How a line of the list of differences looks.
///
/// @param decisions empty: nothing is decided about differences
record LineView(Optional<Decisions> decisions) {

    /// letters of a value and its name
    private static final int ONE_LINE = 32;
    /// letters of the longest word that fits into a narrow column
    private static final int SHORT_WORD = 12;
    private static final Insets BELOW_TITLE = new Insets(0, 0, 0, 23);
    /// shares of the width: object, value
    private static final double[] COLUMNS = {36, 64};

    Region of(Line line) {
        return switch (line) {
            case Line.Heading heading -> heading(heading);
            case Line.Said said -> said(said);
            case Line.Changed changed -> changed(changed);
            case Line.Tried tried -> tried(tried.survival());
        };
    }

    private static HBox heading(Line.Heading heading) {
        Label text = grown(Labels.wrapped(heading.text(), "strong"));
        HBox row = new HBox(Icons.fold(heading.open(), "fold-icon"), Icons.of(heading.icon(), heading.style()), text);
        row.getStyleClass().add("difference-heading");
        return row;
    }

    private static HBox said(Line.Said said) {
        HBox row = new HBox(Labels.of(said.when(), "difference-when"),
                grown(said.style().isEmpty() ? Labels.wrapped(said.text()) : Labels.wrapped(said.text(), said.style())));
        row.getStyleClass().add("difference-said");
        return row;
    }

    /// Counts follow the impact on its line, and lists of failures are below it.
    private static HBox tried(Survival survival) {
        boolean worse = survival.trend() > 0;
        String trend = worse ? "said-error" : survival.trend() < 0 ? "said-gain" : "muted";
        Label what = grown(Labels.wrapped(survival.what()));
        HBox row;
        if (Math.max(survival.before().length(), survival.now().length()) <= SHORT_WORD) {
            row = new HBox(what, Labels.wrapped(survival.before(), "tried-count", "muted"), Labels.wrapped("→", "muted"),
                    Labels.wrapped(survival.now(), "tried-count", trend));
        } else {
            VBox lines = new VBox(what, Labels.wrapped(survival.before(), "muted"), Labels.wrapped("→ " + survival.now(), trend));
            HBox.setHgrow(lines, Priority.ALWAYS);
            row = new HBox(lines);
        }
        Node mark = survival.trend() == 0 ? Icons.of("mdi2e-equal", "unknown-icon") : Icons.verdict(!worse);
        row.getChildren().add(survival.isUnchecked() ? Icons.of("mdi2h-help-circle-outline", "unknown-icon") : mark);
        row.getStyleClass().add("difference-tried");
        return row;
    }

    private Region changed(Line.Changed changed) {
        ObjectChange change = changed.change();
        GridPane row = new GridPane();
        for (double share : COLUMNS) {
            ColumnConstraints column = new ColumnConstraints();
            column.setPercentWidth(share);
            row.getColumnConstraints().add(column);
        }
        RowConstraints top = new RowConstraints();
        top.setValignment(VPos.TOP);
        row.getRowConstraints().add(top);
        String brief = Titles.brief(change.noun(), change.name());
        Label title = Labels.wrapped(changed.first() ? brief : "", "strong");
        HBox object = new HBox(changed.first() ? sign(sign(change)) : blank(), grown(title));
        changed.at().ifPresent(line -> object.getChildren().addFirst(Labels.of(String.valueOf(line), "difference-line", "mono", "muted")));
        object.getStyleClass().add("difference-object");
        Optional<Region> values = changed.value().map(value -> values(change, value));
        if (Stream.of(brief.split(" ")).allMatch(word -> word.length() <= SHORT_WORD)) {
            row.add(object, 0, 0);
            values.ifPresent(beside -> row.add(beside, 1, 0));
        } else {
            if (changed.first() || changed.at().isPresent()) {
                row.add(object, 0, 0, COLUMNS.length, 1);
            }
            values.ifPresent(below -> {
                GridPane.setMargin(below, BELOW_TITLE);
                row.add(below, 0, 1, COLUMNS.length, 1);
            });
        }
        decisions.filter(_ -> changed.first()).ifPresent(open -> row.add(decision(change, open), 0, 2, COLUMNS.length, 1));
        row.getStyleClass().add("difference-change");
        return row;
    }

    /// Whether the imported one or the present one is wanted.
    private static Region decision(ObjectChange change, Decisions decisions) {
        ToggleButton take = new ToggleButton("Use imported");
        ToggleButton keep = new ToggleButton("Keep my version");
        take.setSelected(!decisions.isKept(change));
        keep.setSelected(decisions.isKept(change));
        take.setOnAction(_ -> {
            take.setSelected(true);
            decisions.keep(change, false);
        });
        keep.setOnAction(_ -> {
            keep.setSelected(true);
            decisions.keep(change, true);
        });
        SegmentedButton choice = new SegmentedButton(take, keep);
        choice.getStyleClass().addAll("segments", "small-segments");
        choice.getButtons().forEach(button -> {
            button.getStyleClass().setAll("segment");
            button.setMinWidth(Region.USE_PREF_SIZE);
        });
        choice.setMaxWidth(Region.USE_PREF_SIZE);
        GridPane.setMargin(choice, new Insets(4, 0, 4, 23));
        return choice;
    }

    /// A short value stands beside its name, a long one below it.
    private static Region values(ObjectChange change, ValueChange value) {
        Label name = Labels.wrapped(value.name(), "muted");
        Label words = Labels.wrapped(ValueWords.of(change, value), "mono");
        return value.name().length() + words.getText().length() <= ONE_LINE ? new HBox(8, name, words) : new VBox(name, words);
    }

    private static Label grown(Label label) {
        label.setMaxWidth(Double.MAX_VALUE);
        HBox.setHgrow(label, Priority.ALWAYS);
        return label;
    }

    /// The room of a sign.
    static Region blank() {
        StackPane blank = new StackPane();
        blank.getStyleClass().add("difference-sign");
        return blank;
    }

    /// What happens to an object; one that stands elsewhere has an arrow.
    static Difference sign(ObjectChange change) {
        return switch (change.kind()) {
            case ADDED -> Difference.ADDED;
            case REMOVED -> Difference.REMOVED;
            case CHANGED -> place(change).isPresent() ? Difference.MOVED : Difference.CHANGED;
        };
    }

    /// Where it stands, if that is another place than before.
    private static Optional<ValueChange> place(ObjectChange change) {
        return change.part() != ObjectChange.Part.MACHINE_ROOM ? Optional.empty()
                : change.values().stream()
                        .filter(value -> Stream.of("place", "rack", "site").map(ValueKey::of).anyMatch(value.key()::equals))
                        .findFirst();
    }

    /// A filled square with the sign.
    static Region sign(Difference difference) {
        StackPane sign = new StackPane(Icons.of("mdi2" + difference.icon().glyph().charAt(0) + "-" + difference.icon().glyph()));
        sign.getStyleClass().addAll("difference-sign", "difference-" + difference.word());
        return sign;
    }
}
