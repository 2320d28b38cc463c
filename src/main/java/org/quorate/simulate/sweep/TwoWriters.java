package org.quorate.simulate.sweep;

import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.agents.Verb;
import org.quorate.analysis.Facts;
import org.quorate.analysis.VolumeWriters;
import org.quorate.model.ElementId;
import org.quorate.model.Primitive;
import org.quorate.simulate.schedule.Assignment;
import org.quorate.simulate.whatif.Outcome;
import org.quorate.simulate.whatif.placement.Fate;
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
        Stream<String> inEachPartition = outcome.warnings().stream()
                .flatMap(warning -> warning instanceof Warning.NobodyCanFence split ? split.twice().stream() : Stream.empty());
        boolean isUnfenced = outcome.warnings().stream().anyMatch(each -> each.danger() == Warning.Danger.TWICE);
        Stream<String> takenOver = outcome.fates().stream()
                .filter(fate -> takesOver(fate) && (isUnfenced || writesBeforeFencing(facts, outcome, fate))).map(Fate::resource);
        return withGuests(facts, outcome.after(), Stream.concat(inEachPartition, takenOver));
    }

    private static boolean takesOver(Fate fate) {
        return fate.turn() == Turn.MOVED || fate.turn() == Turn.PROMOTED;
    }

    public static boolean writesBeforeFencing(Facts facts, Outcome outcome, Fate fate) {
        return !outcome.after().running().problem().requiresFencing(fate.instance())
                && outcome.fenced().stream().anyMatch(each -> fate.role().after() || fate.from().equals(Optional.of(each.node())))
                && facts.resources().find(fate.resource()).orElse(null) instanceof Primitive primitive
                && (fate.role().after() || facts.agent(primitive).value(Verb.WRITES).isPresent());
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
