package org.quorate.app.view.table;

import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import javafx.beans.property.ReadOnlyDoubleProperty;
import javafx.beans.property.ReadOnlyDoubleWrapper;
import javafx.geometry.Orientation;
import javafx.scene.Node;
import javafx.scene.Scene;
import javafx.scene.control.SplitPane;
import javafx.scene.control.ToggleButton;
import javafx.scene.layout.Region;
import javafx.scene.transform.Scale;
import org.jspecify.annotations.Nullable;
import org.quorate.app.action.Actions;
import org.quorate.app.action.Command;
import org.quorate.app.dialog.Dialogs;
import org.quorate.app.shell.DesignView;
import org.quorate.app.shell.WindowFrame;
import org.quorate.app.view.canvas.state.Probe;
import org.quorate.app.widget.control.Hints;
import org.quorate.app.widget.control.Icons;
import org.quorate.compose.table.Table.Position;
import org.quorate.drawing.TitleBlock;
import org.quorate.export.ViewPicture;
import org.quorate.finding.Finding;
import org.quorate.model.ElementId;

/// The Table view: one tab, or two above each other.
public final class TablesView extends Region implements DesignView {

    private final List<TableTab> tabs;
    private final DesignView drawing;
    private final SplitPane halves = new SplitPane();
    private final ToggleButton split = new ToggleButton("Split", Icons.of("mdi2v-view-split-horizontal"));
    private final TablePane upperPane;
    private final TablePane lowerPane;
    private final ReadOnlyDoubleWrapper zoom = new ReadOnlyDoubleWrapper(1);
    private final Actions actions;
    private TableTab upper;
    private TableTab lower;

    /// Whether the focus was last in the lower half.
    private boolean inLower;

    /// @param drawing supplies pictures, because a table has none
    public TablesView(TableContext context, List<TableTab> tabs, DesignView drawing) {
        this.tabs = List.copyOf(tabs);
        this.drawing = drawing;
        actions = context.actions();
        upper = tabs.getFirst();
        lower = tabs.getLast();
        split.setId("table-split");
        Hints.on(split, "Show two tabs above each other");
        split.setOnAction(_ -> arrange());
        upperPane = new TablePane("table-tab-", tabs, tab -> choose(tab, false), List.of(split));
        lowerPane = new TablePane("table-lower-tab-", tabs, tab -> choose(tab, true), List.of());
        sceneProperty().flatMap(Scene::focusOwnerProperty).subscribe((_, owner) -> focusChanged(owner));
        halves.setOrientation(Orientation.VERTICAL);
        halves.getItems().add(upperPane);
        Scale scale = new Scale();
        scale.xProperty().bind(zoom);
        scale.yProperty().bind(zoom);
        halves.getTransforms().add(scale);
        zoom.subscribe(this::requestLayout);
        setId("tables");
        getChildren().add(halves);
        parentProperty().subscribe((_, _) -> arrange());
    }

    /// The tab with the focus, or the one that had it last.
    public TableTab current() {
        return inLower && split.isSelected() ? lower : upper;
    }

    /// The table that commands apply to; empty if the view shows none.
    public Optional<GridTab> grid() {
        return grids(Stream.of(current(), upper, lower)).filter(GridTab::isShown).findFirst();
    }

    boolean isActive() {
        return getParent() != null;
    }

    void open(String id) {
        tabs.stream().filter(tab -> tab.id().equals(id)).forEach(tab -> choose(tab, split.isSelected() && !tab.equals(upper)));
    }

    void zoomTo(double factor) {
        zoom.set(factor);
    }

    private static Stream<GridTab> grids(Stream<TableTab> some) {
        return some.filter(GridTab.class::isInstance).map(GridTab.class::cast);
    }

    private void focusChanged(@Nullable Node owner) {
        inLower = WindowFrame.isWithin(owner, lowerPane) || (inLower && !WindowFrame.isWithin(owner, upperPane));
        actions.refresh();
    }

