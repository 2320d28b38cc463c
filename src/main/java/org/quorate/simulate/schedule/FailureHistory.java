package org.quorate.simulate.schedule;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Finds the resources and nodes that the scheduler treats specially because of earlier failures or unfinished actions.
public final class FailureHistory {

    private static final Pattern FAIL_COUNT = Pattern.compile("fail-count-([^#:]+)");

    private FailureHistory() {
    }

    public static Set<String> names(ClusterState state) {
        SchedulingProblem problem = state.problem();
        Set<String> names = new HashSet<>();
        for (Item item : problem.items) {
            Activity activity = state.activity(item);
            if (!isPlain(activity)) {
                names.add(item.base);
                Stream.concat(activity.nodes().stream(), activity.bans().keySet().stream())
                        .forEach(node -> names.add(problem.nodes.get(node).name()));
            }
        }
        for (String node : problem.nodeNames()) {
            state.node(node).attributes().keySet().stream().map(FAIL_COUNT::matcher).filter(Matcher::lookingAt)
                    .forEach(count -> names.addAll(List.of(node, count.group(1))));
        }
        return names;
    }

    private static boolean isPlain(Activity activity) {
        return activity.nodes().size() < 2 && activity.next() == Role.UNKNOWN && activity.marks().isEmpty() && activity.bans().isEmpty()
                && activity.lock().isEmpty() && activity.migration().isEmpty();
    }
}
