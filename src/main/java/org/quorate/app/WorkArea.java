package org.quorate.app;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.stream.Stream;
import javafx.application.Platform;
import org.quorate.analysis.hardware.Part;
import org.quorate.app.action.Command;
import org.quorate.app.dialog.Dialogs;
import org.quorate.app.files.CsvExport;
import org.quorate.app.panel.palette.PaletteTarget;
import org.quorate.app.panel.problems.UnseenRemedy;
import org.quorate.app.panel.status.Destination;
import org.quorate.app.shell.DesignView;
import org.quorate.app.shell.Notices;
import org.quorate.app.shell.WindowFrame;
import org.quorate.app.task.Freshness;
import org.quorate.app.view.Views;
import org.quorate.app.view.canvas.CanvasView;
import org.quorate.app.view.canvas.state.LinkPick;
import org.quorate.app.view.cluster.ClusterView;
import org.quorate.app.view.goals.ClusterGoal;
import org.quorate.app.view.goals.GoalNavigation;
import org.quorate.app.view.goals.GoalsView;
import org.quorate.app.view.goals.remedy.RemedyPane;
import org.quorate.app.view.services.ServicesView;
import org.quorate.app.view.table.TableContext;
import org.quorate.app.view.table.TableTabs;
import org.quorate.app.view.table.TablesView;
import org.quorate.app.widget.control.PendingMark;
import org.quorate.app.widget.finding.Remarks;
import org.quorate.drawing.scene.Statement;
import org.quorate.finding.Finding;
import org.quorate.model.ClusterNode;
import org.quorate.model.ElementId;
import org.quorate.model.Rack;
import org.quorate.model.Scenario;
import org.quorate.model.Site;
import org.quorate.model.Topology;
import org.quorate.model.edit.Edit;
import org.quorate.rules.CheckResult;

/// The views and the panels in their frame, and the navigation between them.
final class WorkArea {

    private final Workspace work;
    private final CanvasView canvas;
    private final ClusterView cluster;
    private final GoalsView goals;
    private final Views views;
    private final Panels panels;
    private final WindowFrame frame;
    private Consumer<Scenario> play = _ -> {};
    private BiConsumer<Edit, Remarks> preview = (_, _) -> {};
    private boolean switchedForImport;
    private boolean wasLowerFolded;

    WorkArea(Workspace work, Program program, Dialogs dialogs, Notices notices, ExportSaving exports) {
        this.work = work;
        canvas = new CanvasView(work.session(), work.selection(), program.themes(), work.tasks());
        TableContext tables =
                new TableContext(work.session(), work.selection(), work.actions(), work.tasks(), dialogs, this::showInspector,
                        new CsvExport(work.store(), dialogs, notices));
        cluster = new ClusterView(work.session(), work.selection(), program.themes(), work.tasks(), work.actions());
        TablesView table = new TablesView(tables, TableTabs.of(tables), canvas);
        goals = new GoalsView(work.session(), work.tasks(), work.goals(), dialogs,
                new GoalNavigation(scenario -> play.accept(scenario), this::showInHardware, this::inspect),
                new RemedyPane(work.session(), work.tasks(), work.checker(), (edit, remarks) -> preview.accept(edit, remarks)),
                work.sight()::showsFixes);
        ServicesView services = new ServicesView(work.session(), work.selection(), program.themes(), work.tasks());
        views = new Views(List.of(canvas, cluster, services, table, goals), work.selection());
        work.check().listen(this::showFindings);
        views.followOverlay(work.check().freshness());
        PendingMark pendingCheck = new PendingMark(work.check().freshness());
        canvas.markFindings(pendingCheck);
        cluster.markFindings(pendingCheck);
        services.markFindings(pendingCheck);
        views.all().forEach(view -> view.onServiceAdded(this::askForRequiredParameter));
        panels = Panels.of(work, dialogs, paletteTarget(), notices, new Panels.Requests(this::go, this::choose, views::reveal,
                ids -> views.shown().seek(ids),
                this::reveal, this::explain, exports, this::makeRoom, this::focusField, new UnseenRemedy(work.session(), notices),
                canvas.model()::highlight, (edit, prices) -> preview.accept(edit, new Remarks(prices)), () -> askForGoalData(goals)));
        frame = new WindowFrame(views, panels.side(), panels.lower(), panels.right());
        frame.showNotes(notices.notes(), views.shownProperty());
        // Each view remembers whether the side panels are folded; outside Hardware they are at first.
        Map<DesignView, Boolean> folded = new HashMap<>();
        Map<DesignView, Boolean> foldedRight = new HashMap<>();
        views.shownProperty().subscribe((left, entered) -> {
            switchedForImport = false;
            foldedRight.put(left, frame.isRightFolded());
            frame.foldRight(foldedRight.getOrDefault(entered, entered.equals(table) || entered.equals(goals)));
            if (entered.equals(goals)) {
                wasLowerFolded = frame.isLowerFolded();
                frame.foldLower(true);
            } else if (left.equals(goals)) {
                frame.foldLower(wasLowerFolded);
            }
            folded.put(left, frame.isSideFoldedByChoice());
            frame.restoreSide(folded.getOrDefault(entered, true));
        });
    }

