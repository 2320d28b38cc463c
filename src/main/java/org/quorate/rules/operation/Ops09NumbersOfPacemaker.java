package org.quorate.rules.operation;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.Unread;
import org.quorate.finding.Severity;
import org.quorate.finding.Trait;
import org.quorate.rules.Problem;
import org.quorate.rules.RequiredInputs;
import org.quorate.rules.Rule;
import org.quorate.text.Names;

final class Ops09NumbersOfPacemaker implements Rule {

    private static final int MOST_OWNERS = 3;

    private record Written(String option, String value) {
    }

    @Override
    public String id() {
        return "OPS-09";
    }

    @Override
    public RequiredInputs inputs() {
        return RequiredInputs.CIB.only();
    }

    @Override
    public Set<Trait> traits(Problem problem) {
        return Set.of(Trait.MISSPELLING);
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
        String taken = first.taken().map(text -> "takes " + text).orElse("does not read it");
        Problem problem = Problem.of("%s is \"%s\" in %s, and Pacemaker %s.".formatted(first.option(), first.value(), owners, taken),
                same.stream().flatMap(unread -> unread.subjects().stream()).distinct().toList()).at(first.option(), first.value())
                .because("It takes " + first.expected() + ".");
        return first.partly() ? problem.as(Severity.WARNING) : problem;
    }
}
