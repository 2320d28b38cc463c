package org.quorate.app.mode.compare;

import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import javafx.beans.property.ReadOnlyIntegerProperty;
import javafx.beans.property.ReadOnlyIntegerWrapper;
import javafx.scene.control.Label;
import javafx.scene.control.ListView;
import javafx.scene.control.skin.VirtualFlow;
import javafx.scene.input.KeyCode;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;
import org.jspecify.annotations.Nullable;
import org.quorate.app.shell.Panel;
import org.quorate.app.widget.control.Labels;
import org.quorate.app.widget.control.PendingMark;
import org.quorate.app.widget.control.WrappedCell;
import org.quorate.export.change.ObjectChange;

/// The differences in one of their orders.
final class DifferenceList implements Panel {

    private final String id;
    private final String title;
    private final Function<Lines, List<Line>> order;
    private final Consumer<ObjectChange> choose;
    private final ListView<Line> list = new ListView<>();
    private final Label placeholder = Labels.wrapped("Comparing…", "empty-state", "muted");
    private final boolean counted;
    private final VBox content;
    private final PendingMark pending;
    private final Set<String> toggled = new HashSet<>();
    private final ReadOnlyIntegerWrapper groups = new ReadOnlyIntegerWrapper();
    private Optional<Compared> shown = Optional.empty();
    private Optional<ObjectChange> chosen = Optional.empty();
    private Optional<Decisions> decisions = Optional.empty();
    private boolean showing;

    /// @param order  in which the lines stand
    /// @param counted whether its groups are worth counting at its tab
    /// @param choose is told which difference was selected
    /// @param foot   stands below the list
    DifferenceList(String id, String title, Function<Lines, List<Line>> order, boolean counted, Consumer<ObjectChange> choose,
            Region foot, PendingMark pending) {
        this.pending = pending;
        this.id = id;
        this.title = title;
        this.order = order;
        this.counted = counted;
        this.choose = choose;
        list.setId(id);
        list.setAccessibleText("Differences " + title.toLowerCase(java.util.Locale.ROOT));
        list.getStyleClass().add("differences");
        list.setCellFactory(_ -> cell());
        list.setPlaceholder(placeholder);
        list.getSelectionModel().selectedItemProperty().subscribe(this::selected);
        list.setOnKeyPressed(event -> {
            if (event.getCode() == KeyCode.ENTER || event.getCode() == KeyCode.SPACE) {
                toggle(list.getSelectionModel().getSelectedItem());
                event.consume();
            }
        });
        VBox.setVgrow(list, Priority.ALWAYS);
        content = new VBox(list, foot);
    }

    private WrappedCell<Line> cell() {
        WrappedCell<Line> cell = new WrappedCell<>(line -> new LineView(decisions).of(line));
        cell.getStyleClass().add("difference-cell");
        cell.setOnMouseClicked(_ -> toggle(cell.getItem()));
        return cell;
    }

    private void toggle(@Nullable Line line) {
        if (line instanceof Line.Heading heading) {
            flip(heading.group());
            show();
        }
    }

    private void selected(@Nullable Line line) {
        if (!showing && line instanceof Line.Changed changed) {
            choose.accept(changed.change());
        }
    }

    /// Lets the user say of each difference whether it is wanted.
    void decide(Optional<Decisions> asked) {
        decisions = asked;
        list.refresh();
    }

    void show(Compared compared) {
        shown = Optional.of(compared);
        placeholder.setText("No differences.");
        show();
    }

    void clear() {
        shown = Optional.empty();
        placeholder.setText("Comparing…");
        show();
    }

    private void show() {
        List<Line> lines = lines(false);
        groups.set((int) lines.stream().filter(Line.Heading.class::isInstance).count());
        showing = true;
        list.getItems().setAll(lines);
        showing = false;
        mark(chosen);
    }

    /// Marks a difference, and unfolds where it stands.
    void mark(Optional<ObjectChange> change) {
        chosen = change;
        showing = true;
        Optional<Line> present = line(list.getItems(), change);
        if (present.isEmpty()) {
            line(lines(true), change).map(Line::group).ifPresent(group -> {
                flip(group);
                list.getItems().setAll(lines(false));
            });
            present = line(list.getItems(), change);
        }
        Line selected = list.getSelectionModel().getSelectedItem();
        if (!(selected instanceof Line.Changed changed && Optional.of(changed.change()).equals(change))) {
            list.getSelectionModel().clearSelection();
            present.ifPresent(line -> {
                list.getSelectionModel().select(line);
                reveal(list.getItems().indexOf(line));
            });
        }
        showing = false;
    }

    /// The list stands still where the line is in sight.
    private void reveal(int index) {
        boolean inSight = list.lookup(".virtual-flow") instanceof VirtualFlow<?> flow && flow.getVisibleCell(Math.max(0, index - 1)) != null
                && flow.getVisibleCell(Math.min(list.getItems().size() - 1, index + 1)) != null;
        if (!inSight) {
            list.scrollTo(Math.max(0, index - 3));
        }
    }

    private static Optional<Line> line(List<Line> lines, Optional<ObjectChange> wanted) {
        return lines.stream().filter(line -> line instanceof Line.Changed changed && Optional.of(changed.change()).equals(wanted))
                .findFirst();
    }

    /// @param whole whether what is folded counts too
    private List<Line> lines(boolean whole) {
        return shown.map(compared -> order.apply(new Lines(compared, toggled, whole))).orElse(List.of());
    }

    private void flip(String group) {
        if (!toggled.remove(group)) {
            toggled.add(group);
        }
    }

    /// The differences in the order in which they are listed, also those that are folded.
    List<ObjectChange> inOrder() {
        return lines(true).stream().flatMap(line -> line instanceof Line.Changed changed ? Stream.of(changed.change()) : Stream.empty())
                .distinct().toList();
    }

    @Override
    public String id() {
        return id;
    }

    @Override
    public String title() {
        return title;
    }

    @Override
    public String icon() {
        return "mdi2c-compare";
    }

    @Override
    public Optional<PendingMark> pending() {
        return Optional.of(pending);
    }

    @Override
    public Region content() {
        return content;
    }

    @Override
    public Optional<ReadOnlyIntegerProperty> count() {
        return counted ? Optional.of(groups.getReadOnlyProperty()) : Optional.empty();
    }

    @Override
    public void takeFocus() {
        list.requestFocus();
    }
}
