package org.quorate.app.view.goals;

import java.time.LocalDate;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import javafx.application.Platform;
import javafx.scene.control.CheckBox;
import javafx.scene.control.Label;
import javafx.scene.layout.VBox;
import org.quorate.analysis.Facts;
import org.quorate.analysis.nodes.Node;
import org.quorate.analysis.paths.Flows;
import org.quorate.app.dialog.Dialogs;
import org.quorate.app.document.DesignSession;
import org.quorate.app.panel.inspector.editor.Codec;
import org.quorate.app.panel.inspector.editor.Quantities;
import org.quorate.app.panel.problems.AcceptanceFields;
import org.quorate.app.widget.control.Labels;
import org.quorate.compose.GoalEdits;
import org.quorate.model.ElementId;
import org.quorate.model.FailureKind;
import org.quorate.model.Intentions;
import org.quorate.model.ServiceGoal;
import org.quorate.model.Settings;
import org.quorate.model.edit.Edit;
import org.quorate.rules.Waiving;
import org.quorate.simulate.goal.AlikeConditions;
import org.quorate.simulate.goal.Assumption;
import org.quorate.simulate.goal.GoalMiss;
import org.quorate.simulate.goal.GoalRow;
import org.quorate.simulate.goal.GoalService;
import org.quorate.simulate.goal.Requirement;
import org.quorate.simulate.whatif.impact.Services;
import org.quorate.text.Ranges;

/// Asks for changes of goals and accepted risks, and commits each as one undo step.
record GoalEditing(DesignSession session, Dialogs dialogs) {

    private static final String CANCEL = "Cancel";
    private static final String SAVE = "Save";

    void add() {
        add(List.of());
    }

    /// @param selected the form starts with the services of the guest nodes among them
    void add(Collection<ElementId> selected) {
        ServiceGoal goal = new ServiceGoal(servicesInGuests(selected), List.of(FailureKind.HOST), Optional.empty());
        GoalForm form = new GoalForm(session.facts(), session.design(), goal);
        ask("Add goal", form, List.of("Add", CANCEL), _ -> GoalEdits.add(form.goal()));
    }

    private List<String> servicesInGuests(Collection<ElementId> selected) {
        Facts facts = session.facts();
        List<Node> guests = facts.nodes().of(Node.Kind.GUEST)
                .filter(node -> selected.contains(node.element()) || node.machine().filter(selected::contains).isPresent()).toList();
        List<String> names = new ArrayList<>();
        for (Services.Unit unit : Services.of(facts).units()) {
            List<Node> places = facts.resources().primitives(unit.resource()).findFirst().map(Flows.of(facts)::places).orElse(List.of());
            if (unit.isService() && !Collections.disjoint(places, guests)) {
                names.add(unit.name());
            }
        }
        return names;
    }

    void edit(Requirement requirement) {
        requirement.entry().map(session.design().goals()::get).ifPresentOrElse(this::edit, this::editIntentions);
    }

    void edit(ServiceGoal goal) {
        GoalForm form = new GoalForm(session.facts(), session.design(), goal);
        ask("Edit goal", form, List.of(SAVE, "Remove goal", CANCEL),
                verb -> verb.equals(SAVE) ? GoalEdits.replace(goal, form.goal()) : GoalEdits.remove(goal));
    }

    void editIntentions() {
        editIntentions(ClusterGoal.SURVIVE);
    }

    /// @param first the field that gets the focus
    void editIntentions(ClusterGoal first) {
        Intentions old = session.design().topology().intentions();
        NumberField nodes = new NumberField(ClusterGoal.SURVIVE.id(), "Cluster nodes that may fail at once", "not set",
                Codec.number(0, 1000, ""), old.survive());
        NumberField time =
                new NumberField(ClusterGoal.FAILOVER.id(), "Longest failover in seconds", "no limit", Quantities.SECONDS, old.failOver());
        CheckBox live = GoalControls.box(ClusterGoal.LIVE_MIGRATION.id(), "Migrate VMs live", old.liveMigration());
        CheckBox site = GoalControls.box(ClusterGoal.SITE_FAILOVER.id(), "Survive the loss of a site", old.siteFailOver());
        VBox form = new VBox(8, Labels.wrapped("These apply to all services. Missing one is a warning.", "muted"), nodes, time, live, site);
        Platform.runLater(form.lookup("#" + first.id())::requestFocus);
        ask("Edit cluster-wide goals", form, List.of(SAVE, CANCEL),
                _ -> GoalEdits.intend(nodes.value(), time.value(), live.isSelected(), site.isSelected()));
    }

