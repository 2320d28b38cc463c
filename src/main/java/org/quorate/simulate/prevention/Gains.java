package org.quorate.simulate.prevention;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.simulate.prevention.Harm.Kind;
import org.quorate.simulate.whatif.Outcome;
import org.quorate.simulate.whatif.fencing.FencingOutcome;
import org.quorate.simulate.whatif.membership.PartitionOutcome;
import org.quorate.simulate.whatif.placement.Fate;
import org.quorate.simulate.whatif.placement.Turn;
import org.quorate.simulate.whatif.timeline.Downtime;
import org.quorate.simulate.whatif.timeline.TimelineStep;
import org.quorate.text.Count;
import org.quorate.text.Names;

/// Says in words what a change takes away.
final class Gains {

    private final Harm gone;
    private final List<Outcome> outcomes;

    private Gains(Harm gone, List<Outcome> outcomes) {
        this.gone = gone;
        this.outcomes = outcomes;
    }

    /// @param outcomes with the change
    /// @return the gravest first
    static List<String> of(Harm before, Harm after, List<Outcome> outcomes) {
        Gains gains = new Gains(before.without(after), outcomes);
        return Stream.of(Kind.values()).filter(gains.gone::has).filter(kind -> !after.has(kind) || kind != Kind.QUORUM).flatMap(gains::of).toList();
    }

    private Stream<String> of(Kind kind) {
        List<String> subjects = gone.of(kind);
        Outcome outcome = outcomes.get(gone.hurts().stream().filter(hurt -> hurt.kind() == kind).reduce((_, last) -> last).orElseThrow().instant());
        return switch (kind) {
            case TWICE -> Stream.of("no resource could run twice");
            case QUORUM -> quorum(outcome).stream();
            case UNFENCED -> unfenced(subjects, outcome).stream();
            case DOWN -> Stream.of(running(subjects, outcome));
            case CHANCE -> Stream.of("the outcome would be predictable");
            case INTERRUPTED -> Stream.of(Names.listed(subjects, 3) + " would not be interrupted");
            case SLOW -> fencingEnds(outcome).map(time -> "all failed nodes would be fenced after %s".formatted(time)).stream();
        };
    }

    private static Optional<String> quorum(Outcome outcome) {
        return outcome.partitions().stream().filter(PartitionOutcome::quorate).findFirst()
                .map(partition -> "quorum would be kept (%s, %d required)".formatted(Count.of(partition.votes(), "vote"), partition.quorum()));
    }

    private static List<String> unfenced(List<String> nodes, Outcome outcome) {
        List<String> said = new ArrayList<>();
        List<String> fenced = nodes.stream().filter(node -> fencing(node, outcome).isPresent()).toList();
        List<String> well = nodes.stream().filter(node -> !fenced.contains(node)).toList();
        if (fenced.size() == 1) {
            FencingOutcome fencing = fencing(fenced.getFirst(), outcome).orElseThrow();
            said.add("%s would be fenced by %s%s".formatted(fencing.node(), fencing.by().isPresent() ? Names.listed(fencing.devices(), 3) : fencing.doer(),
                    time(fencing, outcome).map(" after "::concat).orElse("")));
        } else if (!fenced.isEmpty()) {
            said.add(Names.listed(fenced, 3) + " would be fenced");
        }
        if (!well.isEmpty()) {
            said.add(Names.listed(well, 3) + " would stay online");
        }
        return said;
    }

    private static Optional<FencingOutcome> fencing(String node, Outcome outcome) {
        return outcome.fenced().stream().filter(each -> each.node().equals(node) && each.possible()).findFirst();
    }

    private static Optional<String> time(FencingOutcome fencing, Outcome outcome) {
        return outcome.timeline().stream().filter(step -> step.kind() == TimelineStep.Kind.FENCING && step.elements().contains(fencing.element())).findFirst()
                .map(step -> seconds(step.typical()));
    }

    private static Optional<String> fencingEnds(Outcome outcome) {
        return outcome.timeline().stream().filter(step -> step.kind() == TimelineStep.Kind.FENCING).reduce((_, last) -> last).map(step -> seconds(step.typical()));
    }

    private static String seconds(long millis) {
        return Downtime.toSeconds(millis) + " s";
    }

    private static String running(List<String> resources, Outcome outcome) {
        if (resources.size() > 1) {
            return Names.listed(resources, 3) + " would run";
        }
        List<String> instances = outcome.after().running().problem().instancesWithin(resources.getFirst());
        List<Fate> fates = outcome.fates().stream().filter(fate -> instances.contains(fate.instance()) && fate.to().isPresent()).toList();
        boolean kept = fates.stream().anyMatch(fate -> fate.turn() == Turn.KEPT);
        return "%s would %s on %s".formatted(resources.getFirst(), kept ? "keep running" : "run", Names.listed(fates.stream().flatMap(fate -> fate.to().stream()).distinct().toList(), 3));
    }
}
