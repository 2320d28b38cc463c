package org.quorate.rules.operation;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.values.Unread;
import org.quorate.finding.Severity;
import org.quorate.finding.Trait;
import org.quorate.rules.BuiltInRule;
import org.quorate.rules.GoalImpact;
import org.quorate.rules.Problem;
import org.quorate.rules.RequiredInputs;
import org.quorate.text.Names;

final class Ops09NumbersOfPacemaker extends BuiltInRule {

    private static final int MOST_OWNERS = 3;

    private record Written(String option, String value) {
    }

    Ops09NumbersOfPacemaker() {
        super(declare("OPS-09").inputs(RequiredInputs.CIB.only()).goalImpact(GoalImpact.ANY).traits(Trait.MISSPELLING));
    }

    @Override
    public Stream<Problem> check(Facts facts) {
        Map<Written, List<Unread>> all = facts.pacemakerUnread().stream().collect(Collectors.groupingBy(
                unread -> new Written(unread.option(), unread.value()), LinkedHashMap::new, Collectors.toList()));
        return all.values().stream().map(Ops09NumbersOfPacemaker::problem);
    }

    private static Problem problem(List<Unread> same) {
        Unread first = same.getFirst();
        String owners = Names.first(same.stream().map(Unread::owner).distinct().toList(), MOST_OWNERS);
        String taken = first.taken().map("Pacemaker uses %s instead."::formatted)
                .orElse("Pacemaker ignores the setting, or its schema rejects the whole configuration.");
        Problem problem = Problem.of("%s has the invalid value \"%s\" in %s; expected %s."
                .formatted(first.option(), first.value(), owners, first.expected()),
                same.stream().flatMap(unread -> unread.subjects().stream()).distinct().toList()).at(first.option(), first.value())
                .because(taken);
        return first.partly() ? problem.as(Severity.WARNING) : problem;
    }
}
