package org.quorate.app.view.goals;

import static org.quorate.app.view.goals.GoalControls.button;
import static org.quorate.app.view.goals.GoalControls.link;
import static org.quorate.app.view.goals.GoalControls.withLink;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import javafx.scene.Node;
import javafx.scene.control.CheckBox;
import javafx.scene.control.Hyperlink;
import javafx.scene.control.Label;
import javafx.scene.control.Separator;
import javafx.scene.layout.FlowPane;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;
import org.quorate.analysis.Facts;
import org.quorate.analysis.hardware.Part;
import org.quorate.app.task.Newest;
import org.quorate.app.task.Tasks;
import org.quorate.app.view.goals.answer.Answers;
import org.quorate.app.view.goals.remedy.RemedyPane;
import org.quorate.app.widget.control.Labels;
import org.quorate.app.widget.finding.Verdicts;
import org.quorate.drawing.goals.GoalOverview;
import org.quorate.drawing.goals.GoalTable;
import org.quorate.model.ElementId;
import org.quorate.model.FailureKind;
import org.quorate.model.Settings;
import org.quorate.simulate.goal.ClusterRows;
import org.quorate.simulate.goal.GoalCell;
import org.quorate.simulate.goal.GoalColumn;
import org.quorate.simulate.goal.GoalFailure;
import org.quorate.simulate.goal.GoalMatrix;
import org.quorate.simulate.goal.GoalMiss;
import org.quorate.simulate.goal.GoalTrial;
import org.quorate.simulate.goal.GoalVerdict;
import org.quorate.simulate.goal.ScenarioVerdict;
import org.quorate.simulate.goal.cause.CauseChain;
import org.quorate.simulate.goal.search.GoalSearch;
import org.quorate.simulate.whatif.WhatIf;
import org.quorate.simulate.whatif.impact.ServiceEffect;
import org.quorate.text.Count;

/// The side panel of the Goals view. It explains a cell and asks for its conditions, or lists the scenarios or the missing data.
final class GoalDetails extends VBox {

    private static final int LISTED = 50;

    private final GoalEditing editing;
    private final GoalNavigation navigation;
    private final Newest explaining;
    private final RemedyPane remedy;
    private final Answers answers;
    private final BooleanSupplier offersFixes;

    GoalDetails(GoalEditing editing, GoalNavigation navigation, Tasks tasks, RemedyPane remedy, BooleanSupplier offersFixes) {
        this.remedy = remedy;
        this.offersFixes = offersFixes;
        this.editing = editing;
        this.navigation = navigation;
        explaining = new Newest(tasks);
        answers = new Answers(editing.session(), new Answers.Requests(editing::acceptAssumptions, editing::reopen, navigation.inspect()));
        remedy.askWith(answers::cardsFor);
        setId("goal-details");
    }

    boolean isBusy() {
        return explaining.isBusy();
    }

    /// Cancels the work for the present content.
    void stop() {
        explaining.forget();
        remedy.clear();
    }

    /// Applies the entered values before the user turns to something else. Returns false if one is refused, so the content must stay.
    boolean leave() {
        // A disabled panel belongs to an earlier design.
        return isDisable() || answers.apply(this);
    }

    void showText(String title, String text) {
        begin(title, Optional.empty());
        note(text);
    }

    void show(CellFocus focus) {
        begin(focus.title(), focus.verdict());
        requirement(focus);
        focus.timeBasis().ifPresent(basis -> add(Labels.wrapped(basis)));
        focus.cell().finding().filter(finding -> !finding.isOpen()).ifPresent(finding -> add(Labels.wrapped(finding.text())));
        focus.cell().gap().filter(_ -> !focus.cell().isConditional()).ifPresent(gap -> add(Labels.wrapped(gap.text())));
        focus.miss().filter(GoalMiss::isOpen).ifPresent(_ -> decisions(focus));
        List<GoalCell> cells = focus.row().cells(focus.cell().kind());
        int beforeExplanation = getChildren().size();
        focus.trial().ifPresent(trial -> explain(focus, trial));
        // Questions come first only if the verdict depends on them.
        boolean isSettled = cells.stream().allMatch(cell -> cell.gap().isEmpty() && cell.conditions().isEmpty());
        getChildren().addAll(isSettled ? getChildren().size() : beforeExplanation, answers.cards(cells));
    }