    /// Choosing the tab of the other half swaps the two.
    private void choose(TableTab tab, boolean below) {
        TableTab other = below ? upper : lower;
        TableTab replaced = below ? lower : upper;
        TableTab rest = other.equals(tab) ? replaced : other;
        upper = below ? rest : tab;
        lower = below ? tab : rest;
        inLower = below;
        if (!rest.equals(other)) {
            upperPane.show(null);
        }
        arrange();
        tab.node().requestFocus();
    }

    private void arrange() {
        boolean two = split.isSelected();
        if (isActive()) {
            lowerPane.show(two ? lower : null);
            upperPane.show(upper);
        }
        if (two != halves.getItems().contains(lowerPane)) {
            halves.getItems().setAll(two ? List.of(upperPane, lowerPane) : List.of(upperPane));
            halves.setDividerPositions(0.55);
        }
        tabs.forEach(tab -> tab.setShown(isActive() && (tab.equals(upper) || (two && tab.equals(lower)))));
        actions.refresh();
    }

    @Override
    protected void layoutChildren() {
        halves.resizeRelocate(0, 0, getWidth() / zoom.get(), getHeight() / zoom.get());
    }

    @Override
    public void requestFocus() {
        current().node().requestFocus();
    }

    @Override
    public Command command() {
        return Command.VIEW_TABLE;
    }

    @Override
    public Command.Submenu choice() {
        return Command.Submenu.GROUP_BY;
    }

    @Override
    public Region node() {
        return this;
    }

    @Override
    public void bind(Actions window) {
        new TableCommands(this, window).bind();
    }

    @Override
    public boolean runs(Command command) {
        return TableCommands.runs(command);
    }

    /// Prefers the tabs that are shown, and otherwise opens the first one that lists any of the objects.
    @Override
    public void reveal(Collection<ElementId> ids) {
        if (ids.isEmpty()) {
            return;
        }
        grids(Stream.concat(grid().stream(), Stream.concat(grids(tabs.stream()).filter(GridTab::isShown), tabs.stream())))
                .filter(tab -> tab.lists(ids)).findFirst().ifPresent(tab -> {
                    if (tab.isShown()) {
                        inLower = tab.equals(lower);
                    } else {
                        lower = tab.equals(lower) ? upper : lower;
                        upper = tab;
                        inLower = false;
                        arrange();
                        applyCss();
                        layout();
                    }
                    tab.reveal(ids);
                });
    }

    @Override
    public void seek(Collection<ElementId> ids) {
        reveal(ids);
    }

    @Override
    public boolean rename(ElementId id) {
        reveal(List.of(id));
        return grid().flatMap(tab -> tab.visible().rowsOf(List.of(id)).stream()
                .filter(row -> tab.visible().objects(row).getFirst().equals(id)).map(row -> new Position(row, 0))
                .filter(name -> tab.visible().cell(name).editable()).findFirst().map(name -> {
                    tab.sheet().goTo(name);
                    tab.sheet().grid().activate();
                    return true;
                })).orElse(false);
    }

    @Override
    public boolean cancelGesture() {
        return grid().filter(tab -> tab.sheet().grid().cancelFill()).isPresent();
    }

    @Override
    public void showFindings(List<Finding> findings) {
        grids(tabs.stream()).forEach(tab -> tab.showFindings(findings));
    }

    @Override
    public void probe(Optional<Probe> probe) {
        tabs.forEach(tab -> tab.probe(probe));
    }

    @Override
    public void fitNext() {
        zoom.set(1);
        grids(tabs.stream()).forEach(GridTab::reset);
        split.setSelected(false);
        upper = tabs.getFirst();
        lower = tabs.getLast();
        arrange();
    }

    public ReadOnlyDoubleProperty zoomProperty() {
        return zoom.getReadOnlyProperty();
    }

    @Override
    public ViewPicture picture() {
        return drawing.picture();
    }

    @Override
    public void print(Dialogs dialogs, TitleBlock title) {
        drawing.print(dialogs, title);
    }

    @Override
    public boolean isBusy() {
        return tabs.stream().anyMatch(TableTab::isBusy);
    }
}
