package org.quorate.simulate.schedule;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/// Lists the resources that mandatory colocation and ordering constraints require for the start of an instance.
public final class Prerequisites {

    private final SchedulingProblem problem;
    private final Map<Item, List<Ordering>> orderings;

    public Prerequisites(SchedulingProblem problem) {
        this.problem = problem;
        orderings = problem.orderings.stream().filter(Prerequisites::isForStart).collect(Collectors.groupingBy(Ordering::then));
    }

    private static boolean isForStart(Ordering ordering) {
        return ordering.firsts().size() == 1 && ordering.thenAction() == Ordering.Action.START
                && (ordering.firstAction() == Ordering.Action.START || ordering.firstAction() == Ordering.Action.PROMOTE);
    }

    /// Returns their names, including the previous member of a group and the prerequisites of the instance's parents.
    public List<String> of(String instance) {
        List<String> names = new ArrayList<>();
        for (Item item = problem.item(instance).orElse(null); item != null; item = item.parent) {
            item.thisWith.stream().filter(each -> each.score() >= Scores.INFINITY && each.dependentRole() != Role.PROMOTED)
                    .forEach(each -> names.add(each.primary().base));
            orderings.getOrDefault(item, List.of()).forEach(each -> names.add(each.firsts().getFirst().base));
        }
        return names;
    }
}
