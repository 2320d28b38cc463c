package org.quorate.advice;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.quorate.advice.Proposal.Line;
import org.quorate.advice.Proposal.Role;
import org.quorate.text.Groups;
import org.quorate.text.Names;

/// Arranges the lines of a plan for a reader who takes it as a whole: one order, the steps, and one work list.
///
/// @param opening the missing facts, the purchases, the interruption and the risks
/// @param closing the manual work and the assumed values
public record PlanOutline(List<Line> opening, List<Section> sections, List<Line> closing) {

    private static final Set<Role> OF_STEP = Set.of(Role.CHANGE, Role.WARNING, Role.DRAWBACK, Role.RESULT, Role.DETAIL);

    /// @param lines its changes and their result
    public record Section(int number, PlanStep step, List<Line> lines) {}

    /// @param isFull whether it has every cable and command
    public static PlanOutline of(Plan plan, boolean isFull) {
        List<Line> all = new ArrayList<>(plan.shoppingList());
        List<Section> sections = new ArrayList<>();
        for (PlanStep step : plan.steps()) {
            List<Line> lines = step.lines(isFull);
            all.addAll(lines);
            sections.add(new Section(sections.size() + 1, step, lines.stream().filter(line -> OF_STEP.contains(line.role())).toList()));
        }
        List<Line> opening = new ArrayList<>();
        Stream.of(Role.QUESTION, Role.PURCHASE, Role.EQUIPMENT).forEach(role -> opening.addAll(role.among(all)));
        for (Role role : List.of(Role.INTERRUPTION, Role.RISK)) {
            List<Line> alike = role.among(all);
            if (!alike.isEmpty()) {
                opening.add(new Line(role, alike.getFirst().label(), String.join(" ", values(alike))));
            }
        }
        plan.openCauses().forEach(sentence -> opening.add(new Line(Role.DETAIL, sentence)));
        List<Line> closing = new ArrayList<>(Role.WORK.among(all));
        for (List<Line> alike : Groups.of(Role.ASSUMED.among(all), Line::label)) {
            closing.add(new Line(Role.ASSUMED, alike.getFirst().label(), Names.listed(values(alike))));
        }
        return new PlanOutline(opening, sections, closing);
    }

    /// Returns all lines in their order, without those of the causes that have no cure.
    public List<Line> ofAdvice() {
        List<Line> lines = new ArrayList<>(opening);
        sections.stream().filter(section -> section.step().cure().isPresent()).forEach(section -> lines.addAll(section.lines()));
        lines.addAll(closing);
        return lines;
    }

    private static List<String> values(List<Line> lines) {
        return lines.stream().map(Line::value).toList();
    }
}
