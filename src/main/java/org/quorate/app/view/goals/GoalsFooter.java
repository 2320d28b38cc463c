package org.quorate.app.view.goals;

import java.util.ArrayList;
import java.util.List;
import javafx.scene.Node;
import javafx.scene.control.Hyperlink;
import javafx.scene.control.Label;
import javafx.scene.control.ScrollPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;
import org.quorate.app.widget.control.Labels;
import org.quorate.app.widget.finding.Verdicts;
import org.quorate.drawing.goals.GoalOverview;
import org.quorate.simulate.goal.AlikeConditions;
import org.quorate.simulate.goal.GoalMatrix;

/// The scenarios and assumptions below the matrix.
final class GoalsFooter extends HBox {

    /// A long list keeps this height, and also takes what the matrix leaves.
    private static final double LEAST_LIST = 72;

    private final GoalDetails details;
    private final Runnable addData;

    GoalsFooter(GoalDetails details, Runnable addData) {
        super(24);
        this.details = details;
        this.addData = addData;
        setId("goals-footer");
        setMinHeight(USE_PREF_SIZE);
    }

    /// @param omission a sentence about the columns that the matrix omits; it can be empty
    void show(GoalOverview overview, String omission) {
        getChildren().setAll(scenarios(overview), assumptions(overview.matrix(), omission));
    }

    private Node scenarios(GoalOverview overview) {
        Label result = Labels.of(overview.scenarios());
        overview.scenarioVerdict().map(Verdicts::icon).ifPresent(result::setGraphic);
        Hyperlink show = GoalControls.link("goals-scenarios", "Show", () -> {
            if (details.leave()) {
                details.showScenarios(overview);
            }
        });
        show.setVisible(overview.scenarioVerdict().isPresent());
        VBox box = new VBox(6, Labels.of("Scenarios", "goal-section"), GoalControls.withLink(result, show));
        box.setMinWidth(220);
        return box;
    }

    private Node assumptions(GoalMatrix matrix, String omission) {
        List<String> sentences = new ArrayList<>(AlikeConditions.sentences(matrix.assumptions()));
        if (!omission.isEmpty()) {
            // The conditions of goals matter more, and the list shows only its first lines.
            sentences.add(matrix.required().isEmpty() ? 0 : sentences.size(), omission);
        }
        Hyperlink add = GoalControls.link("goals-add-data", "Add missing data…", addData);
        add.setVisible(details.hasMissingData(matrix));
        String text = sentences.isEmpty() ? "None" : String.join("\n", sentences);
        ScrollPane list = GoalControls.scrolling(Labels.wrapped(text));
        list.setPrefHeight(Math.min(LEAST_LIST, 18 + 24 * sentences.size()));
        list.setFocusTraversable(!sentences.isEmpty());
        list.setAccessibleText(text);
        VBox box = new VBox(6, GoalControls.withLink(Labels.of("Assumptions", "goal-section"), add), list);
        VBox.setVgrow(list, Priority.ALWAYS);
        setHgrow(box, Priority.ALWAYS);
        return box;
    }
}
