package org.quorate.simulate.schedule;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// A run of the scheduler that records the scores of some resources.
public final class RecordedRun {

    private final Predicate<Item> isSubject;
    private final Work work;
    private final Assignment assignment;

    private RecordedRun(ClusterState state, Predicate<Item> outermost, Set<String> dependents) {
        isSubject = item -> outermost.test(outermost(item));
        SchedulingProblem problem = state.hasRun() ? state.problem().in(state) : state.problem();
        work = new Work(problem, state, problem.recording(state, isSubject.or(item -> dependents.contains(outermost(item).id))),
                problem.rules);
        assignment = Scheduler.run(work);
    }

    /// Records a resource or instance, everything in the same group, clone or bundle, and the dependents that add to their scores.
    public static RecordedRun of(ClusterState state, String resource) {
        return of(state, Set.of(resource));
    }

    /// The same for several resources, in one run.
    public static RecordedRun of(ClusterState state, Set<String> resources) {
        Set<String> own = outermost(state, resources.stream());
        RecordedRun run = new RecordedRun(state, item -> own.contains(item.id), Set.of());
        Stream<NodeScore> scores = run.work.recorder.placement().values().stream().flatMap(each -> each.nodes().stream());
        Set<String> dependents = outermost(state, Stream.concat(scores, run.promotion().stream()).flatMap(score -> score.terms().stream())
                .filter(term -> term.origin() == ScoreOrigin.DEPENDENT).flatMap(term -> term.resource().stream()));
        return own.containsAll(dependents) ? run : new RecordedRun(state, item -> own.contains(item.id), dependents);
    }

    private static Set<String> outermost(ClusterState state, Stream<String> names) {
        return names.distinct().flatMap(name -> named(state.problem(), name)).map(item -> outermost(item).id).collect(Collectors.toSet());
    }

    static RecordedRun ofAll(ClusterState state) {
        return new RecordedRun(state, _ -> true, Set.of());
    }

    private static Item outermost(Item item) {
        return item.parent == null ? item : outermost(item.parent);
    }

    private static Stream<Item> named(SchedulingProblem problem, String name) {
        return problem.items.stream().filter(item -> item.id.equals(name) || item.base.equals(name));
    }

    public Assignment assignment() {
        return assignment;
    }

    /// Returns the primitive instances whose scores decide where a resource runs: the first member of a group, the instances of a
    /// clone, the containers of a bundle.
    public List<String> leaders(String resource) {
        return named(work.problem, resource).flatMap(RecordedRun::leaders).map(item -> item.id).distinct().toList();
    }

    private static Stream<Item> leaders(Item item) {
        if (item.isBundled()) {
            return outermost(item).replicas.stream().filter(replica -> replica.has(item)).map(Item.Replica::container);
        }
        return switch (item.variant) {
            case PRIMITIVE -> Stream.of(item);
            case GROUP -> item.children.stream().limit(1).flatMap(RecordedRun::leaders);
            case CLONE -> item.children.stream().flatMap(RecordedRun::leaders);
            case BUNDLE -> item.replicas.stream().map(Item.Replica::container);
        };
    }

    /// Returns the scores of those instances for which the scheduler looked for a node, in the order in which it did so.
    public List<InstanceScores> scores(List<String> instances) {
        Set<String> wanted = Set.copyOf(instances);
        return work.recorder.placement().values().stream().filter(each -> wanted.contains(each.instance())).toList();
    }

    /// Returns the promotion score of the resource's instances that have a node. An instance of a cloned group is named after the group.
    public List<NodeScore> promotion() {
        return work.recorder.promotion().values().stream().filter(each -> work.problem.item(each.instance()).filter(isSubject).isPresent())
                .toList();
    }

    /// Whether an instance from [#promotion()] is promoted.
    public boolean isPromoted(String instance) {
        return work.problem.item(instance).map(item -> item.children.isEmpty() ? item : item.children.getFirst())
                .flatMap(item -> Optional.ofNullable(assignment.place(item.id))).filter(placed -> placed.role() == Role.PROMOTED)
                .isPresent();
    }
}
