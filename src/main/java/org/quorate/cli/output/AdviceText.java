package org.quorate.cli.output;

import org.quorate.advice.Advice;
import org.quorate.advice.Advisor;
import org.quorate.advice.Plan;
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
        for (int i = 0; i < plan.proposals().size(); i++) {
            out.field("%3d. ".formatted(i + 1), plan.proposals().get(i).weakness().description());
            plan.lines(plan.proposals().get(i)).forEach(line -> out.field(INDENT, line.text()));
        }
        if (!plan.advice().isEmpty()) {
            out.line(Style.DIM, "Apply it with quorate fix --ask.");
        }
    }

    /// Prints a proposal as a question. Its changes together are choice 1.
    public void printChoice(String rule, Proposal proposal) {
        out.paragraph();
        out.line(rule + " " + proposal.weakness().description());
        String number = "  1  ";
        for (Proposal.Line line : proposal.lines()) {
            boolean isChoice = proposal instanceof Advice && (line.role() == Proposal.Role.PURCHASE || line.role() == Proposal.Role.CHANGE);
            out.field(isChoice ? number : INDENT, line.text());
            number = isChoice ? INDENT : number;
        }
    }
}
