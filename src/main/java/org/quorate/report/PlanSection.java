package org.quorate.report;

import java.util.Optional;
import org.quorate.advice.Advisor;
import org.quorate.advice.Plan;
import org.quorate.advice.PlanStep;
import org.quorate.advice.Proposal;
import org.quorate.simulate.goal.GoalMiss;

/// Shows the plan that meets the missed goals, as the Goals view and `fix --ask` do.
final class PlanSection {

    private static final String TITLE = "Plan to meet the goals";

    private PlanSection() {
    }

    /// Returns empty if no goal is missed.
    static Optional<FirstPage.Section> of(Review review) {
        if (review.goals().misses().stream().noneMatch(GoalMiss::isOpen)) {
            return Optional.empty();
        }
        Table table = new Table().numbers("No.", 5).column("Cause", 42).column("Change and price", 53);
        Advisor advisor = review.advisor();
        if (!advisor.isQuick()) {
            return Optional
                    .of(new FirstPage.Section(TITLE, table, "decide", "Run quorate fix --ask to see the plan for this large design."));
        }
        Plan plan = advisor.forGoals();
        plan.summary().ifPresent(summary -> table.row("", "The whole plan", Html.of("b", summary)));
        int number = 0;
        for (PlanStep step : plan.steps()) {
            table.row(Table.number(Integer.toString(++number)), step.description(),
                    step.lines().stream().map(PlanSection::html).toList());
        }
        return Optional.of(new FirstPage.Section(TITLE, table, "decide", ""));
    }

    private static Html html(Proposal.Line line) {
        return switch (line.role()) {
            case QUESTION -> Html.of("div", Sign.UNKNOWN.html(), line.text() + " ");
            case PURCHASE, CHANGE -> Html.of("div", Html.of("b", line.text() + " "));
            case WARNING -> Html.of("div", Sign.WARNING.html(), line.text() + " ");
            case DETAIL -> Html.of("small", line.text() + " ");
        };
    }
}
