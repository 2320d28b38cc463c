package org.quorate.app.panel.fencing;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import javafx.css.PseudoClass;
import javafx.geometry.Pos;
import javafx.scene.Parent;
import javafx.scene.control.Button;
import javafx.scene.control.Hyperlink;
import javafx.scene.control.Label;
import javafx.scene.control.TextArea;
import javafx.scene.control.ToggleButton;
import javafx.scene.control.ToggleGroup;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import javafx.scene.layout.StackPane;
import javafx.scene.layout.VBox;
import org.quorate.analysis.Facts;
import org.quorate.analysis.nodes.Node;
import org.quorate.analysis.work.Lazy;
import org.quorate.app.action.KeyNames;
import org.quorate.app.dialog.Dialogs;
import org.quorate.app.task.Newest;
import org.quorate.app.task.Tasks;
import org.quorate.app.widget.control.Buttons;
import org.quorate.app.widget.control.Cards;
import org.quorate.app.widget.control.Copied;
import org.quorate.app.widget.control.Hints;
import org.quorate.app.widget.control.Icons;
import org.quorate.app.widget.control.Labels;
import org.quorate.app.widget.control.PendingMark;
import org.quorate.app.widget.grid.EditableGrid;
import org.quorate.app.widget.grid.GridLook;
import org.quorate.app.widget.kind.Kind;
import org.quorate.compose.fencing.FencingMethod;
import org.quorate.compose.fencing.FencingSetup;
import org.quorate.compose.fencing.FencingTable;
import org.quorate.compose.fencing.SetupNotice;
import org.quorate.compose.table.Table.Position;
import org.quorate.compose.table.TableEdit;
import org.quorate.export.ExportOptions;
import org.quorate.export.change.Differences;
import org.quorate.export.pcs.ChangeScript;
import org.quorate.export.pcs.Runner;
import org.quorate.finding.Finding;
import org.quorate.model.Design;
import org.quorate.model.edit.Edit;
import org.quorate.rules.Checker;

/// The "Set up fencing" dialog: levels, the table of values, and live coverage. The design changes only with Apply.
final class FencingDialog extends VBox {

    private static final String COPY = "Copy";
    /// Below this height, the table gets the room of the device cards.
    private static final double HEIGHT_FOR_DEVICES = 700;

    private static final int FEW_NODES = 3;

    private final Dialogs dialogs;
    private final Checker checker;
    private final Supplier<List<Finding>> findingsBefore;
    private final Newest forecasting;
    private final EditableGrid<FencingTable> grid;
    private final LevelCards levels = new LevelCards(this::setup, this::change, this::addLevel);
    private final SetupNotices notices;
    private final DeviceCards devices = new DeviceCards();
    private final CoveragePane coverage = new CoveragePane(() -> setup().sbdMethod().ifPresent(this::addLevel));
    private final ToggleGroup scope = new ToggleGroup();
    private final Label changes = new Label();
    private final Label findings = Labels.of("", "strong");
    private final Hyperlink commands = new Hyperlink("Show pcs commands", Icons.of("mdi2c-console-line", "link-icon"));
    private final Deque<FencingSetup> undo = new ArrayDeque<>();
    private final Deque<FencingSetup> redo = new ArrayDeque<>();
    private Consumer<Optional<Edit>> closed = _ -> {};
    private String findingDetails = "";

    /// @param selected the nodes that are selected in the window
    FencingDialog(FencingSetup setup, List<Node> selected, Tasks tasks, Dialogs dialogs, Checker checker) {
        this.dialogs = dialogs;
        this.checker = checker;
        findingsBefore = new Lazy<>(() -> checker.check(setup.design(),
                Facts.withoutFixes(checker.described(setup.design()).topology(), Optional.empty())).findings());
        forecasting = new Newest(tasks);
        grid = new EditableGrid<>(FencingTable.of(setup), GridLook.FITTED, new GridListener());
        grid.setId("fencing-table");
        notices = new SetupNotices(grid, this::consent);
        setId("fencing-dialog");
        getStyleClass().add("sheet");
        setMinSize(0, 0);
        setMaxHeight(USE_PREF_SIZE);
        getChildren().addAll(header(setup.allNodes(), selected), body(), footer());
        addEventHandler(KeyEvent.KEY_PRESSED, this::pressed);
        markPending(new PendingMark(forecasting.freshness()));
    }

    private void markPending(PendingMark pending) {
        coverage.mark(pending);
        pending.dim(devices, changes, findings);
        pending.overdue().subscribe((_, isOverdue) -> {
            if (isOverdue) {
                grid.show(grid.table().withoutCoverage());
            }
        });
    }

    /// @param receiver gets the edit if the user applies the setup
    void whenClosed(Consumer<Optional<Edit>> receiver) {
        closed = receiver;
    }

