package org.quorate.app.view.goals;

import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import javafx.beans.property.DoubleProperty;
import javafx.beans.property.SimpleDoubleProperty;
import javafx.beans.value.ObservableValue;
import javafx.css.PseudoClass;
import javafx.scene.AccessibleRole;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.control.ListCell;
import javafx.scene.control.ListView;
import javafx.scene.control.ScrollPane;
import javafx.scene.control.ScrollPane.ScrollBarPolicy;
import javafx.scene.control.skin.VirtualFlow;
import javafx.scene.input.KeyEvent;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;
import org.jspecify.annotations.Nullable;
import org.quorate.app.widget.control.Hints;
import org.quorate.app.widget.control.Icons;
import org.quorate.app.widget.control.Labels;
import org.quorate.app.widget.control.PendingMark;
import org.quorate.app.widget.control.ShortNames;
import org.quorate.app.widget.finding.Severities;
import org.quorate.app.widget.finding.Verdicts;
import org.quorate.drawing.goals.GoalTable;
import org.quorate.finding.Severity;
import org.quorate.model.FailureKind;
import org.quorate.simulate.goal.ClusterRows.Entry;
import org.quorate.simulate.goal.GoalRow;
import org.quorate.simulate.goal.GoalVerdict;

/// Shows a [GoalTable] with one current cell, which the arrow keys move. Only the lines in view have nodes.
final class GoalGrid extends ScrollPane {

    private static final PseudoClass CURRENT = PseudoClass.getPseudoClass("current");
    private static final double LINE_HEIGHT = 58;
    private static final double NAME_WIDTH = 168;
    private static final int NAME_LETTERS = 28;
    private static final int LIST_LETTERS = 22;
    private static final double LEAST_COLUMN = 92;
    private static final double SCROLL_BAR = 12;

    private final Requests requests;
    private final HBox header = new HBox();
    private final ListView<Integer> lines = new ListView<>();
    private final VBox content = new VBox(header, lines);
    private final DoubleProperty columnWidth = new SimpleDoubleProperty(LEAST_COLUMN);
    private final ObservableValue<Double> scrolled = content.parentProperty().flatMap(Node::layoutXProperty).map(x -> -x.doubleValue())
            .orElse(0.0);
    private GoalTable table = GoalTable.EMPTY;
    private Set<FailureKind> dimmed = Set.of();
    private Position current = new Position(0, 0);

    record Position(int line, int column) {
    }

    /// @param leave  runs before the user chooses another cell, and can refuse that
    /// @param moved  runs after the user has chosen another cell
    /// @param toggle requires or releases the current cell
    record Requests(BooleanSupplier leave, Runnable moved, Runnable toggle, Runnable play) {
    }

    GoalGrid(Requests requests) {
        this.requests = requests;
        setId("goal-grid");
        setContent(content);
        setFitToWidth(true);
        setFitToHeight(true);
        setVbarPolicy(ScrollBarPolicy.NEVER);
        setFocusTraversable(true);
        setMinHeight(3 * LINE_HEIGHT);
        setAccessibleRole(AccessibleRole.TEXT);
        setAccessibleRoleDescription("goal matrix");
        setAccessibleHelp("Arrow keys choose a cell. Space requires or releases it. Enter plays its failure.");
        header.getStyleClass().add("goal-header");
        header.setMinHeight(USE_PREF_SIZE);
        lines.setFixedCellSize(LINE_HEIGHT);
        lines.setFocusTraversable(false);
        lines.setCellFactory(_ -> new LineCell());
        widthProperty().subscribe(this::fitColumns);
        addEventFilter(KeyEvent.KEY_PRESSED, this::pressed);
    }

