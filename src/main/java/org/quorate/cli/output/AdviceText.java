package org.quorate.cli.output;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.quorate.advice.Plan;
import org.quorate.advice.PlanOutline;
import org.quorate.advice.PlanStep;
import org.quorate.advice.Proposal.Line;
import org.quorate.advice.Proposal.Role;
import org.quorate.simulate.goal.cause.GoalCause;
import org.quorate.text.Groups;

/// Prints the advisor's answers. Only verbose output has every cable and command.
public record AdviceText(TextOutput out) {

    private static final String INDENT = "     ";
    private static final Set<Role> OF_DIFFERENCE = Set.of(Role.CHANGE, Role.WARNING, Role.DRAWBACK, Role.RISK);

    /// @param explained the causes that the reader already knows
    void printPlan(Plan plan, List<GoalCause> explained) {
        PlanOutline outline = PlanOutline.of(plan, out.isVerbose());
        out.paragraph();
        out.line(Style.BOLD, "Plan to meet the goals");
        print("", outline.opening());
        for (PlanOutline.Section section : outline.sections()) {
            PlanStep step = section.step();
            String number = outline.sections().size() == 1 ? "" : "%2d. ".formatted(section.number());
            String indent = " ".repeat(number.length());
            // A step begins with its purpose. If the reader knows its causes, that is its result.
            Optional<Line> result = step.result().filter(_ -> !out.isVerbose() && step.isOnlyFor(explained));
            entry(number, result.map(Line::text).orElseGet(step::description));
            print(indent, section.lines().stream().filter(line -> !result.equals(Optional.of(line))).toList());
        }
        print("", outline.closing());
    }

    /// Prints what the applied steps need only because the rest of their plan was not applied.
    ///
    /// @param shown the steps as the user has read them
    public void printDifference(Plan applied, List<PlanStep> shown) {
        List<Line> known = shown.stream().flatMap(step -> step.lines().stream()).toList();
        List<Line> changes = applied.steps().stream().flatMap(step -> step.lines().stream())
                .filter(line -> OF_DIFFERENCE.contains(line.role()) && !known.contains(line)).toList();
        if (!changes.isEmpty()) {
            out.paragraph();
            out.line("You applied only a part of the plan, so these changes differ from its text:");
            print(INDENT, changes);
        }
    }

    /// Prints a step as a question. Its changes together are choice 1.
    public void printChoice(String rule, PlanStep step) {
        out.paragraph();
        out.line(rule + " " + step.description());
        List<Line> lines = step.lines(out.isVerbose());
        int first = Role.QUESTION.among(lines).size();
        print(INDENT, lines.subList(0, first));
        print(step.cure().isPresent() ? "  1  " : INDENT, lines.subList(first, first + 1));
        print(INDENT, lines.subList(first + 1, lines.size()));
    }

    private void print(String indent, List<Line> lines) {
        lines.stream().filter(line -> line.role().isSentence()).forEach(line -> entry(indent, line.text()));
        for (List<Line> work : Groups.of(Role.WORK.among(lines), Line::label)) {
            String prefix = indent + work.getFirst().label() + ": ";
            for (Line line : work) {
                out.field(prefix + (work.size() == 1 ? "" : "- "), line.value());
                prefix = " ".repeat(prefix.length());
            }
        }
        TextTable assumed = new TextTable("ASSUMED", "VALUE").indented(indent);
        Role.ASSUMED.among(lines).forEach(line -> assumed.row(line.label(), line.value()));
        assumed.print(out);
    }

    /// Further lines are indented, so that each entry is easy to find.
    private void entry(String prefix, String text) {
        out.hanging(prefix, prefix.length() + 2, text, Style.PLAIN);
    }
}
