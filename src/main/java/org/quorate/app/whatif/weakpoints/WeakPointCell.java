package org.quorate.app.whatif.weakpoints;

import java.util.function.Consumer;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.input.MouseButton;
import javafx.scene.layout.FlowPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;
import org.jspecify.annotations.Nullable;
import org.kordamp.ikonli.javafx.FontIcon;
import org.quorate.app.control.Icons;
import org.quorate.app.control.Labels;
import org.quorate.app.control.WrappedCell;
import org.quorate.app.kind.Kind;
import org.quorate.app.kind.Kinds;
import org.quorate.text.Names;

/// A line of the list of weak points: sign, what fails with its icon, what it does; several alike in one; or the head of a group with its count.
final class WeakPointCell extends WrappedCell<WeakPointLine> {

    /// what is so when the empty set fails
    private static final String AT_REST = "Even without a failure";

    /// @param use plays a point, opens or closes a group
    WeakPointCell(Consumer<WeakPointLine> use) {
        super(WeakPointCell::view);
        getStyleClass().add("weak-point-cell");
        setOnMouseClicked(event -> {
            if (event.getButton() == MouseButton.PRIMARY && getItem() != null) {
                use.accept(getItem());
            }
        });
    }

    @Override
    protected void updateItem(@Nullable WeakPointLine line, boolean none) {
        super.updateItem(line, none);
        setAccessibleText(none || line == null ? null : words(line));
    }

    private static Region view(WeakPointLine line) {
        return switch (line) {
            case WeakPointLine.Head head -> head(head);
            case WeakPointLine.Fold fold -> fold(fold);
            case WeakPointLine.Point(WeakPoint point, boolean inside) -> point(point, inside);
            case WeakPointLine.None(String sentence) -> Labels.wrapped(sentence, "muted");
        };
    }

    private static Region head(WeakPointLine.Head head) {
        Label title = Labels.wrapped(head.group().title(), "column-title");
        HBox.setHgrow(title, Priority.ALWAYS);
        title.setMaxWidth(Double.MAX_VALUE);
        return line(Icons.fold(head.open(), "fold-icon"), title, Labels.of(String.valueOf(head.group().points().size()), "count-badge"));
    }

    private static Region fold(WeakPointLine.Fold fold) {
        AlikePoints points = fold.points();
        VBox words = words(points.effect(), name(points.title(), points.kind()));
        return line(sign(points.points().getFirst()), words, Icons.fold(fold.open(), "fold-icon"));
    }

    private static Region point(WeakPoint point, boolean inside) {
        Label[] names = point.culprits().isEmpty() ? new Label[] {new Label(AT_REST)}
                : point.culprits().stream().map(culprit -> name(culprit.name(), culprit.kind())).toArray(Label[]::new);
        HBox line = line(sign(point), words(point.effect(), names));
        if (inside) {
            line.getStyleClass().add("weak-point-inside");
        }
        return line;
    }

    private static FontIcon sign(WeakPoint point) {
        return Icons.of(point.gravity().icon(), point.gravity().style());
    }

    private static VBox words(String effect, Label... names) {
        FlowPane flow = new FlowPane(names);
        flow.getStyleClass().add("weak-point-names");
        VBox words = new VBox(flow);
        if (!effect.isEmpty()) {
            words.getChildren().add(Labels.wrapped(effect, "row-words"));
        }
        HBox.setHgrow(words, Priority.ALWAYS);
        return words;
    }

    private static Label name(String text, Kind kind) {
        Label name = new Label(text, Kinds.icon(kind, 16));
        name.getStyleClass().add("weak-point-name");
        return name;
    }

    private static HBox line(Node... parts) {
        HBox line = new HBox(parts);
        line.getStyleClass().add("weak-point-line");
        return line;
    }

    private static String words(WeakPointLine line) {
        return switch (line) {
            case WeakPointLine.Head(WeakPointGroup group, boolean open) -> "%s: %d, %s".formatted(group.title(), group.points().size(), open ? "open" : "closed");
            case WeakPointLine.Fold(AlikePoints points, boolean open) -> "%s: %s. %s %s".formatted(points.points().getFirst().gravity().word(), points.title(), points.effect(),
                    open ? "Expanded" : "Collapsed");
            case WeakPointLine.Point(WeakPoint point, _) -> "%s: %s. %s".formatted(point.gravity().word(),
                    Names.listed(point.culprits().stream().map(WeakPoint.Culprit::name).toList()), point.effect());
            case WeakPointLine.None(String sentence) -> sentence;
        };
    }
}
