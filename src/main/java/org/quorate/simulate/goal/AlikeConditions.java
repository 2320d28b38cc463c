package org.quorate.simulate.goal;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import org.quorate.text.Groups;
import org.quorate.text.Ranges;

/// Conditions about the same kind of fact, which share a line in the window and the report.
public record AlikeConditions(List<Assumption> all) {

    private static final int WRITTEN_OUT = 3;

    public static List<AlikeConditions> of(Collection<Assumption> conditions) {
        return Groups.of(conditions.stream().distinct().toList(), Assumption::fact).stream().map(AlikeConditions::new).toList();
    }

    /// Returns the open conditions of those cells that are met if their conditions hold.
    public static List<AlikeConditions> openIn(Collection<GoalCell> cells) {
        return of(cells.stream().filter(GoalCell::isConditional).flatMap(cell -> cell.conditions().stream()).filter(Assumption::isOpen)
                .toList());
    }

    /// Returns the sentences for a list of assumptions: the open conditions, the accepted ones, and then the others.
    public static List<String> sentences(List<Assumption> assumptions) {
        List<Assumption> conditions = assumptions.stream().filter(each -> each.isCondition() && each.fact() != MissingFact.OTHER).toList();
        List<String> sentences = new ArrayList<>();
        of(conditions.stream().filter(Assumption::isOpen).toList()).forEach(alike -> sentences.add("Met if %s.".formatted(alike.clause())));
        of(conditions.stream().filter(each -> !each.isOpen()).toList())
                .forEach(alike -> sentences.add("Accepted: %s.".formatted(alike.clause())));
        assumptions.stream().filter(each -> !each.isCondition() || each.fact() == MissingFact.OTHER).map(Assumption::text)
                .forEach(sentences::add);
        return sentences;
    }

    public MissingFact fact() {
        return all.getFirst().fact();
    }

    /// Names the objects that lack the fact.
    public String objects() {
        return Ranges.of(all.stream().map(Assumption::name).distinct().toList());
    }

    /// Returns a clause that follows "Met if".
    public String clause() {
        List<String> clauses = Assumption.clauses(
                all.stream().filter(each -> each.seconds().isEmpty() || all.stream().noneMatch(each::followsFrom)).toList());
        return clauses.size() <= WRITTEN_OUT ? String.join(", and if ", clauses)
                : "%s (%d conditions of this kind, for %s)".formatted(clauses.getFirst(), clauses.size(), objects());
    }
}
