package org.quorate.cli.output;

import java.util.List;
import org.quorate.advice.Advisor;
import org.quorate.advice.Plan;
import org.quorate.advice.PlanStep;
import org.quorate.advice.Proposal;
import org.quorate.simulate.goal.GoalMatrix;
import org.quorate.simulate.goal.GoalMiss;

/// Prints the advisor's answers.
public record AdviceText(TextOutput out) {

    private static final String INDENT = "     ";

    /// Prints the plan for the goals, if one is missed.
    void printPlan(Advisor advisor, GoalMatrix goals) {
        if (goals.misses().stream().noneMatch(GoalMiss::isOpen)) {
            return;
        }
        if (!advisor.isQuick()) {
            out.line(Style.DIM, "Run quorate fix --ask to see how this large design can meet its goals.");
            return;
        }
        Plan plan = advisor.forGoals();
        out.paragraph();
        out.line(Style.BOLD, "Plan to meet the goals");
        plan.summary().ifPresent(out::line);
        for (int i = 0; i < plan.steps().size(); i++) {
            out.field("%3d. ".formatted(i + 1), plan.steps().get(i).description());
            plan.steps().get(i).lines().forEach(line -> out.field(INDENT, line.text()));
        }
        if (!plan.advice().isEmpty()) {
            out.line(Style.DIM, "Apply it with quorate fix --ask.");
        }
    }

    /// Prints what the applied steps need only because the rest of their plan was not applied.
    ///
    /// @param shown the steps as the user has read them
    public void printDifference(Plan applied, List<PlanStep> shown) {
        List<Proposal.Line> known = shown.stream().flatMap(step -> step.lines().stream()).toList();
        List<Proposal.Line> changes = applied.steps().stream().flatMap(step -> step.lines().stream())
                .filter(line -> line.role() == Proposal.Role.CHANGE || line.role() == Proposal.Role.WARNING)
                .filter(line -> !known.contains(line)).toList();
        if (!changes.isEmpty()) {
            out.paragraph();
            out.line("You applied only a part of the plan, so these changes differ from its text:");
            changes.forEach(line -> out.field(INDENT, line.text()));
        }
    }

    /// Prints a step as a question. Its changes together are choice 1.
    public void printChoice(String rule, PlanStep step) {
        out.paragraph();
        out.line(rule + " " + step.description());
        String number = "  1  ";
        for (Proposal.Line line : step.lines()) {
            boolean isChoice = step.cure().isPresent() && (line.role() == Proposal.Role.PURCHASE || line.role() == Proposal.Role.CHANGE);
            out.field(isChoice ? number : INDENT, line.text());
            number = isChoice ? INDENT : number;
        }
    }
}
