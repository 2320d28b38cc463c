package org.quorate.app.widget.finding;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import javafx.scene.Node;
import javafx.scene.control.Label;
import org.quorate.advice.Plan;
import org.quorate.advice.PlanStep;
import org.quorate.advice.Proposal;
import org.quorate.app.widget.control.Labels;
import org.quorate.finding.Severity;

/// Shows the advisor's plan as text, in the same way in every view.
public final class PlanLabels {

    private static final Set<Proposal.Role> ANSWER = Set.of(Proposal.Role.PURCHASE, Proposal.Role.CHANGE, Proposal.Role.WARNING);

    private PlanLabels() {
    }

    /// The view around it describes the weakness, unless there are several.
    public static List<Node> of(Plan plan) {
        return Stream.concat(answer(plan).stream(), details(plan).stream()).toList();
    }

    /// Returns what to buy, and the changes without their procedures if the plan has only one step.
    public static List<Node> answer(Plan plan) {
        List<Node> labels = new ArrayList<>();
        plan.summary().ifPresent(summary -> labels.add(Labels.wrapped(summary, "strong")));
        if (plan.steps().size() == 1) {
            plan.steps().getFirst().lines().stream().filter(line -> ANSWER.contains(line.role()))
                    .forEach(line -> labels.add(label(new Proposal.Line(line.role(), line.headline()))));
        }
        return labels;
    }

    /// Returns what [#answer] leaves out.
    public static List<Node> details(Plan plan) {
        List<Node> labels = new ArrayList<>();
        boolean isNumbered = plan.steps().size() > 1;
        for (int i = 0; i < plan.steps().size(); i++) {
            PlanStep step = plan.steps().get(i);
            if (isNumbered) {
                labels.add(Labels.wrapped((i + 1) + ". " + step.description()));
            }
            for (Proposal.Line line : step.lines()) {
                if (isNumbered || !ANSWER.contains(line.role())) {
                    labels.add(label(line));
                } else if (!line.text().equals(line.headline())) {
                    labels.add(label(new Proposal.Line(Proposal.Role.DETAIL, line.text())));
                }
            }
        }
        return labels;
    }

    public static Label label(Proposal.Line line) {
        Label label = switch (line.role()) {
            case CHANGE, PURCHASE -> Labels.wrapped(line.text(), "strong");
            case DETAIL -> Labels.wrapped(line.text(), "muted");
            case QUESTION, WARNING -> Labels.wrapped(line.text());
        };
        if (line.role() == Proposal.Role.WARNING) {
            label.setGraphic(Severities.icon(Severity.ERROR, 15));
        }
        return label;
    }
}
