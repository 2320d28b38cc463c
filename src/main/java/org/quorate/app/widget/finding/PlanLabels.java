package org.quorate.app.widget.finding;

import java.util.ArrayList;
import java.util.List;
import javafx.scene.Node;
import javafx.scene.control.Label;
import org.quorate.advice.Plan;
import org.quorate.advice.Proposal;
import org.quorate.app.widget.control.Labels;
import org.quorate.finding.Severity;

/// Shows the advisor's plan as text, in the same way in every view.
public final class PlanLabels {

    private PlanLabels() {
    }

    /// The view around it describes the weakness, unless there are several.
    public static List<Node> of(Plan plan) {
        List<Node> labels = new ArrayList<>();
        plan.summary().ifPresent(summary -> labels.add(Labels.wrapped(summary)));
        boolean isNumbered = plan.proposals().size() > 1;
        for (int i = 0; i < plan.proposals().size(); i++) {
            Proposal proposal = plan.proposals().get(i);
            if (isNumbered) {
                labels.add(Labels.wrapped((i + 1) + ". " + proposal.weakness().description()));
            }
            proposal.lines().forEach(line -> labels.add(label(line)));
        }
        return labels;
    }

    public static Label label(Proposal.Line line) {
        Label label = switch (line.role()) {
            case CHANGE -> Labels.wrapped(line.text(), "strong");
            case DETAIL -> Labels.wrapped(line.text(), "muted");
            case QUESTION, WARNING -> Labels.wrapped(line.text());
        };
        if (line.role() == Proposal.Role.WARNING) {
            label.setGraphic(Severities.icon(Severity.ERROR, 15));
        }
        return label;
    }
}
