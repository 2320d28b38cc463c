package org.quorate.app.panel.inspector.paths;

import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import javafx.css.PseudoClass;
import javafx.scene.control.Label;
import javafx.scene.control.Toggle;
import javafx.scene.control.ToggleButton;
import javafx.scene.control.ToggleGroup;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;
import org.quorate.analysis.Facts;
import org.quorate.analysis.paths.Route;
import org.quorate.app.action.Actions;
import org.quorate.app.action.Command;
import org.quorate.app.document.GoalTask;
import org.quorate.app.panel.inspector.editor.FoldingSection;
import org.quorate.app.task.Newest;
import org.quorate.app.task.Tasks;
import org.quorate.app.widget.control.Labels;
import org.quorate.app.widget.control.PendingMark;
import org.quorate.drawing.state.PathTrace;
import org.quorate.model.Element;
import org.quorate.simulate.goal.AlikeConditions;
import org.quorate.simulate.goal.Assumption;
import org.quorate.text.Count;
import org.quorate.text.Names;

/// Lists the goal conditions and the flows of the selected object, and highlights the paths of the chosen row.
/// Computes the rows in the background.
public final class DependsOnSection {

    private static final PseudoClass CHOSEN = PseudoClass.getPseudoClass("chosen");
    private static final int MOST_PARTS = 8;

    private final Newest asking;
    private final Actions actions;
    private final GoalTask goals;
    private final Consumer<List<PathTrace>> highlight;
    private final ToggleGroup choice = new ToggleGroup();
    private final VBox body = new VBox(2);
    private final Label conditions = Labels.wrapped("", "flow-assumed");
    private final VBox whole = new VBox(2, conditions, body);
    private final FoldingSection section = new FoldingSection("Depends on", whole).folded();
    private final VBox content = new VBox(section);
    private Optional<Element> subject = Optional.empty();
    private Optional<Facts> askedIn = Optional.empty();
    private List<FlowRow> rows = List.of();
    private boolean isFilling;

    public DependsOnSection(Tasks tasks, Actions actions, Consumer<List<PathTrace>> highlight, GoalTask goals) {
        this.goals = goals;
        this.actions = actions;
        this.highlight = highlight;
        asking = new Newest(tasks);
        new PendingMark(asking.freshness()).apply(section);
        section.setId("depends-on");
        conditions.setId("depends-on-conditions");
        goals.listen(this::showConditions);
        List.of(content, section, conditions).forEach(part -> part.managedProperty().bind(part.visibleProperty()));
        choice.selectedToggleProperty().addListener((_, _, _) -> showChosen());
        List.of(whole, section).forEach(part -> part.visibleProperty().addListener((_, _, _) -> release()));
    }

    public Region node() {
        return content;
    }

    public boolean isBusy() {
        return asking.isBusy();
    }

    /// Ends the highlighting.
    public void release() {
        choice.selectToggle(null);
    }

    /// The rows of the same object stay until the new ones are ready.
    public void show(List<Element> selected, Facts facts) {
        Optional<Element> next = selected.stream().findFirst().filter(only -> selected.size() == 1 && NeededFlows.appliesTo(only, facts));
        boolean isSameObject = next.map(Element::id).equals(subject.map(Element::id));
        if (isSameObject && askedIn.equals(Optional.of(facts))) {
            return;
        }
        if (!isSameObject) {
            release();
            rows = List.of();
            section.note("");
            body.getChildren().setAll(Labels.of("Computing…", "muted"));
        }
        subject = next;
        askedIn = Optional.of(facts);
        content.setVisible(next.isPresent());
        showConditions();
        // A lesson disables this command when failures would give its answer away.
        actions.find(Command.FAIL_SELECTION).ifPresent(action -> section.visibleProperty().bind(action.enabledProperty()));
        next.ifPresentOrElse(element -> asking.run(() -> FlowRow.of(element, facts), this::fill), asking::forget);
    }

    private void showConditions() {
        List<Assumption> own = List.of();
        if (subject.isPresent() && askedIn.isPresent() && goals.explained().isPresent()) {
            own = new ObjectConditions(goals.explained().get(), askedIn.get()).of(subject.get());
        }
        conditions.setText("Goals:\n" + String.join("\n", AlikeConditions.sentences(own)));
        conditions.setVisible(!own.isEmpty());
    }

    private Optional<FlowRow> chosen() {
        return Optional.ofNullable(choice.getSelectedToggle()).map(Toggle::getUserData).map(FlowRow.class::cast);
    }

    private void showChosen() {
        highlight.accept(chosen().map(FlowRow::traces).orElse(List.of()));
        if (!isFilling && choice.getSelectedToggle() instanceof ToggleButton button) {
            actions.run(Command.VIEW_HARDWARE);
            button.requestFocus();
        }
    }

    private void fill(List<FlowRow> found) {
        if (!found.isEmpty() && found.equals(rows)) {
            return;
        }
        Optional<String> title = chosen().map(FlowRow::title);
        isFilling = true;
        release();
        rows = found;
        choice.getToggles().clear();
        body.getChildren().clear();
        found.forEach(row -> body.getChildren().add(view(row, title.equals(Optional.of(row.title())))));
        if (found.isEmpty()) {
            body.getChildren().add(Labels.wrapped("The design specifies no address or shared volume that this object uses.", "muted"));
        }
        isFilling = false;
        section.note(found.isEmpty() ? "no known flow"
                : Count.of(found.size(), "flow") + counted(Route.Status.CUT, "cut") + counted(Route.Status.ASSUMED, "assumed"));
    }

    private String counted(Route.Status status, String word) {
        long count = rows.stream().filter(row -> row.status() == status).count();
        return count == 0 ? "" : ", " + count + " " + word;
    }

    private VBox view(FlowRow row, boolean isChosen) {
        ToggleButton title = new ToggleButton(row.title());
        title.setId("flow-" + (body.getChildren().size() + 1));
        title.getStyleClass().setAll("flow-title");
        title.setMnemonicParsing(false);
        title.setWrapText(true);
        title.setMinHeight(Region.USE_PREF_SIZE);
        title.setUserData(row);
        title.setToggleGroup(choice);
        title.setSelected(isChosen);
        title.setAccessibleHelp(row.ends() + ". " + verdict(row));
        VBox view = new VBox(title, Labels.wrapped(row.ends(), "muted"),
                Labels.wrapped(verdict(row), row.status() == Route.Status.CUT ? "flow-cut" : "flow-parts"));
        if (!row.cutsSome().isEmpty()) {
            view.getChildren().add(Labels.wrapped("For some nodes: " + Names.first(row.cutsSome(), MOST_PARTS), "flow-parts"));
        }
        if (!row.assumptions().isEmpty()) {
            view.getChildren().add(Labels.wrapped("Assumed to work: " + String.join("; ", row.assumptions()) + ".", "flow-assumed"));
        }
        view.getStyleClass().add("flow-row");
        view.setOnMouseClicked(_ -> title.fire());
        title.selectedProperty().subscribe(isSelected -> view.pseudoClassStateChanged(CHOSEN, isSelected));
        return view;
    }

    private static String verdict(FlowRow row) {
        String parts = String.join(", ", row.cutsAll());
        if (row.status() == Route.Status.CUT) {
            return parts.isEmpty() ? "No path" : "No path: cut at " + parts;
        }
        if (!parts.isEmpty()) {
            return "Cut if one fails: " + parts;
        }
        return row.cutsSome().isEmpty() ? "No known part cuts this flow alone" : "No known part cuts this flow for all nodes";
    }
}