    private void requirement(CellFocus focus) {
        FailureKind kind = focus.cell().kind();
        focus.miss().map(GoalMiss::requirement).or(focus.cell()::requirement).ifPresent(requirement -> {
            String text = "%s: %s.".formatted(requirement.isGoal() ? "Goal" : "Cluster-wide goal", requirement.text(kind));
            add(withLink(Labels.wrapped(GoalControls.unbroken(text), "muted"),
                    link("goal-edit", "Edit…", () -> editing.edit(requirement))));
        });
        boolean isRequired = editing.isRequired(focus.row(), kind);
        CheckBox box = GoalControls.box("goal-required", focus.demand(), isRequired);
        box.setOnAction(_ -> {
            if (leave()) {
                editing.toggle(focus.row(), kind);
            }
            box.setSelected(editing.isRequired(focus.row(), kind));
        });
        add(box);
    }

    /// Whether [#showMissingData] has a field or an accepted assumption to show.
    boolean hasMissingData(GoalMatrix matrix) {
        return answers.existFor(matrix.required());
    }

    void showMissingData(GoalMatrix matrix) {
        begin("Missing data", Optional.empty());
        getChildren().addAll(answers.allCards(matrix.required()));
    }

    private void explain(CellFocus focus, GoalTrial trial) {
        if (focus.cell().mayLoseData()) {
            boolean isOwn = trial.effect().dataRisk() == ServiceEffect.DataRisk.POSSIBLE;
            add(Labels.wrapped(isOwn ? "Committed data may be lost." : "Committed data may be lost after another failure of this kind.",
                    "goal-data-loss"));
        }
        manualSteps(focus, trial);
        VBox chain = new VBox(Labels.of("Computing…", "muted"));
        chain.setId("goal-why");
        add(Labels.of("Why", "goal-section"), chain);
        Facts facts = editing.session().facts();
        explaining.run(() -> {
            WhatIf whatIf = GoalSearch.of(facts).whatIf();
            return focus.miss().map(miss -> CauseChain.of(whatIf, miss)).orElseGet(() -> CauseChain.of(whatIf, trial));
        }, causes -> showChain(chain, causes, focus.miss().isPresent()));
        focus.alsoDown().ifPresent(this::note);
        List<ElementId> failed = trial.failure().parts().stream().map(Part::element).filter(facts.topology().elements()::contains).toList();
        List<ElementId> objects = failed.isEmpty() ? List.of(focus.cell().service().resource().id()) : failed;
        add(new FlowPane(8, 8, button("goal-play", "Play in what-if", () -> navigation.playSteps(trial.steps())),
                button("goal-hardware", "Show in Hardware", () -> navigation.inHardware().accept(objects))), new Separator());
        focus.miss().flatMap(GoalMiss::waiver).ifPresent(waiver -> accepted(focus, waiver));
        otherFailures(focus);
    }

    private void manualSteps(CellFocus focus, GoalTrial trial) {
        List<String> own = trial.effect().comeback().manualSteps();
        List<String> steps = own.isEmpty() ? focus.cell().manualSteps().stream().limit(1).toList() : own;
        if (!steps.isEmpty()) {
            String start = own.isEmpty() ? "Another failure of this kind needs an administrator: " : "Needs an administrator: ";
            Label label = Labels.wrapped(start + String.join(" ", steps), "goal-data-loss");
            label.setId("goal-manual");
            add(label);
        }
    }

    private static void showChain(VBox chain, CauseChain causes, boolean isMissed) {
        chain.getChildren().clear();
        chain.setAccessibleText(causes.summary());
        for (CauseChain.Link cause : causes.links()) {
            if (!chain.getChildren().isEmpty()) {
                Region joint = new Region();
                joint.getStyleClass().add("goal-joint");
                chain.getChildren().add(joint);
            }
            VBox box = new VBox(Labels.wrapped(cause.name(), "strong"), Labels.wrapped(cause.text(), "muted"));
            box.getStyleClass().add("goal-cause");
            if (isMissed && cause.equals(causes.links().getLast())) {
                box.getStyleClass().add("goal-root-cause");
            }
            chain.getChildren().add(box);
        }
    }

    private void decisions(CellFocus focus) {
        if (offersFixes.getAsBoolean()) {
            remedy.show(focus.matrix(), focus.cell());
        }
        add(remedy, button("goal-accept", "Accept this risk…", () -> editing.accept(focus)), new Separator());
    }

    private void accepted(CellFocus focus, Settings.Waiver waiver) {
        String owner = waiver.by().isEmpty() ? "" : " by " + waiver.by();
        add(Labels.wrapped("Accepted" + owner + waiver.until().map(day -> " until " + day).orElse(""), "goal-section"),
                Labels.wrapped(waiver.reason()), button("goal-reopen", "Reopen", () -> editing.reopen(focus)));
    }