    boolean isRequired(GoalRow row, FailureKind kind) {
        return isIntended(kind) || new GoalEdits(session.facts()).requires(session.design().goals(), names(row), kind);
    }

    /// An intention applies to all services, so it is only changed in its dialog.
    void toggle(GoalRow row, FailureKind kind) {
        GoalEdits edits = new GoalEdits(session.facts());
        List<String> services = names(row);
        if (services.isEmpty()) {
            return;
        }
        if (edits.requires(session.design().goals(), services, kind)) {
            session.commit(edits.release(services, kind));
        } else if (isIntended(kind)) {
            editIntentions();
        } else {
            session.commit(edits.require(services, kind));
        }
    }

    private boolean isIntended(FailureKind kind) {
        return kind == FailureKind.NODES || (kind == FailureKind.SITE && session.design().topology().intentions().siteFailOver());
    }

    /// A dimmed row can have services that no longer exist.
    private List<String> names(GoalRow row) {
        return row.services().stream().map(GoalService::name).filter(session.facts().resources()::exists).toList();
    }

    void accept(CellFocus focus) {
        AcceptanceFields fields = new AcceptanceFields("Why is this risk acceptable?", AcceptanceFields.likelyOwner(session.design()),
                LocalDate.now(ZoneId.systemDefault()));
        List<GoalMiss> shown = focus.missesOfFailure().stream().filter(GoalMiss::isOpen).toList();
        List<GoalMiss> all = focus.missesOfCell().stream().filter(GoalMiss::isOpen).toList();
        List<String> others =
                all.stream().filter(miss -> !shown.contains(miss)).map(miss -> miss.trial().failure().label()).distinct().toList();
        CheckBox also = GoalControls.box("accept-others", "", false);
        VBox form = new VBox(8, Labels.wrapped(focus.title() + "."), fields);
        form.setPrefWidth(480);
        if (!others.isEmpty()) {
            also.setText("Also accept the other failures in this cell: " + Ranges.of(others));
            also.setWrapText(true);
            form.getChildren().add(also);
        }
        ask("Accept this risk", form, List.of("Accept", CANCEL), _ -> {
            if (fields.reason().isEmpty()) {
                throw new IllegalArgumentException("Enter a reason.");
            }
            return Waiving.of((also.isSelected() ? all : shown).stream()
                    .map(miss -> miss.acceptance(fields.reason(), fields.owner(), fields.until())).distinct().toList());
        });
    }

    void acceptAssumptions(List<Assumption> assumptions) {
        AcceptanceFields fields = new AcceptanceFields("Why is this assumption acceptable?", AcceptanceFields.likelyOwner(session.design()),
                LocalDate.now(ZoneId.systemDefault()));
        VBox form = new VBox(8, Labels.wrapped("Assumed: %s.".formatted(new AlikeConditions(assumptions).clause())),
                Labels.wrapped("Goals that depend on it are shown as accepted, not as met.", "muted"), fields);
        form.setPrefWidth(480);
        ask("Accept this assumption", form, List.of("Accept", CANCEL), _ -> {
            if (fields.reason().isEmpty()) {
                throw new IllegalArgumentException("Enter a reason.");
            }
            return Waiving.of(
                    assumptions.stream().map(each -> each.acceptance(fields.reason(), fields.owner(), fields.until())).distinct().toList());
        });
    }

    void reopen(CellFocus focus) {
        reopen(focus.missesOfFailure().stream().flatMap(miss -> miss.waiver().stream()).toList());
    }

    void reopen(List<Settings.Waiver> ended) {
        session.commit(Edit.of("Reopen risk", design -> design.withSettings(
                design.settings().withWaivers(design.settings().waivers().stream().filter(each -> !ended.contains(each)).toList()))));
    }

    /// Shows a form again until its values are valid or the user cancels.
    private void ask(String heading, VBox form, List<String> verbs, Function<String, Edit> editOfVerb) {
        Label problem = Labels.wrapped("", "goal-problem");
        form.getChildren().add(problem);
        Optional<Edit> edit = Optional.empty();
        while (edit.isEmpty()) {
            String verb = dialogs.choose(heading, form, verbs);
            if (verb.equals(CANCEL)) {
                return;
            }
            try {
                edit = Optional.of(editOfVerb.apply(verb));
            } catch (IllegalArgumentException invalid) {
                problem.setText(invalid.getMessage());
            }
        }
        session.commit(edit.get());
    }
}
