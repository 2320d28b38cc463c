package org.quorate.simulate.schedule;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// A run of the scheduler that records the scores of some resources.
public final class RecordedRun {

    private final Work work;
    private final Assignment assignment;

    private RecordedRun(ClusterState state, Predicate<Item> outermost) {
        SchedulingProblem problem = state.hasRun() ? state.problem().in(state) : state.problem();
        work = new Work(problem, state, problem.recording(state, item -> outermost.test(outermost(item))), problem.rules);
        assignment = Scheduler.run(work);
    }

    /// Records a resource or instance, together with everything in the same group, clone or bundle.
    public static RecordedRun of(ClusterState state, String resource) {
        Set<String> wanted = named(state.problem(), resource).map(item -> outermost(item).id).collect(Collectors.toSet());
        return new RecordedRun(state, item -> wanted.contains(item.id));
    }

    static RecordedRun ofAll(ClusterState state) {
        return new RecordedRun(state, _ -> true);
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

    /// Returns the promotion score of each recorded instance that has a node. An instance of a cloned group is named after the group.
    public List<NodeScore> promotion() {
        return List.copyOf(work.recorder.promotion().values());
    }

    /// Whether an instance from [#promotion()] is promoted.
    public boolean isPromoted(String instance) {
        return work.problem.item(instance).map(item -> item.children.isEmpty() ? item : item.children.getFirst())
                .flatMap(item -> Optional.ofNullable(assignment.place(item.id))).filter(placed -> placed.role() == Role.PROMOTED)
                .isPresent();
    }
}
