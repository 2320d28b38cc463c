package org.quorate.simulate.goal.search;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.quorate.analysis.Facts;
import org.quorate.analysis.capacity.Capacity;
import org.quorate.analysis.nodes.Node;
import org.quorate.model.Bundle;
import org.quorate.model.FailureKind;
import org.quorate.model.Primitive;
import org.quorate.simulate.goal.GoalFailure;

/// Proves without a simulation that no node gets more VMs than fit on it, where Pacemaker spreads them by number.
///
/// With the default placement strategy, Pacemaker assigns resources in the order of the configuration, remote and guest connections
/// first. Among nodes with equal scores it chooses the one with the fewest resources so far. A node that takes a VM therefore has at most
/// the average at that moment. The VMs that stay on it, and come later in the order, are added to that.
///
/// Source: Pacemaker Explained, "Utilization and Placement Strategy"; pcmk_scheduler.c, `assign_resources`
final class EvenSpread {

    private final SearchContext context;
    private final Facts facts;
    private final List<Primitive> vms;
    private final List<Node> nodes;
    private final Map<String, String> placement;
    private final long guests;

    EvenSpread(SearchContext context) {
        this.context = context;
        facts = context.whatIf().facts();
        vms = Capacity.of(facts).vms().toList();
        nodes = facts.nodes().clusterNodes().stream().filter(node -> vms.stream().anyMatch(vm -> canTake(node, vm))).toList();
        placement = context.whatIf().running().placement();
        guests = vms.stream().filter(vm -> vm.guestNode().isPresent()).count();
    }

    private boolean canTake(Node node, Primitive vm) {
        return context.loads().canTake(node.name(), vm.name());
    }

    /// Whether each node has enough capacity after any failure of a kind, also if one VM has moved before. False: that is not proved.
    boolean hasEnoughCapacity(KindFailures failures) {
        if (failures.duringMaintenance() || !isByNumber()) {
            return false;
        }
        int remaining = nodes.size() - mostLost(failures);
        return remaining > 0 && nodes.stream().allMatch(node -> holds(node, mostVms(node, remaining)));
    }

    private boolean isByNumber() {
        boolean isInOrder = !Capacity.of(facts).isHeeded() && (guests == 0 || guests == vms.size())
                && vms.stream().map(Capacity::priority).distinct().count() == 1;
        Set<String> colocated = facts.colocations().all().stream().flatMap(each -> List.of(each.resource(), each.with()).stream())
                .collect(Collectors.toSet());
        return isInOrder && vms.stream().allMatch(vm -> !colocated.contains(vm.name()) && facts.resources().parent(vm.name()).isEmpty()
                && prefersNoNode(vm));
    }

    private boolean prefersNoNode(Primitive vm) {
        List<Optional<Integer>> scores = nodes.stream().map(node -> facts.locations().score(vm, node)).distinct().toList();
        return scores.size() == 1 && scores.getFirst().isPresent() && nodes.stream().allMatch(node -> canTake(node, vm));
    }

    /// A crash, a return and a cold start take no more nodes than the failure of a host does.
    private int mostLost(KindFailures failures) {
        boolean isLikeHost = List.of(FailureKind.CRASH, FailureKind.RETURN, FailureKind.COLD_START).contains(failures.kind());
        List<GoalFailure> singles = isLikeHost ? context.failures().of(FailureKind.HOST, context.whatIf().running()) : failures.singles();
        int most = 0;
        for (GoalFailure failure : singles) {
            int lost = (int) nodes.stream().filter(context.scope(failure).nodes()::contains).count();
            most = lost == nodes.size() ? most : Math.max(most, lost);
        }
        return most * failures.mostAtOnce();
    }

    /// Returns the most VMs that a node runs after a failure in the start state.
    int mostVms(Node node, int remaining) {
        // A guest node counts twice: its VM and its connection.
        int weight = guests == 0 ? 1 : 2;
        int others = othersBeforeVms();
        int later = (int) vms.stream().filter(vm -> runsOn(vm, node)).count();
        int most = later;
        for (int earlier = 0; earlier < vms.size(); earlier++) {
            later -= runsOn(vms.get(earlier), node) ? 1 : 0;
            int average = (weight * earlier + others) / (weight * remaining);
            most = Math.max(most, Math.min(average, earlier) + 1 + later);
        }
        return most;
    }

    private int othersBeforeVms() {
        boolean areVmsFirst =
                guests > 0 && facts.nodes().of(Node.Kind.REMOTE).findAny().isEmpty()
                        && facts.topology().all(Bundle.class).findAny().isEmpty();
        return areVmsFirst ? 0 : (int) (placement.size() - vms.stream().filter(vm -> placement.containsKey(vm.name())).count());
    }

    private boolean runsOn(Primitive vm, Node node) {
        return node.name().equals(placement.get(vm.name()));
    }

    /// One more VM can have moved to the node. Without it, the host thus keeps some memory for itself.
    private boolean holds(Node node, int count) {
        Map<String, Integer> largest = new HashMap<>();
        vms.forEach(vm -> Capacity.of(facts).demand(vm).forEach((name, amount) -> largest.merge(name, amount, Math::max)));
        Map<String, Integer> offer = Capacity.of(facts).offer(node);
        return largest.entrySet().stream().allMatch(each -> (count + 1L) * each.getValue() <= offer.getOrDefault(each.getKey(), 0));
    }
}
