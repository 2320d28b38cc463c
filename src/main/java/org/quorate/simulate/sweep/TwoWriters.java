package org.quorate.simulate.sweep;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.agents.AgentTrait;
import org.quorate.analysis.Facts;
import org.quorate.analysis.storage.VolumeWriters;
import org.quorate.model.ElementId;
import org.quorate.model.Primitive;
import org.quorate.model.Resource;
import org.quorate.simulate.schedule.Assignment;
import org.quorate.simulate.schedule.SchedulingProblem;
import org.quorate.simulate.whatif.Outcome;
import org.quorate.simulate.whatif.placement.Fate;
import org.quorate.simulate.whatif.placement.Takeover;
import org.quorate.simulate.whatif.placement.Turn;
import org.quorate.simulate.whatif.state.ClusterCondition;
import org.quorate.simulate.whatif.state.Warning;

/// Finds the top-level resources that can write to one volume twice, or be promoted in two partitions.
public final class TwoWriters {

    private TwoWriters() {
    }

    /// Returns those that need no failure for it.
    public static Set<String> in(Facts facts, ClusterCondition start) {
        VolumeWriters writers = new VolumeWriters(facts);
        Stream<VolumeWriters.Writer> conflicting =
                writers.conflicts().stream().flatMap(List::stream).flatMap(each -> Stream.of(each.first(), each.second()));
        Stream<VolumeWriters.Writer> cloned = writers.all()
                .filter(each -> each.kind() == VolumeWriters.Kind.MOUNT && start.running().roles(each.element().name()).size() > 1);
        Set<ElementId> ids = Stream.concat(conflicting, cloned).map(each -> each.element().id()).collect(Collectors.toSet());
        return withGuests(facts, start, facts.topology().all(Primitive.class)
                .filter(each -> ids.contains(each.id()) || each.machine().filter(ids::contains).isPresent()).map(Primitive::name));
    }

    static Set<String> after(Facts facts, Outcome outcome) {
        Set<String> twice = new HashSet<>();
        outcome.warnings().forEach(warning -> twice.addAll(by(facts, outcome, warning)));
        return twice;
    }

    /// Returns those that one warning of an outcome concerns.
    public static Set<String> by(Facts facts, Outcome outcome, Warning warning) {
        if (warning.danger() != Warning.Danger.TWICE) {
            return Set.of();
        }
        SchedulingProblem problem = outcome.decision().problem();
        List<String> takenOver = Takeover.in(outcome.fates()).stream().map(each -> problem.owner(each.fate().instance())).toList();
        Stream<String> writers = switch (warning) {
            case Warning.StartsBeforeFencing early -> withDependents(facts, outcome, early.writers(), takenOver);
            case Warning.FencingMissed missed -> {
                Stream<String> sharing = outcome.fates().stream().filter(fate -> sharesDataWithMissed(facts, fate, missed))
                        .map(fate -> problem.owner(fate.instance()));
                yield withDependents(facts, outcome,
                        Stream.concat(takenOver.stream(), sharing).filter(missed.writers()::contains).distinct().toList(), takenOver);
            }
            case Warning.NobodyCanFence split -> Stream.concat(split.twice().stream(), takenOver.stream());
            default -> takenOver.stream();
        };
        return withGuests(facts, outcome.after(), writers);
    }

    /// A resource restarts in a new copy of its guest node. The other instances of a cluster file system take over the locks of a node.
    private static boolean sharesDataWithMissed(Facts facts, Fate fate, Warning.FencingMissed missed) {
        return fate.from().filter(missed.nodes()::contains).isPresent() && (fate.turn() == Turn.RESTARTED || (fate.turn() == Turn.ENDED
                && facts.resources().find(fate.resource()).orElse(null) instanceof Primitive mount
                && facts.agent(mount).is(AgentTrait.CLUSTER_MOUNT)));
    }

    /// Adds the resources that take over and need a storage resource among some writers.
    private static Stream<String> withDependents(Facts facts, Outcome outcome, List<String> writers, List<String> takenOver) {
        List<Primitive> storage = writers.stream().flatMap(name -> facts.topology().named(Primitive.class, name).stream())
                .filter(each -> facts.agent(each).is(AgentTrait.STORAGE)).toList();
        Stream<String> dependents = takenOver.stream().flatMap(name -> facts.resources().find(name).stream())
                .filter(each -> storage.stream().anyMatch(source -> DataRisks.needs(facts, outcome.after(), each, source)))
                .map(Resource::name);
        return Stream.concat(writers.stream(), dependents);
    }

    /// Adds the resources in the guest nodes among some primitives.
    private static Set<String> withGuests(Facts facts, ClusterCondition condition, Stream<String> primitives) {
        Set<String> names = primitives.collect(Collectors.toCollection(HashSet::new));
        if (!names.isEmpty()) {
            condition.placement().forEach((instance, node) -> condition.running().problem().container(node).filter(names::contains)
                    .ifPresent(_ -> names.add(Assignment.resource(instance))));
        }
        return names.stream().flatMap(name -> facts.resources().find(name).stream()).map(each -> facts.resources().outermost(each).name())
                .collect(Collectors.toSet());
    }
}
