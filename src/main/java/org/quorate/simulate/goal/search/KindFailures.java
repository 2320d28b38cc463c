package org.quorate.simulate.goal.search;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.nodes.Node;
import org.quorate.analysis.resources.Resources;
import org.quorate.model.FailureKind;
import org.quorate.simulate.goal.GoalFailure;
import org.quorate.simulate.whatif.impact.Services;
import org.quorate.simulate.whatif.state.ClusterCondition;

/// Lists the failures of one kind in any state, with the sets of nodes that `intentions.survive` requires.
///
/// @param singles           those of the start state, without the sets of nodes
/// @param duringMaintenance whether each failure happens during the [Maintenance] of a node
record KindFailures(SearchContext context, FailureKind kind, boolean duringMaintenance, List<GoalFailure> singles) {

    static KindFailures of(SearchContext context, FailureKind kind, boolean duringMaintenance) {
        return new KindFailures(context, kind, duringMaintenance, context.failures().of(kind, context.whatIf().running()));
    }

    /// Returns how many of the single failures can happen at once.
    int mostAtOnce() {
        return kind == FailureKind.NODES ? context.whatIf().facts().topology().intentions().survive().orElse(1) : 1;
    }

    /// Returns all failures in a state.
    Stream<GoalFailure> in(ClusterCondition condition) {
        return Stream.concat(singlesIn(condition).stream(), NodeSets.all(singles, mostAtOnce()).map(this::together));
    }

    List<GoalFailure> singlesIn(ClusterCondition condition) {
        return kind == FailureKind.CRASH ? context.failures().of(kind, condition) : singles;
    }

    Stream<GoalFailure> distinctSets(Colouring colours) {
        return kind == FailureKind.NODES ? NodeSets.distinct(singles, mostAtOnce(), colours).map(this::together) : Stream.empty();
    }

    /// Returns the failures that are always simulated in the start state. Of many sets of nodes, those come first that leave a
    /// service no node.
    List<GoalFailure> listed(Optional<Colouring> colours) {
        List<GoalFailure> sets = NodeSets.all(singles, mostAtOnce()).limit(NodeSets.MOST_LISTED + 1L).map(this::together).toList();
        if (sets.size() > NodeSets.MOST_LISTED) {
            Stream<GoalFailure> others = colours.map(this::distinctSets).orElseGet(sets::stream);
            sets = Stream.concat(lossesOfAllPlaces(), others).limit(NodeSets.MOST_LISTED).distinct().toList();
        }
        return Stream.concat(singles.stream(), sets.stream()).toList();
    }

    private Stream<GoalFailure> lossesOfAllPlaces() {
        Facts facts = context.whatIf().facts();
        Stream<List<Node>> places =
                Services.of(facts).units().stream().map(unit -> facts.colocations().places(unit.resource(), facts.locations()));
        return places.filter(own -> own.size() > 1 && own.size() <= mostAtOnce() && own.stream().allMatch(Node::isClusterNode)).distinct()
                .map(context.failures()::lossOf);
    }

    /// Splits the loss of several nodes into the loss of each. Any other failure stays whole.
    List<GoalFailure> split(GoalFailure failure) {
        return kind != FailureKind.NODES ? List.of(failure)
                : failure.events().stream().map(event -> context.failures().failure(List.of(event))).toList();
    }

    private GoalFailure together(List<GoalFailure> losses) {
        return context.failures().failure(losses.stream().flatMap(loss -> loss.events().stream()).distinct().toList());
    }

    /// Returns the work of all failures in one state, in the unit of [SearchLimits].
    double workInOneState() {
        double work = singles.stream().mapToLong(this::work).sum();
        double sets = singles.size();
        for (int size = 2; size <= Math.min(mostAtOnce(), singles.size()); size++) {
            sets = sets * (singles.size() - size + 1) / size;
            work += sets * context.simulationWork();
        }
        return duringMaintenance ? work * Maintenance.of(context.whatIf().facts()).nodes().size() : work;
    }

    /// A failure to which the cluster does not react needs no placement.
    long work(GoalFailure failure) {
        int steps = failure.returns().isEmpty() ? 1 : 2;
        return isEventfulAtStart(failure) ? steps * context.simulationWork() : context.simulationWork() / 8;
    }

    /// A cold start forgets where resources ran. Only the place of a primary remains, in the data of its replicas.
    boolean dependsOnPlaceOf(String resource) {
        Resources resources = context.whatIf().facts().resources();
        return kind != FailureKind.COLD_START || context.whatIf().running().replication().states().stream()
                .anyMatch(replicas -> resources.outermost(replicas.set().resource()).name().equals(resource));
    }

    boolean isEventfulAtStart(GoalFailure failure) {
        return kind == FailureKind.COLD_START || failure.events().size() != 1 || context.scope(failure).isEventful();
    }
}