    void show(GoalTable next) {
        table = next;
        header.getChildren().setAll(name(Labels.of(GoalTable.CORNER), new Entry(GoalTable.CORNER, "")));
        next.headings().forEach(text -> header.getChildren().add(inColumn(twoLines(Labels.name(text.value()), text, "goal-heading"))));
        if (lines.getItems().size() != next.lines().size()) {
            lines.getItems().setAll(IntStream.range(0, next.lines().size()).boxed().toList());
        }
        lines.setPrefHeight(next.lines().size() * LINE_HEIGHT + SCROLL_BAR);
        lines.refresh();
        fitColumns();
    }

    /// Marks the columns whose results belong to an earlier design.
    void dim(Set<FailureKind> kinds) {
        dimmed = kinds;
        speak();
        markAll();
    }

    private void speak() {
        if (!table.lines().isEmpty()) {
            boolean isPending = dimmed.contains(table.kinds().get(current.column()));
            setAccessibleText((isPending ? "Pending: " : "") + table.spoken(current.line(), current.column()));
        }
    }

    Position current() {
        return current;
    }

    void select(int line, int column) {
        Position next = new Position(Math.clamp(line, 0, table.lines().size() - 1), Math.clamp(column, 0, table.kinds().size() - 1));
        if (!next.equals(current)) {
            current = next;
            scrollToCurrent();
        }
        speak();
        markAll();
    }

    private void scrollToCurrent() {
        if (lines.lookup(".virtual-flow") instanceof VirtualFlow<?> flow) {
            lines.layout();
            flow.scrollTo(current.line());
        } else {
            lines.scrollTo(current.line());
        }
        scrollToColumn();
    }

    /// The skin restores its scroll position while it resizes the content, so the column is brought into view afterwards.
    @Override
    protected void layoutChildren() {
        double before = getViewportBounds().getWidth();
        super.layoutChildren();
        if (getViewportBounds().getWidth() != before) {
            scrollToColumn();
        }
    }

    private void scrollToColumn() {
        double hidden = content.getMinWidth() - getWidth();
        double right = NAME_WIDTH + (current.column() + 1) * columnWidth.get() + SCROLL_BAR;
        setHvalue(hidden > 0 ? Math.clamp((right - getWidth()) / hidden, 0, 1) : 0);
    }

    private void fitColumns() {
        int count = Math.max(1, table.kinds().size());
        columnWidth.set(Math.max(LEAST_COLUMN, Math.floor((getWidth() - NAME_WIDTH - SCROLL_BAR) / count)));
        content.setMinWidth(NAME_WIDTH + count * LEAST_COLUMN + SCROLL_BAR);
    }

    private void pressed(KeyEvent event) {
        if (table.lines().isEmpty() || event.isShortcutDown() || event.isAltDown()) {
            return;
        }
        int page = (int) (lines.getHeight() / LINE_HEIGHT);
        switch (event.getCode()) {
            case LEFT -> move(0, -1);
            case RIGHT -> move(0, 1);
            case UP -> move(-1, 0);
            case DOWN -> move(1, 0);
            case HOME -> move(0, -table.kinds().size());
            case END -> move(0, table.kinds().size());
            case PAGE_UP -> move(-page, 0);
            case PAGE_DOWN -> move(page, 0);
            case SPACE -> requests.toggle().run();
            case ENTER -> requests.play().run();
            default -> {
                return;
            }
        }
        event.consume();
    }

    private void move(int down, int right) {
        if (requests.leave().getAsBoolean()) {
            select(current.line() + down, current.column() + right);
            requests.moved().run();
        }
    }

    private void markAll() {
        lines.lookupAll(".goal-cell").forEach(this::mark);
        lines.lookupAll(".goal-name .label").forEach(this::markName);
    }

    /// A name may no longer exist if all columns are pending. Its background stays opaque, because cells scroll under it.
    private void markName(Node label) {
        label.setOpacity(dimmed.containsAll(table.kinds()) ? PendingMark.DIMMED : 1);
    }

    private void mark(Node cell) {
        if (cell.getUserData() instanceof Position position && position.column() < table.kinds().size()) {
            cell.pseudoClassStateChanged(CURRENT, position.equals(current));
            cell.setOpacity(dimmed.contains(table.kinds().get(position.column())) ? PendingMark.DIMMED : 1);
        }
    }

