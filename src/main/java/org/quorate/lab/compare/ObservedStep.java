package org.quorate.lab.compare;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.nodes.Node;
import org.quorate.lab.LabState;
import org.quorate.lab.LabState.NodeStatus;
import org.quorate.lab.Observation;
import org.quorate.model.FencingLevel;
import org.quorate.simulate.quorum.NodeVotes;
import org.quorate.simulate.quorum.PartitionVotes;
import org.quorate.simulate.quorum.Reason;
import org.quorate.simulate.quorum.VoteRules;
import org.quorate.simulate.quorum.VoteState;
import org.quorate.simulate.whatif.Outcome;
import org.quorate.simulate.whatif.fencing.FencingOutcome;
import org.quorate.simulate.whatif.fencing.FencingReason;
import org.quorate.simulate.whatif.membership.PartitionOutcome;
import org.quorate.simulate.whatif.outage.Death;
import org.quorate.simulate.whatif.placement.Fate;
import org.quorate.simulate.whatif.placement.Turn;
import org.quorate.simulate.whatif.playback.FencingProgress;
import org.quorate.simulate.whatif.playback.Snapshot;
import org.quorate.simulate.whatif.playback.Snapshot.Progress;
import org.quorate.simulate.whatif.reach.Availability;
import org.quorate.simulate.whatif.reach.Unavailable;
import org.quorate.simulate.whatif.state.ClusterCondition;
import org.quorate.simulate.whatif.timeline.Downtime;
import org.quorate.text.Count;

/// Converts the state of a lab into the snapshot that the views draw.
///
/// @param past      the observed results of the earlier steps; empty: the lab has just started
/// @param predicted supplies the events with their tickets and splits, the instance names and the scheduler's model. Nodes, votes,
///                  fencing, placement and times come only from the state
public record ObservedStep(Facts facts, List<Outcome> past, Outcome predicted, LabState state) {

    public Snapshot snapshot() {
        List<Snapshot.Target> targets = state.nodes().stream().flatMap(node -> target(node).stream()).toList();
        Set<String> stuck = nodes(node -> node.status() == NodeStatus.UNCLEAN
                && fenced(node).map(each -> !each.succeeded()).orElseGet(() -> was(ClusterCondition::stuck, node)));
        ObservedRuns reader = new ObservedRuns(state, stuck);
        List<Snapshot.Run> runs = past.isEmpty() ? reader.atStart(predicted.fates()) : reader.after(past.getLast().fates());
        List<Fate> fates = runs.stream().map(Snapshot.Run::fate).toList();
        List<PartitionOutcome> partitions = state.partitions().stream().map(each -> new PartitionOutcome(each.nodes(),
                each.votes(), each.quorum(), each.quorate(), each.quorate(), reason(each))).toList();
        Outcome now = new Outcome(predicted.events(), Death.in(state.outage()), partitions,
                targets.stream().map(Snapshot.Target::fencing).toList(), List.of(), fates, List.of(), List.of(), downtimes(runs), false,
                "Pacemaker", false,
                condition(fates, stuck), predicted.decision(), Map.of(), Availability.after(facts, condition(fates, stuck)));
        return Snapshot.observed(facts, past, now, state.millis(), new Snapshot.Observed(state.isStable(), targets,
                runs.stream().filter(run -> run.fate().turn() != Turn.IDLE).toList(),
                targets.stream().map(Snapshot.Target::fencing).collect(Collectors.toMap(FencingOutcome::node, this::attempts))));
    }

    /// Returns the instances that run where they have no path to their storage or clients, and those that need them.
    List<Unavailable> unavailable() {
        List<Fate> fates = new ObservedRuns(state, Set.of()).atStart(predicted.fates()).stream().map(Snapshot.Run::fate).toList();
        return Availability.after(facts, condition(fates, Set.of()));
    }

