package org.quorate.app.view.goals;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import javafx.geometry.Insets;
import javafx.scene.Node;
import javafx.scene.control.CheckBox;
import javafx.scene.control.ScrollPane;
import javafx.scene.layout.FlowPane;
import javafx.scene.layout.VBox;
import org.quorate.analysis.Facts;
import org.quorate.app.panel.inspector.editor.Codec;
import org.quorate.app.panel.inspector.editor.Quantities;
import org.quorate.app.widget.control.Labels;
import org.quorate.model.Design;
import org.quorate.model.FailureKind;
import org.quorate.model.ServiceGoal;
import org.quorate.model.Tag;
import org.quorate.simulate.goal.Requirements;
import org.quorate.simulate.whatif.impact.Services;

/// The fields of one goal.
final class GoalForm extends VBox {

    private final CheckBox others;
    /// A design without services can still get a goal for its later ones.
    private final boolean leavesNoService;
    private final List<CheckBox> services;
    private final Map<FailureKind, CheckBox> kinds = new EnumMap<>(FailureKind.class);
    private final NumberField within;
    private final NumberField instances;
    private final CheckBox maintenance;
    private final CheckBox keepsData;

    GoalForm(Facts facts, Design design, ServiceGoal goal) {
        super(8);
        setPrefWidth(520);
        List<ServiceGoal> otherGoals = new ArrayList<>(design.goals());
        otherGoals.remove(goal);
        int unnamed = new Requirements(facts, design.withGoals(otherGoals)).unnamedServices().size();
        leavesNoService = unnamed == 0 && !Services.of(facts).names().isEmpty();
        others = GoalControls.box("goal-others", "All services that no other goal names (%s)".formatted(unnamed == 0 ? "none" : unnamed),
                goal.services().isEmpty());
        services = Stream.concat(goal.services().stream(), names(facts)).distinct()
                .map(name -> GoalControls.box("goal-service-" + name, name, goal.services().contains(name))).toList();
        services.forEach(box -> box.setOnAction(_ -> others.setSelected(chosenServices().isEmpty())));
        others.setOnAction(_ -> services.forEach(box -> box.setSelected(false)));
        FlowPane flow = new FlowPane(16, 8, services.toArray(Node[]::new));
        flow.setPadding(new Insets(3));
        ScrollPane list = GoalControls.scrolling(flow);
        list.setMaxHeight(110);
        for (FailureKind kind : FailureKind.OF_GOALS) {
            kinds.put(kind, GoalControls.box("goal-kind-" + kind.word(), kind.label() + ": " + scope(kind), goal.survive().contains(kind)));
        }
        within = new NumberField("goal-within", "Longest downtime in seconds", "no limit", Quantities.SECONDS, goal.within());
        instances = new NumberField("goal-instances", "Instances that a clone needs", "1", Codec.number(1, 100_000, ""), goal.instances());
        maintenance = GoalControls.box("goal-maintenance", "Also while one other cluster node or remote node is out of service",
                goal.duringMaintenance());
        keepsData = GoalControls.box("goal-keeps-data", "Without loss of committed data", !goal.loseData());
        getChildren().addAll(Labels.of("Services", "strong"), others, list);
        Services.of(facts).emptyGuestAdvice().ifPresent(advice -> getChildren().add(Labels.wrapped(advice, "muted")));
        getChildren().add(Labels.of("Failures to survive", "strong"));
        getChildren().addAll(kinds.values());
        getChildren().addAll(Labels.of("Limits", "strong"), within, instances, maintenance, keepsData);
    }

    /// @throws IllegalArgumentException with a sentence for the user
    ServiceGoal goal() {
        List<FailureKind> survive = kinds.entrySet().stream().filter(each -> each.getValue().isSelected()).map(Map.Entry::getKey).toList();
        if (chosenServices().isEmpty() && !others.isSelected()) {
            throw new IllegalArgumentException("Select at least one service.");
        }
        if (chosenServices().isEmpty() && leavesNoService) {
            throw new IllegalArgumentException("This goal would cover no service: each is disabled or named by another goal. Select some.");
        }
        if (survive.isEmpty()) {
            throw new IllegalArgumentException("Select at least one kind of failure.");
        }
        return new ServiceGoal(chosenServices(), survive, within.value(), instances.value(), maintenance.isSelected(),
                !keepsData.isSelected());
    }

    private List<String> chosenServices() {
        return services.stream().filter(CheckBox::isSelected).map(CheckBox::getText).toList();
    }

    private static Stream<String> names(Facts facts) {
        return Stream.concat(facts.topology().all(Tag.class).map(Tag::name).filter(tag -> !Requirements.services(facts, tag).isEmpty()),
                Services.of(facts).units().stream().filter(Services.Unit::isService).map(Services.Unit::name));
    }

    private static String scope(FailureKind kind) {
        return switch (kind) {
            case CRASH -> "a resource, or a VM that the cluster manages";
            case HOST -> "a host, or a VM that the cluster does not manage";
            case NETWORK -> "a switch or port";
            case POWER -> "a feed, PDU or power supply";
            case STORAGE -> "an array or SBD disk";
            case RACK -> "a rack with all its equipment";
            case SITE -> "a room, data centre, zone or site link";
            case NODES -> "several cluster nodes";
            case RETURN -> "a host that fails and comes back";
            case COLD_START -> "a total power loss, also if one cluster node stays down";
        };
    }
}
