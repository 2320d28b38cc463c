package org.quorate.app.panel.fencing;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javafx.geometry.Pos;
import javafx.scene.AccessibleRole;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.ScrollPane;
import javafx.scene.control.Tooltip;
import javafx.scene.input.KeyCode;
import javafx.scene.layout.ColumnConstraints;
import javafx.scene.layout.GridPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import javafx.scene.layout.StackPane;
import javafx.scene.layout.VBox;
import javafx.scene.text.Text;
import org.kordamp.ikonli.javafx.FontIcon;
import org.quorate.analysis.fencing.availability.FencingMatrix;
import org.quorate.analysis.fencing.availability.Verdict;
import org.quorate.analysis.nodes.Node;
import org.quorate.app.document.Derived;
import org.quorate.app.document.DesignSession;
import org.quorate.app.shell.Panel;
import org.quorate.app.widget.control.Buttons;
import org.quorate.app.widget.control.Icons;
import org.quorate.app.widget.control.Labels;
import org.quorate.app.widget.control.PendingMark;
import org.quorate.app.widget.control.WhenVisible;
import org.quorate.app.widget.finding.Mark;
import org.quorate.app.widget.kind.Kind;
import org.quorate.app.widget.kind.Kinds;
import org.quorate.model.ElementId;
import org.quorate.simulate.sweep.Assurance;
import org.quorate.simulate.sweep.Fenceability;
import org.quorate.simulate.sweep.NodeFenceability;
import org.quorate.text.Abbreviations;

/// The fencing matrix: a row for each cluster node and remote node, a column for each try, at last how it comes out;
/// guest nodes in one row, since they follow their host. What is not known is never green. A click on a try or a result explains it.
public final class FencingPanel implements Panel {

    private static final double LEAST_RESULT_WIDTH = 110;

    private final Consumer<ElementId> go;
    private final CoverageCard coverage;
    private final GridPane table = new GridPane(8, 5);
    private final VBox foot = new VBox();
    private final Label empty = new Label();
    private final PendingMark pending;
    private final HBox accessory;
    private final StackPane content = new StackPane();
    private final Supplier<String> resultTitle;
    private List<FencingMatrix.ByDevice> rows = List.of();
    private int tries;
    private long levels;
    private boolean hasResults;

    /// @param go selects an element and brings it into view
    /// @param setUp opens the "Set up fencing" dialog
    public FencingPanel(DesignSession session, Derived<?, Fenceability> fencing, CoverageCard coverage, Consumer<ElementId> go,
            Runnable setUp) {
        resultTitle = () -> session.status().isPresent() ? "Result with all nodes up" : "Result";
        this.coverage = coverage;
        Button edit = Buttons.of("Set up fencing…", "mdi2s-shield-edit-outline", setUp);
        edit.setMinWidth(Region.USE_PREF_SIZE);
        edit.setId("matrix-set-up");
        edit.getStyleClass().add("small");
        edit.visibleProperty().bind(table.visibleProperty());
        accessory = new HBox(edit);
        accessory.setAlignment(Pos.CENTER_RIGHT);
        this.go = go;
        table.getStyleClass().add("matrix");
        ScrollPane scroll = new ScrollPane(table);
        scroll.setFitToWidth(true);
        empty.getStyleClass().addAll("muted", "empty-state");
        content.setId("fencing");
        VBox.setVgrow(scroll, Priority.ALWAYS);
        content.getChildren().addAll(new VBox(scroll, foot), empty);
        pending = new PendingMark(fencing.freshness());
        Runnable show = WhenVisible.by(content,
                () -> fencing.value().ifPresentOrElse(this::show, () -> showInstead(fencing.failureText().orElse(""))));
        fencing.listen(show);
        show.run();
    }

    @Override
    public String id() {
        return "fencing";
    }

    @Override
    public String title() {
        return "Fencing matrix";
    }

