package org.quorate.simulate.whatif.placement;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.nodes.Node;
import org.quorate.analysis.operations.OperationTimes;
import org.quorate.model.Bundle;
import org.quorate.model.Primitive;
import org.quorate.simulate.quorum.PartitionVotes;
import org.quorate.simulate.schedule.Assignment;
import org.quorate.simulate.schedule.Decision;
import org.quorate.simulate.schedule.SchedulingProblem;
import org.quorate.simulate.whatif.event.Event;
import org.quorate.simulate.whatif.fencing.FencingOutcome;
import org.quorate.simulate.whatif.fencing.FencingPlan;
import org.quorate.simulate.whatif.fencing.GuestFencing;
import org.quorate.simulate.whatif.state.ClusterCondition;
import org.quorate.simulate.whatif.state.Situation;

/// The result of the placement stage: where each resource runs after some events, without times.
///
/// @param fates of the instances that the cluster knows about; an unnoticed failure causes no action
public record Course(List<Event> events, FencingPlan plan, List<FencingOutcome> fenced, List<GuestFencing> fencedGuests,
                     Decision decision, List<Fate> allFates, List<Fate> fates) {

    /// The cluster with the events applied, before it reacts.
    public ClusterCondition before() {
        return plan.failures().condition();
    }

    /// Returns a part of the course, in which the cluster acts on other fates.
    public Course withFates(List<Fate> others) {
        return new Course(events, plan, fenced, fencedGuests, decision, allFates, others);
    }

    /// The cluster nodes that shut down cleanly.
    Set<String> left() {
        return plan.failures().left();
    }

    /// The cluster nodes that were up and are silent now.
    public List<String> silent() {
        Set<String> silent = new LinkedHashSet<>(before().up());
        silent.removeAll(left());
        plan.membership().votes().forEach(partition -> silent.removeAll(partition.nodes()));
        return List.copyOf(silent);
    }

    /// Whether corosync has to form the membership anew because nodes are lost or the network has parted.
    public boolean isMembershipChanged() {
        return plan.lost().stream().anyMatch(Node::isClusterNode) || plan.membership().partitions().size() > 1 || !plan.isQuorate();
    }

    /// Whether a node can still run actions. A guest node or a bundle's node can as long as its container and that one's host can.
    public boolean isAlive(String node) {
        Situation situation = plan.situation();
        return !situation.stuck().contains(node) && (!situation.gone().contains(node) || left().contains(node)) && isContainerAlive(node);
    }

    /// Whether the stop of a VM or container fences its guest node.
    public boolean isStoppedToFence(String instance) {
        return fencedGuests.stream().anyMatch(guest -> guest.method() == GuestFencing.Method.STOP && guest.container().equals(instance));
    }

    public boolean isContainerAlive(String node) {
        return before().running().problem().container(node).map(container -> !plan.situation().failing().contains(container)
                && Stream.of(container, node).map(before().placement()::get).filter(Objects::nonNull).allMatch(this::isAlive)).orElse(true);
    }

    /// Returns the primitive of an instance. That of a bundle's container has the name of the bundle.
    public Optional<Primitive> primitive(Facts facts, String instance) {
        return facts.resources().find(Assignment.resource(instance)).filter(Primitive.class::isInstance).map(Primitive.class::cast)
                .or(() -> decision.problem().replicaOf(instance).filter(replica -> replica.container().equals(instance))
                        .flatMap(replica -> facts.topology().named(Bundle.class, replica.bundle())).map(OperationTimes::container));
    }

    /// Whether a node ran the container of a guest node or of a bundle's node.
    public boolean hostsGuest(String host) {
        SchedulingProblem problem = before().running().problem();
        return problem.nodeNames().stream().flatMap(node -> problem.container(node).stream()).map(before().placement()::get).anyMatch(host::equals);
    }

    /// Whether the cluster starts: no node was up, and now a partition continues.
    public boolean isStart() {
        return before().up().isEmpty() && plan.isQuorate();
    }

    /// Whether some partition had quorum before.
    public boolean hadQuorum() {
        return before().votes().isQuorate();
    }

    /// Whether a node had quorum before, or acted without.
    public boolean hadQuorum(String node) {
        return before().up().contains(node) && before().votes().partition(node).filter(PartitionVotes::quorate).isPresent();
    }

    /// Whether nothing changes in the membership but that nodes are up again.
    public boolean isOnlyJoined() {
        return silent().isEmpty() && !joined().isEmpty() && plan.membership().votes().size() == 1;
    }

    /// The cluster nodes that are up again.
    public List<String> joined() {
        return plan.membership().votes().stream().flatMap(partition -> partition.nodes().stream()).filter(node -> !before().up().contains(node)).toList();
    }
}
