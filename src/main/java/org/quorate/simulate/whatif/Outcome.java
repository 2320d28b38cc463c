package org.quorate.simulate.whatif;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.hardware.Part;
import org.quorate.simulate.schedule.Action;
import org.quorate.simulate.schedule.Decision;
import org.quorate.simulate.whatif.event.Event;
import org.quorate.simulate.whatif.fencing.FencingOutcome;
import org.quorate.simulate.whatif.fencing.GuestFencing;
import org.quorate.simulate.whatif.membership.PartitionOutcome;
import org.quorate.simulate.whatif.outage.Death;
import org.quorate.simulate.whatif.placement.Fate;
import org.quorate.simulate.whatif.placement.Turn;
import org.quorate.simulate.whatif.reach.Availability;
import org.quorate.simulate.whatif.reach.CutFlow;
import org.quorate.simulate.whatif.reach.CutFlows;
import org.quorate.simulate.whatif.reach.Unavailable;
import org.quorate.simulate.whatif.state.ClusterCondition;
import org.quorate.simulate.whatif.state.Warning;
import org.quorate.simulate.whatif.timeline.Downtime;
import org.quorate.simulate.whatif.timeline.TimelineStep;
import org.quorate.simulate.whatif.timeline.When;

/// What follows from events that happen at one instant, once the cluster has done what it can.
///
/// @param events     what happened
/// @param dead       everything that no longer works, each with what took it along
/// @param partitions of the cluster nodes that live
/// @param fenced     the cluster nodes and remote nodes that have to be fenced
/// @param fencedGuests the guest nodes that have to be fenced
/// @param fates      of each resource instance, in the order of the configuration
/// @param warnings   what is uncertain or dangerous about it
/// @param timeline   in the order of the typical times
/// @param downtimes  of the instances that are down for a time and run again
/// @param isTimePartial whether the timeline lacks the recovery of a database whose start or promote time is unknown
/// @param engine     who placed the resources
/// @param loopsEstimated whether the built-in engine has overruled that one about what waits in a circle of orders
/// @param after      how the cluster stands then
/// @param decision   the scheduler's input and result
/// @param actions    the actions that the fates and the timeline show
/// @param unavailable the instances that run afterwards, but cannot serve
public record Outcome(List<Event> events, List<Death> dead, List<PartitionOutcome> partitions, List<FencingOutcome> fenced,
                      List<GuestFencing> fencedGuests, List<Fate> fates, List<Warning> warnings,
                      List<TimelineStep> timeline, Map<String, Downtime> downtimes, boolean isTimePartial, String engine, boolean loopsEstimated,
                      ClusterCondition after, Decision decision, Map<Action, Action.Wait> actions, List<Unavailable> unavailable) {

    private static final Set<Turn> ARRIVING = Set.of(Turn.STARTED, Turn.RESTARTED, Turn.MOVED, Turn.MIGRATED);

    public Outcome {
        events = List.copyOf(events);
        dead = List.copyOf(dead);
        partitions = List.copyOf(partitions);
        fenced = List.copyOf(fenced);
        fencedGuests = List.copyOf(fencedGuests);
        fates = List.copyOf(fates);
        warnings = List.copyOf(warnings);
        timeline = List.copyOf(timeline);
        downtimes = Map.copyOf(downtimes);
    }

    /// Finds the instances that cannot serve, and explains them with the names of some facts.
    Outcome withUnavailable(Facts facts) {
        Set<String> started = fates.stream().filter(fate -> ARRIVING.contains(fate.turn())).map(Fate::instance).collect(Collectors.toSet());
        List<Unavailable> instances = Availability.after(facts, after, started);
        return new Outcome(events, dead, partitions, fenced, fencedGuests, fates, warnings, timeline, downtimes, isTimePartial, engine,
                loopsEstimated, after, decision, actions, instances);
    }

    /// The engine's name for people, with what of the answer is not that engine's.
    public String placedBy() {
        return loopsEstimated ? engine + " (ordering loops estimated by Quorate)" : engine;
    }

    /// Whether a running node is fenced by its own watchdog or partition, while no partition remains to recover its resources.
    public boolean isSelfFencing(FencingOutcome fencing) {
        return fencing.possible() && !isQuorate() && partitions.stream().anyMatch(partition -> partition.nodes().contains(fencing.node()));
    }

    /// Returns why the fencing of a node does not stop it from writing, although it reports success.
    public Optional<String> miss(FencingOutcome fencing) {
        return miss(missed -> missed.nodes().contains(fencing.node()));
    }

    /// The same for a guest node, which also keeps writing if the fencing of its host misses its VM.
    public Optional<String> miss(GuestFencing guest) {
        return miss(missed -> missed.nodes().contains(guest.node())
                || (missed.nodes().contains(guest.host()) && missed.writers().contains(decision.problem().owner(guest.container()))));
    }

    private Optional<String> miss(Predicate<Warning.FencingMissed> concerns) {
        return warnings.stream().filter(Warning.FencingMissed.class::isInstance).map(Warning.FencingMissed.class::cast).filter(concerns)
                .map(Warning.FencingMissed::reason).findFirst();
    }

    public boolean isDown(Part part) {
        return dead.stream().anyMatch(death -> death.part().equals(part));
    }

    /// Whether some partition goes on with quorum.
    public boolean isQuorate() {
        return partitions.stream().anyMatch(partition -> partition.quorate() && partition.acts());
    }

    /// Where each instance runs afterwards, in the order of the configuration; empty: nowhere.
    public Map<String, Optional<String>> placement() {
        Map<String, Optional<String>> placement = new LinkedHashMap<>();
        fates.forEach(fate -> placement.put(fate.instance(), fate.to()));
        return Collections.unmodifiableMap(placement);
    }

    public Stream<Fate> fates(Turn turn) {
        return fates.stream().filter(fate -> fate.turn() == turn);
    }

    /// The instances that ran and run nowhere afterwards, those that are blocked among them.
    public List<Fate> lost() {
        return fates.stream().filter(fate -> fate.turn() == Turn.LOST || fate.turn() == Turn.BLOCKED).toList();
    }

    /// Computes the flows that have no path afterwards, those of resources first.
    public List<CutFlow> cutFlows(Facts facts) {
        CutFlows flows = new CutFlows(facts, after);
        fates.forEach(fate -> flows.addInstance(fate.instance(), Stream.concat(fate.from().stream(), fate.to().stream()).toList()));
        fenced.forEach(fencing -> fencing.attempts().forEach(attempt -> flows.addFencing(fencing.node(), attempt.devices())));
        flows.addNodes();
        return flows.all();
    }

    /// When the cluster is stable, in ms after the events. Clients can wait longer.
    public long settled() {
        return clusterSteps().mapToLong(TimelineStep::typical).max().orElse(0);
    }

    /// The same, should every step take as long as its timeout allows.
    public long settledAtLatest() {
        return clusterSteps().mapToLong(TimelineStep::bound).max().orElse(0);
    }

    private Stream<TimelineStep> clusterSteps() {
        return timeline.stream().filter(step -> step.kind() != TimelineStep.Kind.CLIENTS);
    }

    /// When the last step is done, including the waits of clients. A playback shows the next events from then on.
    public When ended() {
        return new When(timeline.stream().mapToLong(TimelineStep::typical).max().orElse(0),
                timeline.stream().mapToLong(TimelineStep::bound).max().orElse(0));
    }

    public Optional<Fate> fate(String instance) {
        return fates.stream().filter(fate -> fate.instance().equals(instance)).findFirst();
    }

    /// Returns the downtime of an instance that runs again. The timeline has no step for the address or connection of a bundle, so their
    /// downtime lasts until the cluster is stable.
    public Optional<Downtime> downtime(Fate fate) {
        Optional<Downtime> timed = Optional.ofNullable(downtimes.get(fate.instance()));
        return timed.isEmpty() && (fate.turn() == Turn.MOVED || fate.turn() == Turn.RESTARTED) ? Optional.of(untilStable()) : timed;
    }

    public Downtime untilStable() {
        return new Downtime(settled(), settledAtLatest(), isTimePartial);
    }
}