    CanvasView canvas() {
        return canvas;
    }

    Views views() {
        return views;
    }

    Panels panels() {
        return panels;
    }

    WindowFrame frame() {
        return frame;
    }

    PaletteTarget paletteTarget() {
        return new ViewTarget(views, canvas);
    }

    private void askForRequiredParameter() {
        frame.reveal(panels.inspector());
        panels.inspector().focusNeeded();
    }

    /// Resets the views. An imported cluster without racks or sites opens in the Cluster view, and the next design in Hardware again.
    void showNewDesign() {
        views.all().forEach(DesignView::fitNext);
        Topology topology = work.session().design().topology();
        boolean imported = work.store().found().isPresent() && topology.all(ClusterNode.class).findAny().isPresent()
                && topology.all(Rack.class).findAny().isEmpty() && topology.all(Site.class).findAny().isEmpty();
        if (imported && !views.shown().equals(cluster)) {
            views.show(cluster);
            switchedForImport = true;
        } else if (!imported && switchedForImport) {
            views.show(canvas);
        }
    }

    void openPanel(String id) {
        panels.find(id).ifPresent(frame::open);
    }

    /// Opens the place that an entry of the status bar leads to.
    void open(Destination destination) {
        switch (destination) {
            case Destination.Panel(String id) -> openPanel(id);
            case Destination.Run(Command command) -> {
                work.selection().set(List.of());
                work.actions().run(command);
            }
            case Destination.OpenPort(Part port) -> selectPort(port);
            case Destination.WorstGoal() -> {
                work.actions().run(goals.command());
                goals.showWorstCell();
            }
        }
    }

    void addGoal() {
        List<ElementId> selected = List.copyOf(work.selection().ids());
        work.actions().run(goals.command());
        goals.addGoal(selected);
    }

    /// Selects the port's device if the port is not drawn.
    private void selectPort(Part port) {
        views.show(canvas);
        work.selection().set(List.of());
        LinkPick links = canvas.model().links();
        links.drawn().stream().filter(link -> link.states().equals(new Statement.Cable(port))).findFirst()
                .ifPresentOrElse(links::select, () -> work.selection().set(port.element()));
        views.reveal(List.of(port.element()));
        views.requestFocus();
    }

    /// Selects an object, scrolls to it and gives the view the focus.
    void go(ElementId id) {
        work.selection().set(id);
        views.reveal(List.of(id));
        views.requestFocus();
    }

    void addToSelection(ElementId id) {
        choose(Stream.concat(work.selection().ids().stream(), Stream.of(id)).toList());
        views.requestFocus();
    }

    /// Starts renaming in the view, or else in the inspector.
    void rename(ElementId id) {
        work.selection().set(id);
        if (!views.shown().rename(id)) {
            frame.open(panels.inspector());
        }
    }

    /// Sets how the Goals view plays a failure, and how a change is previewed.
    void connectModes(Consumer<Scenario> whatIf, BiConsumer<Edit, Remarks> comparison) {
        play = whatIf;
        preview = comparison;
    }

    private void showInHardware(List<ElementId> ids) {
        work.selection().set(ids);
        views.show(canvas);
    }

    private void inspect(List<ElementId> ids, String component) {
        work.selection().set(ids);
        frame.open(panels.inspector());
        Platform.runLater(() -> focusField(component));
    }

    private void askForGoalData(GoalsView goals) {
        work.actions().run(goals.command());
        goals.askForMissingData();
    }

    private void showFindings() {
        if (work.check().freshness().getValue() != Freshness.PENDING) {
            List<Finding> findings = work.check().value().map(CheckResult::findings).orElse(List.of());
            views.all().forEach(view -> view.showFindings(findings));
        }
    }

    private void choose(List<ElementId> ids) {
        work.selection().set(ids);
        views.reveal(ids);
    }

    private void reveal(Finding finding) {
        views.reveal(finding.subjects());
        if (!panels.preview().showsDesignFile()) {
            frame.reveal(panels.inspector());
        }
    }

    private void showInspector() {
        frame.reveal(panels.inspector());
    }

    private void explain(Finding finding) {
        frame.reveal(panels.problems());
        panels.problems().open(finding);
    }

    /// Opens a field where it is edited: a goal in the Goals view, anything else in the inspector.
    void focusField(String component) {
        Optional<ClusterGoal> goal = ClusterGoal.of(component);
        if (goal.isPresent()) {
            work.actions().run(goals.command());
            goals.edit(goal.get());
            return;
        }
        frame.reveal(panels.inspector());
        panels.inspector().focus(component);
    }

    private void makeRoom(double height) {
        frame.makeRoomBelow(height);
    }
}
