package org.quorate.app.view.goals;

import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;
import javafx.scene.layout.Region;
import javafx.stage.Window;
import org.quorate.analysis.Facts;
import org.quorate.app.action.Actions;
import org.quorate.app.action.Command;
import org.quorate.app.action.Handler;
import org.quorate.app.dialog.Dialogs;
import org.quorate.app.document.DesignSession;
import org.quorate.app.document.GoalTask;
import org.quorate.app.shell.DesignView;
import org.quorate.app.task.Tasks;
import org.quorate.app.view.canvas.Printing;
import org.quorate.app.view.canvas.state.Probe;
import org.quorate.app.view.goals.remedy.RemedyPane;
import org.quorate.designfile.FailureText;
import org.quorate.drawing.TitleBlock;
import org.quorate.drawing.goals.GoalOverview;
import org.quorate.drawing.goals.GoalsDrawing;
import org.quorate.export.ViewPicture;
import org.quorate.export.svg.GoalsPicture;
import org.quorate.finding.Finding;
import org.quorate.model.ElementId;
import org.quorate.model.Resource;

/// The Goals view: a matrix of services and kinds of failure.
public final class GoalsView implements DesignView {

    private static final Set<Command> NEEDS_DIAGRAM = Set.of(Command.DUPLICATE_SEVERAL, Command.SELECT_CONNECTED, Command.SELECT_SAME_KIND);
    private static final List<Command> WITHOUT_EFFECT = List.of(Command.ZOOM_IN, Command.ZOOM_OUT, Command.ZOOM_100, Command.FIT,
            Command.FIT_SELECTION, Command.GRID, Command.MINIMAP, Command.LEGEND);
    /// These would change selected objects that the matrix does not show.
    private static final List<Command> ON_SELECTION =
            List.of(Command.CUT, Command.PASTE, Command.DUPLICATE, Command.DELETE, Command.SELECT_ALL);

    private final DesignSession session;
    private final Tasks tasks;
    private final GoalTask task;
    private final GoalEditing editing;
    private final GoalDetails details;
    private final GoalsPage page;

    /// @param offersFixes false while a lesson hides fixes
    public GoalsView(DesignSession session, Tasks tasks, GoalTask task, Dialogs dialogs, GoalNavigation navigation, RemedyPane remedy,
            BooleanSupplier offersFixes) {
        this.session = session;
        this.tasks = tasks;
        this.task = task;
        editing = new GoalEditing(session, dialogs);
        details = new GoalDetails(editing, navigation, tasks, remedy, offersFixes);
        page = new GoalsPage(task, editing, navigation, details);
        remedy.awaitsAdvice().subscribe(task::setAwaitsAdvice);
    }

    /// Makes the worst cell current, and explains it.
    public void showWorstCell() {
        page.showWorstCell();
    }

    /// Opens the form for a new goal, with the services of the selected guest nodes.
    public void addGoal(Collection<ElementId> selected) {
        editing.add(selected);
    }

    /// Opens the form of the cluster-wide goals at a field.
    public void edit(ClusterGoal goal) {
        editing.editIntentions(goal);
    }

    /// Lists the conditions and the missing data of all goals in the side panel.
    public void askForMissingData() {
        page.askForMissingData();
    }

    @Override
    public Command command() {
        return Command.VIEW_GOALS;
    }

    @Override
    public Command.Submenu choice() {
        return Command.Submenu.NONE;
    }

    @Override
    public Region node() {
        return page;
    }

    @Override
    public void bind(Actions actions) {
        Handler disabled = Handler.when(() -> false, () -> {});
        Stream.concat(WITHOUT_EFFECT.stream(), ON_SELECTION.stream())
                .forEach(command -> actions.replaceWhile(() -> page.getParent() != null, command, disabled));
    }

    @Override
    public boolean runs(Command command) {
        return switch (command.topic()) {
            case INSERT, ARRANGE -> false;
            default -> !NEEDS_DIAGRAM.contains(command) && command.submenu() != Command.Submenu.OVERLAY;
        };
    }

    @Override
    public void reveal(Collection<ElementId> ids) {
        Facts facts = session.facts();
        ids.stream().flatMap(id -> facts.topology().find(id, Resource.class).stream()).findFirst()
                .ifPresent(resource -> page.reveal(facts.resources().outermost(resource).name()));
    }

    @Override
    public void seek(Collection<ElementId> ids) {
        reveal(ids);
    }

    @Override
    public boolean leave() {
        return details.leave();
    }

    @Override
    public boolean cancelGesture() {
        return false;
    }

    @Override
    public void showFindings(List<Finding> findings) {
        // The cells are the findings of this view.
    }

    @Override
    public void probe(Optional<Probe> probe) {
        // What-if switches to another view.
    }

    @Override
    public void fitNext() {
        page.reset();
    }

    @Override
    public ViewPicture picture() {
        return new GoalsPicture(task.allKinds());
    }

    @Override
    public void print(Dialogs dialogs, TitleBlock title) {
        Supplier<GoalOverview> overview = task.allKinds();
        Window owner = page.getScene().getWindow();
        tasks.run("Drawing the matrix", _ -> GoalsDrawing.of(overview.get()), list -> new Printing(list, title).print(dialogs, owner),
                failure -> dialogs.tell("The matrix cannot be printed.", FailureText.of(failure)));
    }

    @Override
    public boolean isBusy() {
        return details.isBusy();
    }
}