    /// Opens at the first missing value, or else at the nodes that have no fencing yet.
    void start(Facts facts) {
        show(setup());
        // The table cannot scroll before it has rows.
        getScene().getRoot().applyCss();
        getScene().getRoot().layout();
        List<Node> nodes = setup().nodes();
        List<Node> unfenced = nodes.stream().filter(node -> FencingMethod.usedFor(node, facts).isEmpty()).toList();
        if (!unfenced.isEmpty() && unfenced.size() < nodes.size()) {
            grid.select(new Position(nodes.indexOf(unfenced.getLast()), 0), false);
            grid.select(new Position(nodes.indexOf(unfenced.getFirst()), 0), false);
        }
        if (!grid.nextMissing()) {
            levels.focusAdd();
        }
    }

    void close() {
        end(Optional.empty());
    }

    void focusFirst() {
        levels.focusAdd();
    }

    private FencingSetup setup() {
        return grid.table().setup();
    }

    private Region header(List<Node> all, List<Node> selected) {
        VBox title = new VBox(3, Labels.of("Set up fencing", "sheet-title"),
                Labels.of("The levels are tried in order until one succeeds.", "muted"));
        HBox segments = new HBox(segment("fencing-all", "All nodes", all), segment("fencing-selected", "Selected", selected));
        segments.getStyleClass().add("segments");
        HBox end = new HBox(Buttons.icon("fencing-close", "mdi2c-close", "Close", this::dismiss));
        end.getStyleClass().add("sheet-header-end");
        Label applyTo = Labels.of("Apply to", "muted");
        applyTo.setMinWidth(USE_PREF_SIZE);
        HBox header = new HBox(title, applyTo, segments, end);
        title.setMinWidth(USE_PREF_SIZE);
        HBox.setHgrow(title, Priority.ALWAYS);
        header.getStyleClass().add("sheet-header");
        return header;
    }

    private ToggleButton segment(String id, String text, List<Node> nodes) {
        ToggleButton segment = new ToggleButton("%s (%d)".formatted(text, nodes.size()));
        segment.setId(id);
        segment.getStyleClass().setAll("segment");
        segment.setToggleGroup(scope);
        segment.setUserData(nodes);
        segment.setDisable(nodes.isEmpty());
        segment.setOnAction(_ -> {
            segment.setSelected(true);
            change(setup().forNodes(nodes));
        });
        return segment;
    }

    /// The table spans both sides, so that the coverage of a node is in the node's row.
    private Region body() {
        VBox lower = new VBox(notices, devices);
        lower.getStyleClass().add("fencing-lower");
        devices.visibleProperty().bind(parentProperty().flatMap(Parent::layoutBoundsProperty)
                .map(room -> room.getHeight() >= HEIGHT_FOR_DEVICES || setup().nodes().size() <= FEW_NODES).orElse(true));
        devices.managedProperty().bind(devices.visibleProperty());
        VBox rows = new VBox(beside(levels, coverage.head()), grid, beside(lower, coverage.foot()));
        devices.visibleProperty().subscribe(roomy -> coverage.setCompact(!roomy));
        Region side = new Region();
        side.getStyleClass().addAll("coverage-side", "coverage-background");
        StackPane.setAlignment(side, Pos.CENTER_RIGHT);
        StackPane body = new StackPane(side, rows);
        rows.getStyleClass().add("fencing-rows");
        body.setMinHeight(0);
        VBox.setVgrow(body, Priority.ALWAYS);
        return body;
    }

    private static HBox beside(Region left, Region right) {
        HBox row = new HBox(left, right);
        left.setMinWidth(0);
        // Wrapped text is measured at the preferred width, if that is less than the available one.
        left.setPrefWidth(Short.MAX_VALUE);
        HBox.setHgrow(left, Priority.ALWAYS);
        row.setMinHeight(USE_PREF_SIZE);
        return row;
    }

    private Region footer() {
        changes.setId("fencing-changes");
        findings.setId("fencing-findings");
        Hints.on(findings, () -> findingDetails);
        commands.setId("fencing-commands");
        commands.setOnAction(_ -> showCommands());
        Button cancel = Buttons.of("Cancel", this::close);
        cancel.setId("fencing-cancel");
        Button apply = Buttons.of("Apply", this::apply);
        apply.setId("fencing-apply");
        apply.getStyleClass().add("accent");
        Hints.on(apply, KeyNames.of("Shortcut+Enter"));
        Region gap = new Region();
        HBox.setHgrow(gap, Priority.ALWAYS);
        Stream.of(findings, commands).forEach(part -> part.setMinWidth(USE_PREF_SIZE));
        HBox footer = new HBox(changes, findings, commands, gap, cancel, apply);
        footer.getStyleClass().add("sheet-footer");
        return footer;
    }