    private HBox line(int index) {
        GoalTable.Line content = table.lines().get(index);
        Label title = content.row().filter(row -> row.services().size() > 1).map(GoalGrid::foldedTitle)
                .orElseGet(() -> ShortNames.in(Labels.of(content.heading().value()), table::names));
        HBox line = new HBox(name(title, content.heading()));
        line.getStyleClass().add(index == table.quorumLine() ? "goal-quorum-line" : "goal-line");
        line.setPrefHeight(LINE_HEIGHT);
        IntStream.range(0, table.kinds().size()).forEach(column -> line.getChildren().add(cell(index, column)));
        return line;
    }

    private Node cell(int line, int column) {
        GoalTable.Box box = table.lines().get(line).boxes().get(column);
        Label value = Labels.of(box.text().value(), box.verdict().isPresent() || box.isStopped() ? "strong" : "muted", "goal-value");
        box.verdict().map(Verdicts::icon).ifPresent(value::setGraphic);
        if (box.isStopped()) {
            value.setGraphic(Icons.of(Severities.code(Severity.WARNING), Severities.style(Severity.WARNING)));
        }
        VBox cell = new VBox(value, Labels.name(box.text().detail(), "muted", "goal-detail"));
        if (!box.remark().isEmpty()) {
            cell.getChildren().add(Labels.of(box.remark(), "goal-data-loss", "goal-detail"));
        }
        cell.getStyleClass().addAll("goal-cell", "goal-" + box.verdict().map(GoalVerdict::word).orElse("plain"));
        cell.setId("goal-%d-%s".formatted(line, table.kinds().get(column).word()));
        cell.setUserData(new Position(line, column));
        cell.setAccessibleText(table.spoken(line, column));
        Hints.on(cell, cell.getAccessibleText());
        cell.setOnMouseClicked(_ -> {
            requestFocus();
            move(line - current.line(), column - current.column());
        });
        mark(cell);
        return inColumn(cell);
    }

    private Region inColumn(Region region) {
        region.prefWidthProperty().bind(columnWidth);
        region.setMinWidth(USE_PREF_SIZE);
        return region;
    }

    /// The names stay in view when a narrow window scrolls sideways.
    private Region name(Label title, Entry text) {
        String detail = text.detail().length() > NAME_LETTERS ? text.detail().replaceFirst(" · ", "\n") : text.detail();
        Region name = twoLines(title, new Entry(text.value(), detail), "goal-name");
        name.getChildrenUnmodifiable().forEach(this::markName);
        name.setPrefWidth(NAME_WIDTH);
        name.setMinWidth(NAME_WIDTH);
        name.setViewOrder(-1);
        name.translateXProperty().bind(scrolled);
        return name;
    }

    /// A list of services that is too long becomes its first name and a count, and the count is never cut.
    private static Label foldedTitle(GoalRow row) {
        if (row.label().length() <= LIST_LETTERS) {
            return Labels.name(row.label());
        }
        String others = " and %d more".formatted(row.services().size() - 1);
        Label title = Labels.name(row.services().getFirst().name() + others);
        title.setEllipsisString("…" + others);
        return title;
    }

    private static Region twoLines(Label title, Entry text, String style) {
        title.getStyleClass().add("goal-section");
        VBox box = new VBox(title, Labels.name(text.detail(), "muted", "goal-detail"));
        box.getStyleClass().add(style);
        Hints.on(box, (text.value() + "\n" + text.detail()).strip());
        return box;
    }

    private final class LineCell extends ListCell<Integer> {

        LineCell() {
            setPrefWidth(0);
        }

        @Override
        protected void updateItem(@Nullable Integer index, boolean isEmpty) {
            super.updateItem(index, isEmpty);
            setGraphic(isEmpty || index == null || index >= table.lines().size() ? null : line(index));
        }
    }
}
