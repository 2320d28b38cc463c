package org.quorate.app.whatif.weakpoints;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.quorate.analysis.Part;
import org.quorate.app.whatif.weakpoints.WeakPoint.Culprit;
import org.quorate.app.whatif.weakpoints.WeakPoint.Gravity;
import org.quorate.app.whatif.weakpoints.WeakPoint.Toll;
import org.quorate.simulate.sweep.SweepResult;

/// Weak points that answer one question.
record WeakPointGroup(String title, List<WeakPoint> points, boolean isOfSingleFailures) {

    WeakPointGroup {
        points = List.copyOf(points);
    }

    /// The single points of failure, the worst first; then, of a sweep of more than those, the smallest sets by what they take along.
    static List<WeakPointGroup> of(SweepResult result, Function<Part, Culprit> naming) {
        List<WeakPointGroup> groups = new ArrayList<>();
        groups.add(new WeakPointGroup("Single points of failure", WeakPoint.single(result, naming), true));
        if (result.failures().stream().anyMatch(failure -> failure.failed().size() > 1)) {
            groups.add(sets("Smallest combinations that lose quorum", Gravity.QUORUM, result.quorum(), naming));
            add(groups, "Combinations that prevent fencing of %s", Gravity.FENCING, result.fencing(), naming);
            add(groups, "Combinations that leave %s stopped", Gravity.SERVICES, result.services(), naming);
        } else {
            Optional.of(WeakPoint.latent(result, naming)).filter(points -> !points.isEmpty())
                    .ifPresent(points -> groups.add(new WeakPointGroup("Failures that prevent later fencing", points, false)));
        }
        return groups;
    }

    private static void add(List<WeakPointGroup> groups, String title, Gravity gravity, Map<String, List<List<Part>>> sets,
                            Function<Part, Culprit> naming) {
        sets.forEach((name, of) -> {
            if (!of.isEmpty()) {
                groups.add(sets(title.formatted(name), gravity, of, naming));
            }
        });
    }

    private static WeakPointGroup sets(String title, Gravity gravity, List<List<Part>> sets, Function<Part, Culprit> naming) {
        return new WeakPointGroup(title, sets.stream().map(parts -> new WeakPoint(parts.stream().map(naming).toList(), gravity, Toll.UNTOLD)).toList(), false);
    }
}