    private void pressed(KeyEvent event) {
        boolean shortcut = event.isShortcutDown();
        if (event.getCode() == KeyCode.ESCAPE) {
            dismiss();
        } else if (event.getCode() == KeyCode.F8) {
            grid.nextMissing();
        } else if (shortcut && event.getCode() == KeyCode.ENTER) {
            apply();
        } else if (shortcut && event.getCode() == KeyCode.Z && !event.isShiftDown()) {
            step(undo, redo);
        } else if (shortcut && (event.getCode() == KeyCode.Y || event.getCode() == KeyCode.Z)) {
            step(redo, undo);
        } else {
            return;
        }
        event.consume();
    }

    private void step(Deque<FencingSetup> from, Deque<FencingSetup> to) {
        if (!from.isEmpty()) {
            to.push(setup());
            levels.forget();
            show(from.pop());
        }
    }

    private void addLevel(FencingMethod method) {
        change(setup().adding(method));
        grid.select(new Position(0, 0), false);
        grid.nextMissing();
    }

    private void consent(FencingSetup.Consent consent) {
        if (consent != FencingSetup.Consent.OVERRIDE || dialogs.confirm("Replace the fencing levels of these nodes?",
                "Each node gets one level per method, targeted by name. "
                        + "Pacemaker then ignores levels by pattern or attribute for that node.",
                "Override")) {
            change(setup().with(consent));
        }
    }

    private void change(FencingSetup changed) {
        if (!changed.equals(setup())) {
            undo.push(setup());
            redo.clear();
        }
        show(changed);
    }

    private void show(FencingSetup setup) {
        grid.show(grid.table().showing(setup));
        levels.show();
        notices.show(SetupNotice.of(grid.table()));
        if (scope.getSelectedToggle() == null || !scope.getSelectedToggle().getUserData().equals(setup.nodes())) {
            scope.getToggles().stream().filter(toggle -> toggle.getUserData().equals(setup.nodes())).findFirst()
                    .ifPresent(scope::selectToggle);
        }
        forecast(setup);
    }

    private void forecast(FencingSetup setup) {
        pseudoClassStateChanged(PseudoClass.getPseudoClass("computing"), true);
        forecasting.run(() -> Forecast.of(setup, checker, findingsBefore), forecast -> {
            pseudoClassStateChanged(PseudoClass.getPseudoClass("computing"), false);
            grid.show(grid.table().with(forecast.coverage()));
            coverage.show(forecast);
            devices.show(forecast.result());
            changes.setText(forecast.changes());
            findings.setText(forecast.findings());
            findingDetails = forecast.details();
            commands.setDisable(!forecast.result().changesDesign());
        });
    }

    private void showCommands() {
        Design before = setup().design();
        Design after = setup().result().design();
        String script = ChangeScript.of(before, after, Differences.between(before, after), ExportOptions.DEFAULT).text();
        TextArea text = new TextArea(Runner.omittedFrom(script));
        text.setId("fencing-script");
        text.setEditable(false);
        text.setWrapText(true);
        text.getStyleClass().add("mono");
        text.setPrefSize(880, 440);
        if (dialogs.choose("pcs commands for this change", text, List.of(COPY, "Close")).equals(COPY)) {
            Copied.text(script);
        }
    }

    private void dismiss() {
        if (!setup().result().changesDesign() || dialogs.confirm("Discard the changes to fencing?",
                "The levels and values that you entered are not applied.", "Discard")) {
            close();
        }
    }

    private void apply() {
        grid.endEdit();
        if (!levels.focusInvalid()) {
            end(Optional.of(setup().edit()));
        }
    }

    private void end(Optional<Edit> edit) {
        forecasting.forget();
        closed.accept(edit);
    }

    private final class GridListener implements EditableGrid.Listener<FencingTable> {

        @Override
        public void edited(TableEdit<FencingTable> edit) {
            change(edit.table().setup());
            notices.showRejected(edit);
        }

        @Override
        public void typed(Supplier<FencingTable> table) {
            forecast(table.get().setup());
        }

        @Override
        public void explain(Position at, javafx.scene.Node cell) {
            Node node = setup().nodes().get(at.row());
            grid.table().failure(at.column()).ifPresent(failure -> grid.table().coverage().flatMap(all -> all.cell(node, failure))
                    .ifPresent(result -> Cards.show(cell, CoveragePane.explanation(node, failure, result))));
        }

        @Override
        public Kind kind(int row) {
            return setup().nodes().get(row).isClusterNode() ? Kind.CLUSTER_HOST : Kind.REMOTE_HOST;
        }
    }
}
