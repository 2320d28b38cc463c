package org.quorate.app.view.cluster;

import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import javafx.scene.control.Button;
import javafx.scene.layout.BorderPane;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;
import org.quorate.app.action.Actions;
import org.quorate.app.action.Command;
import org.quorate.app.action.Menus;
import org.quorate.app.document.DesignSession;
import org.quorate.app.document.Selection;
import org.quorate.app.panel.sizing.SizingBar;
import org.quorate.app.task.Tasks;
import org.quorate.app.view.DiagramLens;
import org.quorate.app.view.DiagramMenu;
import org.quorate.app.view.DiagramPointer;
import org.quorate.app.view.DiagramView;
import org.quorate.app.view.canvas.state.Probe;
import org.quorate.app.widget.control.Labels;
import org.quorate.app.widget.theme.Themes;
import org.quorate.drawing.cluster.ClusterDiagram;
import org.quorate.drawing.cluster.ClusterDrawing;
import org.quorate.drawing.shape.DisplayList;
import org.quorate.drawing.shape.Group;
import org.quorate.export.ViewPicture;
import org.quorate.layout.Rect;
import org.quorate.layout.cluster.NodeBox;
import org.quorate.model.ElementId;

/// The Cluster view: corosync members with their links, and the remote and guest nodes at the holders of their connections.
public final class ClusterView extends DiagramView<ClusterDiagram> {

    /// A lower view gives all its height to the diagram.
    private static final double LEAST_HEIGHT_FOR_SIZING = 160;
    private static final double LEAST_HEIGHT_FOR_LARGE_FIGURES = 500;
    private static final List<List<Command>> MENU = List.of(List.of(Command.CONNECT, Command.FENCE_ALL, Command.FAIL_SELECTION),
            Menus.EXPORTS, List.of(Command.RENAME, Command.DUPLICATE, Command.DELETE), List.of(Command.FOLD));
    /// Larger selections stay in their folds, which are then highlighted.
    private static final int MOST_REVEALED = 24;

    private final ClusterModel model;
    private final ClusterEditing editing;
    private final ClusterPointer pointer;
    private final SizingBar sizing;
    private final Button first = new Button("Add a cluster node");
    private final VBox empty = new VBox(12, Labels.of("This design has no nodes yet.", "muted"), first);
    private final BorderPane pane = new BorderPane(this) {
        @Override
        public void requestFocus() {
            ClusterView.this.requestFocus();
        }
    };
    private boolean searching;

    public ClusterView(DesignSession session, Selection selection, Themes themes, Tasks tasks, Actions actions) {
        super("cluster-view", themes, true);
        model = new ClusterModel(session, selection, tasks);
        editing = new ClusterEditing(this, model);
        pointer = new ClusterPointer(this, editing, actions);
        sizing = new SizingBar(session, tasks);
        pane.setTop(sizing);
        sizing.visibleProperty().bind(pane.heightProperty().greaterThan(LEAST_HEIGHT_FOR_SIZING));
        sizing.managedProperty().bind(sizing.visibleProperty());
        pane.heightProperty().subscribe(height -> sizing.setLow(height.doubleValue() < LEAST_HEIGHT_FOR_LARGE_FIGURES));
        first.getStyleClass().add("accent");
        setMinSize(0, 0);
        setPrefSize(0, 0);
        connect(new ClusterKeys(this), empty);
    }

    @Override
    public Region node() {
        return pane;
    }

    @Override
    public ClusterModel model() {
        return model;
    }

    @Override
    protected DiagramPointer<?> pointer() {
        return pointer;
    }

    @Override
    protected List<Group> draw(ClusterDiagram diagram, double width) {
        return new ClusterDrawing(diagram, model.selection().whole()).list().groups();
    }

    @Override
    protected Optional<Group> legend(ClusterDiagram diagram, double width) {
        return new ClusterDrawing(diagram, Set.of()).legend(width, "");
    }

    @Override
    protected String describe(ClusterDiagram diagram) {
        return model.current().map(spot -> String.join(". ", diagram.description(spot.box()))).orElse("Nodes, links and connections");
    }

    @Override
    protected void showEmpty(Optional<ClusterDiagram> diagram) {
        empty.setVisible(diagram.filter(each -> each.layout().spots().isEmpty()).isPresent());
    }

    @Override
    public Command command() {
        return Command.VIEW_CLUSTER;
    }

    @Override
    public Command.Submenu choice() {
        return Command.Submenu.GROUP_BY;
    }

    @Override
    public void bind(Actions actions) {
        new ClusterViewCommands(this, editing, actions).bind();
        pointer.menu(new DiagramMenu(this, model.session(), actions, MENU, Optional::empty));
        first.setOnAction(_ -> actions.run(Command.INSERT_CLUSTER_NODE));
        model.listen(() -> {
            if (model.isActive()) {
                actions.refresh();
            }
        });
    }

    @Override
    public boolean runs(Command command) {
        return ClusterViewCommands.runs(command);
    }

    @Override
    public void reveal(Collection<ElementId> ids) {
        List<ElementId> wanted = List.copyOf(ids);
        if (!wanted.isEmpty()) {
            model.choose(model.choices().withRevealed(wanted.size() > MOST_REVEALED ? List.of() : wanted), () -> scrollTo(wanted));
        }
    }

    @Override
    public void seek(Collection<ElementId> ids) {
        List<ElementId> matches = List.copyOf(ids);
        if (!matches.isEmpty()) {
            model.choose(model.choices().withRevealed(matches), () -> scrollTo(matches));
        } else if (searching) {
            refold();
        }
        searching = !matches.isEmpty();
    }

    /// Returns revealed nodes to their folds, unless they are selected.
    void refold() {
        List<ElementId> kept = model.choices().revealed().stream().filter(model.selection()::contains).toList();
        model.choose(model.choices().withRevealed(kept), () -> scrollTo(kept));
    }

    @Override
    public void probe(Optional<Probe> probe) {
        super.probe(probe);
        sizing.step(probe.flatMap(Probe::step));
    }

    @Override
    public boolean isBusy() {
        return super.isBusy() || sizing.isBusy();
    }

    /// Expands or collapses the fold that a box is or belongs to.
    void toggle(NodeBox box) {
        box.fold().ifPresent(fold -> model.choose(model.choices().toggling(fold),
                () -> model.spots().filter(spot -> spot.box().key().equals(fold)).findFirst().ifPresent(spot -> show(spot.bounds()))));
    }

    void show(Rect area) {
        layout();
        if (!lens().viewport().visible().contains(area)) {
            lens().look(lens().viewport().revealing(area.grown(2 * DiagramLens.MARGIN)));
        }
    }

    @Override
    public ViewPicture picture() {
        return model.picture();
    }

    @Override
    protected DisplayList printed(ClusterDiagram diagram) {
        ClusterDrawing drawing = new ClusterDrawing(diagram, Set.of());
        return hasLegend() ? drawing.withLegend("") : drawing.list();
    }
}
