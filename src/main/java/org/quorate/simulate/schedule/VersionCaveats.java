package org.quorate.simulate.schedule;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.quorate.analysis.software.PacemakerVersion;
import org.quorate.analysis.unknown.Gap;
import org.quorate.text.Names;

/// Reports where the cluster's Pacemaker version may place resources differently from the prediction. Safe for several threads.
public final class VersionCaveats {

    static final String VERSION = "the Pacemaker version";
    static final String BETWEEN = "placement in Pacemaker 2.1.6";
    static final String BUNDLES = "placement of promoted bundles";
    private static final int NAMED = 3;

    private final SchedulingProblem problem;
    private final PacemakerVersion version;
    private @Nullable List<String> differentAtStart;

    public VersionCaveats(SchedulingProblem problem) {
        this.problem = problem;
        version = problem.options.version();
    }

    /// Returns the caveats for the first start of the cluster and for some later decisions.
    public Stream<Gap> of(List<Decision> decisions) {
        return Stream.concat(ofVersion(decisions).stream(), ofBundles().stream());
    }

    private Optional<Gap> ofVersion(List<Decision> decisions) {
        if (!version.mayBe("2.1.6") || problem.items.stream().allMatch(item -> item.isPrimitive() && !isColocated(item))) {
            return Optional.empty();
        }
        if (!version.mayBe(CurrentPlacement.SINCE)) {
            return Optional.of(new Gap(BETWEEN, "as in 2.1.5",
                    "Placement follows Pacemaker 2.1.5. Pacemaker 2.1.6 may place groups, clones and colocated resources differently"));
        }
        Stream<String> later = decisions.stream().flatMap(each -> Stream.of(each.placedIn(), each.promotedIn()).distinct())
                .flatMap(state -> different(Scheduler.assign(problem, state), Scheduler.assign(problem, state, new CurrentPlacement())));
        List<String> names = Stream.concat(differentAtStart().stream(), later).distinct().sorted().toList();
        return names.isEmpty() ? Optional.empty()
                : Optional.of(new Gap(VERSION, "2.1.5", ("Placement follows Pacemaker 2.1.5. Pacemaker %s and later place %s differently. "
                        + "Specify the exact Pacemaker version in the design")
                        .formatted(CurrentPlacement.SINCE, Names.listed(names, NAMED))));
    }

    private Optional<Gap> ofBundles() {
        List<String> names = problem.top.stream().filter(item -> item.inner != null && item.inner.promotable).map(item -> item.id).toList();
        return names.isEmpty() || !(version.isAtLeast(CurrentPlacement.SINCE) || version.mayBe(CurrentPlacement.SINCE)) ? Optional.empty()
                : Optional.of(new Gap(BUNDLES, "as in 2.1.5",
                        "Promotion in bundles follows Pacemaker 2.1.5. Pacemaker %s and later may promote %s on another node"
                                .formatted(CurrentPlacement.SINCE, Names.listed(names, NAMED))));
    }

    private static boolean isColocated(Item item) {
        return item.thisWith.stream().anyMatch(Colocation::isExplicit);
    }

    private synchronized List<String> differentAtStart() {
        if (differentAtStart == null) {
            Startup current = new Settling(problem).settled(ClusterState.fresh(problem), new CurrentPlacement());
            differentAtStart = different(Startup.of(problem).assignment(), current.assignment()).toList();
        }
        return differentAtStart;
    }

    /// Returns the resources with other nodes or roles, whatever the numbers of their instances. The node of a fence device is irrelevant.
    private Stream<String> different(Assignment earlier, Assignment current) {
        Map<String, Set<Place>> before = places(earlier);
        Map<String, Set<Place>> after = places(current);
        return problem.items.stream().filter(item -> !item.fenceDevice).map(VersionCaveats::resource)
                .filter(name -> !Objects.equals(before.get(name), after.get(name)));
    }

    private record Place(String node, boolean isPromoted) {
    }

    private Map<String, Set<Place>> places(Assignment assignment) {
        return problem.items.stream().collect(Collectors.groupingBy(VersionCaveats::resource, Collectors.flatMapping(
                item -> Stream.ofNullable(assignment.place(item.id))
                        .flatMap(placed -> placed.runsOn().map(node -> new Place(node, placed.role() == Role.PROMOTED)).stream()),
                Collectors.toSet())));
    }

    /// The parts of a bundle count as the bundle.
    private static String resource(Item item) {
        return Objects.requireNonNullElse(item.top().parent, item).base;
    }
}