    private void otherFailures(CellFocus focus) {
        List<CellFocus> others = focus.others();
        if (others.isEmpty()) {
            note(focus.othersText());
            return;
        }
        VBox list = new VBox(6);
        add(withLink(Labels.wrapped(focus.othersText(), "muted"), link("goal-show-others", "Show", () -> {
            list.getChildren().setAll(abridged(others, this::failureLink));
            getScene().getRoot().applyCss();
            getScene().getRoot().layout();
            list.getChildren().getFirst().requestFocus();
        })), list);
    }

    private Node failureLink(CellFocus other) {
        String loss = other.trial().filter(trial -> trial.effect().mayLoseData()).map(_ -> " (" + GoalTable.DATA_LOSS + ")").orElse("");
        Hyperlink link = link("goal-other", other.title() + loss, () -> {
            if (leave() && !isDisable()) {
                show(other);
                requestFocus();
            }
        });
        other.verdict().map(Verdicts::icon).ifPresent(link::setGraphic);
        return link;
    }

    void showQuorum(GoalColumn column, GoalMatrix matrix) {
        List<GoalFailure> lost = column.withoutQuorum();
        if (lost.isEmpty()) {
            showText("Quorum", column.failures().isEmpty() ? "The design has no object that can fail in this way."
                    : "After each failure of this kind, one partition keeps quorum.");
            if (!column.quorumInDoubt().isEmpty()) {
                note("This holds only if missing locations and cables are as assumed. Otherwise quorum is lost if %s."
                        .formatted(column.quorumInDoubt().getFirst().phrase()));
            }
            if (ClusterRows.isRequiredDuringMaintenance(matrix, column.kind())) {
                note("This row is without maintenance. The rows of the services include it.");
            }
            return;
        }
        showText("Quorum is lost after " + Count.of(lost.size(), "failure"), "Select a failure to play it in what-if.");
        getChildren().addAll(abridged(lost, each -> link("goal-play", each.phrase(), () -> navigation.playSteps(List.of(each.words())))));
    }

    void showFencing(GoalColumn column) {
        Optional<GoalFailure> inquorate = column.withoutQuorumToFence();
        if (inquorate.isPresent()) {
            showText("No node can fence if " + inquorate.get().phrase(), "Reason: no partition has quorum.");
            return;
        }
        Optional<GoalFailure> total = column.withoutNodeToFence();
        if (total.isPresent()) {
            boolean isPlace = new ClusterRows(editing.session().facts()).containsAllNodes(total.get());
            showText("No cluster node is left if " + total.get().phrase(),
                    "Reason: all cluster nodes %s. No node remains to vote or to fence."
                            .formatted(isPlace ? "are located in " + total.get().label() : "go down with this failure"));
            return;
        }
        column.hardestFencing().ifPresentOrElse(fencing -> {
            String means = fencing.devices().isEmpty() ? fencing.doer() : String.join(" and ", fencing.devices());
            showText(fencing.node() + (fencing.possible() ? " is fenced by " + means : " cannot be fenced"),
                    "Reason: " + fencing.why() + ".");
            add(button("goal-hardware", "Show in Hardware", () -> navigation.inHardware().accept(List.of(fencing.element()))));
        }, () -> showText("Fencing", "No node is fenced after a failure of this kind."));
    }

    void showScenarios(GoalOverview overview) {
        begin("Scenarios: " + overview.scenarios(), overview.scenarioVerdict());
        note("Select a scenario to play it in what-if.");
        for (ScenarioVerdict result : overview.matrix().scenarios()) {
            Hyperlink link = link("goal-scenario", result.scenario().name(), () -> navigation.play().accept(result.scenario()));
            link.setGraphic(Verdicts.icon(result.verdict()));
            link.setAccessibleText(result.scenario().name() + ": " + result.verdict().text());
            add(link);
            result.problems().forEach(this::note);
            result.waiver().ifPresent(waiver -> note("Accepted: " + waiver.reason()));
        }
        requestFocus();
    }

    private static <T> List<Node> abridged(List<T> items, Function<T, Node> view) {
        List<Node> nodes = new ArrayList<>(items.stream().limit(LISTED).map(view).toList());
        if (items.size() > LISTED) {
            nodes.add(Labels.of("and %d more".formatted(items.size() - LISTED), "muted"));
        }
        return nodes;
    }

    private void begin(String text, Optional<GoalVerdict> verdict) {
        stop();
        Label title = Labels.wrapped(GoalControls.unbroken(text));
        title.setId("goal-title");
        verdict.map(Verdicts::icon).ifPresent(title::setGraphic);
        setAccessibleText(text);
        getChildren().setAll(title);
    }

    private void note(String text) {
        add(Labels.wrapped(text, "muted"));
    }

    private void add(Node... nodes) {
        getChildren().addAll(nodes);
    }
}
