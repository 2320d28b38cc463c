package org.quorate.report;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.advice.Advisor;
import org.quorate.advice.PlanOutline;
import org.quorate.advice.Proposal.Line;
import org.quorate.advice.Proposal.Role;
import org.quorate.simulate.goal.GoalMiss;
import org.quorate.text.Groups;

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
        Table table = new Table().numbers("No.", 5).column("Cause", 42).column("Change and impact", 53);
        Advisor advisor = review.advisor();
        if (!advisor.isQuick()) {
            return Optional
                    .of(new FirstPage.Section(TITLE, table, "decide", "Run quorate fix --ask to see the plan for this large design."));
        }
        PlanOutline plan = PlanOutline.of(advisor.forGoals(), false);
        boolean hasOneStep = plan.sections().size() == 1;
        if (!hasOneStep && !plan.opening().isEmpty()) {
            table.row("", "The whole plan", html(plan.opening()));
        }
        for (PlanOutline.Section section : plan.sections()) {
            List<Line> lines = hasOneStep ? Stream.concat(plan.opening().stream(), section.lines().stream()).toList() : section.lines();
            table.row(Table.number(Integer.toString(section.number())), section.step().description(), html(lines));
        }
        for (List<Line> work : Groups.of(Role.WORK.among(plan.closing()), Line::label)) {
            table.row("", work.getFirst().label(), html(work));
        }
        Role.ASSUMED.among(plan.closing()).forEach(line -> table.row("", "Assumed " + line.label(), line.value()));
        return Optional.of(new FirstPage.Section(TITLE, table, "decide", ""));
    }

    private static List<Html> html(List<Line> lines) {
        return lines.stream().map(PlanSection::html).toList();
    }

    private static Html html(Line line) {
        return switch (line.role()) {
            case QUESTION -> Html.of("div", Sign.UNKNOWN.html(), line.text() + " ");
            case PURCHASE, CHANGE -> Html.of("div", Html.of("b", line.text() + " "));
            case WARNING -> Html.of("div", Sign.WARNING.html(), line.text() + " ");
            case EQUIPMENT, INTERRUPTION, RISK -> Html.of("div", line.text() + " ");
            case WORK, ASSUMED -> Html.of("div", line.value() + " ");
            case DRAWBACK, RESULT, DETAIL -> Html.of("small", line.text() + " ");
        };
    }
}
