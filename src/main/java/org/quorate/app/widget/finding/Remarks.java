package org.quorate.app.widget.finding;

import java.util.List;
import org.quorate.advice.Plan;
import org.quorate.advice.PlanOutline;
import org.quorate.advice.Proposal.Line;
import org.quorate.advice.Proposal.Role;

/// The text above the preview of a change.
///
/// @param visible what the user must see before applying it
/// @param details the rest, which is shown on request
public record Remarks(List<String> visible, List<Line> details) {

    public Remarks(List<String> visible) {
        this(visible, List.of());
    }

    /// Keeps the price in view: the order, the interruption, and why a change is unsafe. The picture shows the changes.
    public static Remarks of(Plan plan) {
        List<Line> lines = PlanOutline.of(plan, false).ofAdvice().stream().filter(line -> line.role() != Role.CHANGE).toList();
        List<Line> price = lines.stream().filter(line -> line.role().isPrice()).toList();
        return new Remarks(price.stream().map(Line::text).toList(), lines.stream().filter(line -> !price.contains(line)).toList());
    }
}