    private ClusterCondition condition(List<Fate> fates, Set<String> stuck) {
        ClusterCondition model = predicted.after();
        Map<String, String> placement = new LinkedHashMap<>();
        fates.forEach(fate -> fate.to().ifPresent(node -> placement.put(fate.instance(), node)));
        VoteState votes = VoteState.reported(VoteRules.of(facts),
                state.partitions().stream().map(each -> new PartitionVotes(each.nodes().stream()
                        .map(node -> new NodeVotes(node, each.votes(), facts.votes().nodeVotes() + facts.votes().device(), each.quorum(),
                                each.quorate(), reason(each)))
                        .toList())).toList());
        return new ClusterCondition(new LinkedHashSet<>(state.outage().failed()), nodes(this::isDown),
                nodes(node -> node.isPowered() && node.status() == NodeStatus.STANDBY),
                nodes(node -> node.isPowered() && node.status() == NodeStatus.MAINTENANCE), model.tickets(), model.split(), stuck,
                nodes(node -> node.isPowered() && facts.nodes().find(node.name()).filter(Node::isClusterNode).isPresent()), votes,
                model.running(),
                placement, Set.of(), Map.of(), model.former(), model.replication(), state.outage().unreachable(), model.paths());
    }

    /// Whether a node was fenced or shut down, and has not joined again.
    private boolean isDown(LabState.NodeState node) {
        boolean isHalted =
                !node.isPowered() && facts.nodes().find(node.name()).filter(Node::isClusterNode).filter(state.outage()::works).isPresent();
        return !isMember(node)
                && (isHalted || was(ClusterCondition::down, node) || fenced(node).filter(LabState.Fenced::succeeded).isPresent());
    }

    /// A guest node is recovered through its VM, and is no target.
    private Optional<Snapshot.Target> target(LabState.NodeState node) {
        Optional<LabState.Fenced> result = fenced(node);
        if (isMember(node) || (result.isEmpty() && (node.status() != NodeStatus.UNCLEAN || was(ClusterCondition::stuck, node)))) {
            return Optional.empty();
        }
        return facts.nodes().find(node.name()).filter(found -> found.kind() != Node.Kind.GUEST).map(found -> new Snapshot.Target(
                new FencingOutcome(node.name(), found.element(), Optional.empty(), result.flatMap(LabState.Fenced::level),
                        result.map(LabState.Fenced::devices).orElse(List.of()), result.filter(LabState.Fenced::succeeded).isPresent(),
                        new FencingReason.Tried(List.of())),
                result.isPresent() ? Progress.SETTLED : Progress.WAITING, result.map(LabState.Fenced::millis).orElse(state.millis())));
    }

    private FencingProgress attempts(FencingOutcome fencing) {
        List<String> failed = state.observations().stream()
                .filter(each -> each.kind() == Observation.Kind.DEVICE_FAILED && each.node().equals(fencing.node()))
                .map(Observation::subject).toList();
        return new FencingProgress(
                Stream.concat(facts.fencing().levels(fencing.node()).stream().map(FencingLevel::devices), failed.stream().map(List::of))
                        .filter(devices -> devices.stream().anyMatch(failed::contains)).distinct().toList(),
                Optional.of(fencing.devices()).filter(_ -> fencing.possible()));
    }

    private Map<String, Downtime> downtimes(List<Snapshot.Run> runs) {
        Map<String, Downtime> downtimes = new HashMap<>();
        runs.stream().filter(run -> run.place().isPresent() && run.fate().turn() != Turn.KEPT).map(Snapshot.Run::fate)
                .forEach(fate -> LabComparison.downtime(fate.resource(), state)
                        .ifPresent(millis -> downtimes.put(fate.instance(), new Downtime(millis, millis))));
        return downtimes;
    }

    private static Reason reason(LabState.Partition partition) {
        return new Reason(partition.quorate() ? Reason.Key.MAJORITY : Reason.Key.TOO_FEW,
                List.of(Count.of(partition.votes(), "vote"), String.valueOf(partition.quorum()), ""));
    }

    private static boolean isMember(LabState.NodeState node) {
        return node.isPowered() && node.status().isMember();
    }

    /// A failure is final only in a stable cluster, because Pacemaker retries.
    private Optional<LabState.Fenced> fenced(LabState.NodeState node) {
        return state.fenced().stream().filter(each -> each.node().equals(node.name()) && (each.succeeded() || state.isStable()))
                .findFirst();
    }

    private boolean was(Function<ClusterCondition, Set<String>> among, LabState.NodeState node) {
        return !past.isEmpty() && among.apply(past.getLast().after()).contains(node.name());
    }

    private Set<String> nodes(Predicate<LabState.NodeState> which) {
        return state.nodes().stream().filter(which).map(LabState.NodeState::name).collect(Collectors.toCollection(LinkedHashSet::new));
    }
}