    @Override
    public String icon() {
        return "mdi2s-shield-outline";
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
    public Optional<Region> accessory() {
        return Optional.of(accessory);
    }

    private void show(Fenceability fencing) {
        FencingMatrix matrix = fencing.matrix();
        Map<Node, NodeFenceability> results = new HashMap<>();
        fencing.nodes().forEach(node -> results.put(node.node(), node));
        rows = matrix.byDevice().toList();
        List<FencingMatrix.WithHost> guests = matrix.withHost().toList();
        tries = rows.stream().mapToInt(row -> hasLevels(row) ? row.ways().size() : Math.min(1, row.ways().size())).max().orElse(0);
        levels = rows.stream().mapToLong(row -> row.ways().stream().filter(way -> way.level().isPresent()).count()).max().orElse(0);
        hasResults = results.isEmpty() || results.values().stream().anyMatch(node -> node.assurance() != Assurance.UNKNOWN);
        addColumns();
        rows.forEach(row -> add(row, Optional.ofNullable(results.get(row.node()))));
        if (!guests.isEmpty()) {
            addGuests(guests, fencing.guestNodes());
        }
        foot.getChildren().setAll(notes(fencing).stream().map(FencingPanel::legend).toList());
        empty.setVisible(false);
        table.setVisible(true);
        if (rows.isEmpty() && guests.isEmpty()) {
            showInstead("No cluster or remote nodes yet.");
        }
    }

    private void showInstead(String text) {
        table.getChildren().clear();
        foot.getChildren().clear();
        table.setVisible(false);
        empty.setText(text);
        empty.setVisible(true);
    }

    private Abbreviations names() {
        Stream<String> nodes = rows.stream().map(row -> row.node().name());
        Stream<String> devices =
                rows.stream().flatMap(row -> row.ways().stream()).flatMap(way -> way.cells().stream()).map(FencingMatrix.Cell::device);
        return new Abbreviations(Stream.concat(nodes, devices).distinct().toList());
    }

    private void addColumns() {
        table.getChildren().clear();
        table.getColumnConstraints().setAll(new ColumnConstraints(Region.USE_COMPUTED_SIZE, Region.USE_COMPUTED_SIZE, 200));
        table.add(Labels.of("Target", "column-title"), 0, 0);
        for (int i = 0; i <= tries; i++) {
            ColumnConstraints column = i < tries ? new ColumnConstraints() : new ColumnConstraints(LEAST_RESULT_WIDTH, 260, Double.MAX_VALUE);
            column.setHgrow(Priority.ALWAYS);
            table.getColumnConstraints().add(column);
            if (i < tries || hasResults) {
                table.add(Labels.wrapped(i < tries ? title(i) : resultTitle.get(), "column-title"), i + 1, 0);
            }
        }
    }

    private String title(int column) {
        return column < levels ? "Level " + (column + 1) : levels == 0 ? "Fence devices" : "Fallback";
    }

    private static boolean hasLevels(FencingMatrix.ByDevice row) {
        return row.ways().stream().anyMatch(way -> way.level().isPresent());
    }

    /// Devices without levels share one place across the columns, because nothing orders them.
    private Region withoutLevels(FencingMatrix.ByDevice row) {
        VBox devices = new VBox();
        if (levels > 0 || row.ways().size() > 1) {
            devices.getChildren().add(Labels.wrapped(row.unordered().isEmpty() ? "No levels" : "No levels: tried in any order", "muted"));
        }
        for (FencingMatrix.Way way : row.ways()) {
            Region cell = cell(row.node(), way, 0);
            VBox.setVgrow(cell, Priority.ALWAYS);
            devices.getChildren().add(cell);
        }
        return devices;
    }

    /// States each missing fact once. The first line replaces a column of unknown results.
    private List<String> notes(Fenceability fencing) {
        List<String> notes = new ArrayList<>(fencing.matrix().byDevice().flatMap(row -> Stream.concat(Stream.of(row.verdict()),
                row.ways().stream().map(FencingMatrix.Way::verdict))).flatMap(verdict -> verdict.reasons().stream())
                .map(Verdict.Reason::cause).distinct().sorted().flatMap(cause -> Explanation.of(cause).stream()).toList());
        if (!hasResults) {
            notes.addFirst("Fencing is %s. %s".formatted(fencing.text(), notes.removeFirst()));
        }
        fencing.missingFact().ifPresent(notes::add);
        fencing.matrix().openOrder().ifPresent(notes::add);
        return notes;
    }

    private static Label legend(String text) {
        Label legend = Labels.wrapped(text, "muted", "matrix-legend");
        legend.setGraphic(Icons.of("mdi2h-help-circle-outline", "unknown-icon"));
        return legend;
    }

    /// Begins a row with the line above it.
    private int row() {
        int at = table.getRowCount();
        Region line = new Region();
        line.getStyleClass().add("matrix-line");
        line.setMouseTransparent(true);
        table.add(line, 0, at, tries + 2, 1);
        return at;
    }

    /// @param result empty for the only member of a cluster
    private void add(FencingMatrix.ByDevice row, Optional<NodeFenceability> result) {
        int at = row();
        table.add(target(row.node()), 0, at);
        if (hasLevels(row)) {
            for (int i = 0; i < row.ways().size(); i++) {
                table.add(cell(row.node(), row.ways().get(i), i + 1), i + 1, at);
            }
        } else if (!row.ways().isEmpty()) {
            table.add(withoutLevels(row), 1, at, tries, 1);
        }
        if (!hasResults) {
            return;
        }
        Label verdict = result.map(node -> verdict(Mark.of(node.assurance()), node.brief()))
                .orElseGet(() -> verdict(Mark.NONE, "not needed"));
        if (result.isPresent()) {
            Tooltip.install(verdict, new Tooltip("Click to see which level fences " + row.node().name() + " in each failure"));
            explainBy(verdict, () -> coverage.show(verdict, row.node()));
        }
        table.add(verdict, tries + 1, at);
    }

    private void addGuests(List<FencingMatrix.WithHost> guests, List<NodeFenceability> results) {
        int at = row();
        String names = guests.size() == 1 ? guests.getFirst().node().name() : guests.getFirst().node().name() + " to " + guests.getLast().node().name();
        Label target = MatrixName.of(new Label(names, Kinds.icon(Kind.GUEST, 16)), this::names);
        target.setTooltip(new Tooltip(guests.stream().map(guest -> guest.node().name()).collect(Collectors.joining(", "))));
        table.add(target, 0, at);
        if (tries > 0) {
            table.add(Labels.wrapped("Fenced by stopping the VM or fencing its host", "muted"), 1, at, tries, 1);
        }
        Optional<NodeFenceability> worst = results.stream().max(Comparator.comparing(NodeFenceability::assurance));
        if (hasResults || worst.filter(NodeFenceability::isImpossible).isPresent()) {
            Label verdict = worst.map(guest -> verdict(Mark.of(guest.assurance()), guest.isImpossible() ? guest.brief() : "depends on its host"))
                    .orElseGet(() -> verdict(Mark.NONE, "not needed"));
            table.add(verdict, tries + 1, at);
        }
    }

    private Button target(Node node) {
        Kind kind = switch (node.kind()) {
            case CLUSTER -> Kind.CLUSTER_HOST;
            case REMOTE -> Kind.REMOTE_HOST;
            case GUEST -> Kind.GUEST;
        };
        Button target = MatrixName.of(new Button(node.name(), Kinds.icon(kind, 16)), this::names);
        target.setMnemonicParsing(false);
        target.getStyleClass().addAll("flat", "matrix-target");
        target.setOnAction(event -> go.accept(node.machine().orElse(node.element())));
        return target;
    }

    /// Devices of one try that must all succeed are joined by "+". A level is named where its number is not that of the try.
    private Region cell(Node node, FencingMatrix.Way way, int number) {
        String devices = way.cells().stream().map(FencingMatrix.Cell::device).collect(Collectors.joining(" + "));
        Label name = Labels.of(way.level().filter(level -> !level.index().equals(Integer.toString(number))).map(level -> "level " + level.index() + ": ").orElse("") + devices);
        Assurance assurance = Assurance.of(way.verdict());
        boolean isExplainedBelow = assurance == Assurance.UNKNOWN && !hasResults;
        if (!isExplainedBelow) {
            name.setGraphic(Mark.of(assurance).icon());
        }
        HBox cell = new HBox(8, MatrixName.of(name, this::names));
        if (!way.verdict().isPossible()) {
            Label reason = Labels.wrapped(way.verdict().text(), "condition");
            reason.setPrefWidth(160);
            reason.setMaxWidth(Double.MAX_VALUE);
            VBox lines = new VBox(name, reason);
            lines.setAlignment(Pos.CENTER_LEFT);
            HBox.setHgrow(lines, Priority.ALWAYS);
            cell.getChildren().setAll(lines);
        } else if (assurance.compareTo(Assurance.HAS_DEVICE) > 0 && !isExplainedBelow) {
            cell.getChildren().add(condition(Assurance.limit(way.verdict())));
        }
        Tooltip.install(cell, new Tooltip(devices + ": " + way.verdict().text()));
        cell.setAccessibleText("%s, %s: %s".formatted(node.name(), devices, way.verdict().text()));
        explainBy(cell, () -> Explanation.show(cell, node, way));
        cell.getStyleClass().addAll("matrix-cell", isExplainedBelow ? "unknown" : Mark.of(assurance).style());
        return cell;
    }

    private static void explainBy(Region cell, Runnable explain) {
        cell.setAccessibleRole(AccessibleRole.BUTTON);
        cell.setFocusTraversable(true);
        cell.setOnMouseClicked(_ -> explain.run());
        cell.setOnKeyPressed(event -> {
            if (event.getCode() == KeyCode.ENTER || event.getCode() == KeyCode.SPACE) {
                explain.run();
                event.consume();
            }
        });
    }

    /// Where the reason has no room, the sign stands alone. The result and a click tell the rest.
    private static Label condition(String text) {
        Label label = Labels.of("", "condition");
        label.setMinWidth(0);
        label.setPrefWidth(0);
        label.setMaxWidth(Double.MAX_VALUE);
        HBox.setHgrow(label, Priority.ALWAYS);
        label.widthProperty().subscribe((_, width) -> label.setText(width(text, label) <= width.doubleValue() ? text : ""));
        return label;
    }

    private static double width(String words, Label label) {
        Text text = new Text(words);
        text.setFont(label.getFont());
        return Math.ceil(text.getLayoutBounds().getWidth());
    }

    private static Label verdict(Mark mark, String text) {
        Label label = new Label(text, mark.icon());
        label.setWrapText(true);
        label.setMinHeight(Region.USE_PREF_SIZE);
        label.getStyleClass().add("matrix-verdict");
        return label;
    }

    public static FontIcon icon(Verdict verdict) {
        return Mark.of(Assurance.of(verdict)).icon();
    }
}
