package org.quorate.app.welcome;

import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import javafx.beans.value.ObservableValue;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.layout.HBox;
import javafx.scene.layout.VBox;
import org.quorate.app.action.Command;
import org.quorate.app.dialog.Dialogs;
import org.quorate.app.task.Newest;
import org.quorate.app.task.Tasks;
import org.quorate.app.widget.control.Icons;
import org.quorate.app.widget.control.LabelledChoice;
import org.quorate.app.widget.control.Labels;
import org.quorate.app.widget.control.PendingMark;
import org.quorate.app.widget.finding.Severities;
import org.quorate.app.widget.theme.Theme;
import org.quorate.blueprint.Distributions;
import org.quorate.compose.plan.Plan;
import org.quorate.compose.plan.PlannedCluster;
import org.quorate.finding.Finding;
import org.quorate.finding.Severity;
import org.quorate.model.Design;
import org.quorate.rules.Checker;

/// Asks for the numbers of a new cluster. Beside them stand its picture and what the rules would find.
public final class PlanChoice {

    private static final String DRAW = "Create";
    private static final int SAID = 3;

    private final Dialogs dialogs;
    private final LabelledChoice distribution = DistributionChoice.of("new-distribution");
    private final Function<Design, Checker> checker;
    private final Newest trial;
    private final PlanForm form = new PlanForm();
    private final InfrastructureForm infrastructure = new InfrastructureForm(distribution, form.sites(), form.hasQuorumDevice());
    private final MiniatureView picture;
    private final VBox verdict = new VBox(8);

    public PlanChoice(Dialogs dialogs, ObservableValue<Theme> theme, Tasks tasks, Function<Design, Checker> checker) {
        this.dialogs = dialogs;
        this.checker = checker;
        trial = new Newest(tasks);
        picture = new MiniatureView(theme);
        new PendingMark(trial.freshness()).dim(picture, verdict);
        verdict.setId("plan-verdict");
        form.listen(this::look);
        infrastructure.listen(this::look);
        distribution.setOnAction(_ -> look());
    }

    /// Asks until the answers make sense.
    ///
    /// @return a new design; empty when the user wants none
    public Optional<Design> ask() {
        VBox outcome = new VBox(12, infrastructure, picture, verdict);
        outcome.getStyleClass().add("plan-outcome");
        VBox content = new VBox(14, Labels.wrapped("Describe the cluster. You can change everything on the canvas later.", "muted"),
                new HBox(28, form, outcome));
        look();
        while (dialogs.confirm(Command.PLAN.title(), content, DRAW)) {
            try {
                return Optional.of(Distributions.applied(PlannedCluster.of(plan()), distribution.getValue()));
            } catch (IllegalArgumentException refused) {
                refuse(refused);
            }
        }
        return Optional.empty();
    }

    private Plan plan() {
        return form.plan(infrastructure.infrastructure());
    }

    private void look() {
        Plan plan = plan();
        String system = distribution.getValue();
        trial.<Runnable>run(() -> {
            try {
                Design design = Distributions.applied(PlannedCluster.of(plan), system);
                Miniature miniature = Miniature.of(design);
                List<Finding> found = checker.apply(design).check(design).findings();
                return () -> show(miniature, found.stream().filter(finding -> finding.severity() != Severity.INFO).toList());
            } catch (IllegalArgumentException refused) {
                return () -> refuse(refused);
            }
        }, Runnable::run);
    }

    private void show(Miniature miniature, List<Finding> found) {
        picture.show(miniature);
        verdict.getChildren().setAll(
                found.stream().limit(SAID).map(finding -> line(Severities.icon(finding.severity(), 15), finding.message())).toList());
        if (found.isEmpty()) {
            verdict.getChildren().add(line(Icons.of("mdi2c-check-circle", "ok-icon"), "No errors and no warnings."));
        } else if (found.size() > SAID) {
            verdict.getChildren().add(Labels.of("and " + (found.size() - SAID) + " more", "muted"));
        }
    }

    private void refuse(IllegalArgumentException refused) {
        verdict.getChildren().setAll(line(Severities.icon(Severity.ERROR, 15), String.valueOf(refused.getMessage())));
    }

    private static HBox line(Node sign, String text) {
        Label words = Labels.wrapped(text);
        return new HBox(8, sign, words);
    }
}
