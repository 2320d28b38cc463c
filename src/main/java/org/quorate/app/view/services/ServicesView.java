package org.quorate.app.view.services;

import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.layout.VBox;
import org.quorate.app.action.Actions;
import org.quorate.app.action.Command;
import org.quorate.app.action.Menus;
import org.quorate.app.document.DesignSession;
import org.quorate.app.document.Selection;
import org.quorate.app.task.Tasks;
import org.quorate.app.view.DiagramMenu;
import org.quorate.app.view.DiagramPointer;
import org.quorate.app.view.DiagramView;
import org.quorate.app.widget.control.Labels;
import org.quorate.app.widget.theme.Themes;
import org.quorate.compose.drop.PaletteItem;
import org.quorate.drawing.services.ServicesDiagram;
import org.quorate.drawing.services.ServicesDrawing;
import org.quorate.drawing.services.ServicesDrawing.Use;
import org.quorate.drawing.shape.DisplayList;
import org.quorate.drawing.shape.Group;
import org.quorate.export.ViewPicture;
import org.quorate.layout.services.ServiceOptions;
import org.quorate.layout.services.ServiceOutline;
import org.quorate.model.AgentName;
import org.quorate.model.ElementId;

/// The Services view: the dependency graph in start order, with its legend below.
public final class ServicesView extends DiagramView<ServicesDiagram> {

    private static final List<List<Command>> MENU = List.of(
            List.of(Command.CONNECT, Command.GROUP_SELECTED, Command.MEMBER_UP, Command.MEMBER_DOWN, Command.TAG_SELECTED,
                    Command.FAIL_SELECTION),
            Menus.EXPORTS, List.of(Command.RENAME, Command.DUPLICATE, Command.DELETE),
            List.of(Command.FOLD, Command.EXPAND_LANES, Command.COLLAPSE_LANES, Command.SHOW_RELATED));

    private final ServicesModel model;
    private final Button first = new Button("Add a service");
    private final Button workload = new Button(Command.INSERT_WORKLOAD.text());
    private final Label emptyText = Labels.of("", "muted");
    private final VBox empty = new VBox(12, emptyText, first, workload);
    private final ServicesEditing editing;
    private final ServicesPointer pointer;

    public ServicesView(DesignSession session, Selection selection, Themes themes, Tasks tasks) {
        super("services", themes, false);
        model = new ServicesModel(session, selection, tasks);
        editing = new ServicesEditing(this, model);
        pointer = new ServicesPointer(this, model, editing);
        first.setId("services-add");
        first.getStyleClass().add("accent");
        workload.setId("services-add-workload");
        workload.visibleProperty().bind(first.visibleProperty());
        workload.disableProperty().bind(first.disableProperty());
        connect(new ServicesKeys(this, model), empty);
    }

    @Override
    public ServicesModel model() {
        return model;
    }

    @Override
    protected DiagramPointer<?> pointer() {
        return pointer;
    }

    private ServicesDrawing drawing(ServicesDiagram diagram) {
        return new ServicesDrawing(diagram, model.selection().ids(), model.probe().isPresent() ? Use.WHAT_IF : Use.EDITING);
    }

    @Override
    protected List<Group> draw(ServicesDiagram diagram, double width) {
        return drawing(diagram).list(width).groups();
    }

    @Override
    protected Optional<Group> legend(ServicesDiagram diagram, double width) {
        return drawing(diagram).legend(width);
    }

    @Override
    protected String describe(ServicesDiagram diagram) {
        return model.selected().stream().findFirst().map(diagram::description).orElse("Dependencies of the resources");
    }

    @Override
    protected void showEmpty(Optional<ServicesDiagram> diagram) {
        Optional<ServiceOutline> none = diagram.map(ServicesDiagram::outline).filter(outline -> outline.graph().vertices().isEmpty());
        boolean filtered =
                none.filter(outline -> outline.options().show() == ServiceOptions.Show.FINDINGS && outline.hidden() > 0).isPresent();
        empty.setVisible(none.isPresent());
        emptyText.setText(filtered ? "No resource has an error or a warning." : "This design has no services yet.");
        first.setVisible(!filtered);
    }

    @Override
    public Command command() {
        return Command.VIEW_SERVICES;
    }

    @Override
    public Command.Submenu choice() {
        return Command.Submenu.SHOW;
    }

    @Override
    public void bind(Actions actions) {
        new ServicesCommands(this, model, editing, actions).bind();
        pointer.menu(new DiagramMenu(this, model.session(), actions, MENU,
                () -> model.editable().flatMap(diagram -> model.selected().stream().findFirst().flatMap(diagram::enable))));
        workload.setOnAction(_ -> actions.run(Command.INSERT_WORKLOAD));
        first.setOnAction(_ -> actions.run(Command.QUICK_ADD));
        model.listen(() -> {
            if (model.isActive()) {
                actions.refresh();
                first.setDisable(model.probe().isPresent());
            }
        });
    }

    @Override
    public boolean runs(Command command) {
        return ServicesCommands.runs(command);
    }

    @Override
    public void reveal(Collection<ElementId> ids) {
        List<ElementId> wanted = List.copyOf(ids);
        if (wanted.isEmpty()) {
            return;
        }
        if (model.options().show() == ServiceOptions.Show.RELATED
                && model.diagram().filter(diagram -> diagram.outline().graph().keysOf(wanted).isEmpty()).isPresent()) {
            model.choose(model.options().showing(ServiceOptions.Show.RELATED, Set.copyOf(wanted)));
        }
        model.expose(wanted, () -> scrollTo(wanted));
    }

    @Override
    public boolean add(PaletteItem item, Optional<AgentName> agent) {
        return editing.add(item, agent);
    }

    @Override
    public void onServiceAdded(Runnable action) {
        editing.onServiceAdded(action);
    }

    @Override
    public ViewPicture picture() {
        return model.picture();
    }

    @Override
    protected DisplayList printed(ServicesDiagram diagram) {
        ServicesDrawing drawing = new ServicesDrawing(diagram, Set.of(), Use.PICTURE);
        return hasLegend() ? drawing.withLegend(drawing.list(), "") : drawing.list();
    }
}
