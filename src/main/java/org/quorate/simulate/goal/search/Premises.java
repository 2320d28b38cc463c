package org.quorate.simulate.goal.search;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.quorate.analysis.Capacity;
import org.quorate.analysis.Facts;
import org.quorate.analysis.Node;
import org.quorate.analysis.Outage;
import org.quorate.model.Element;
import org.quorate.model.ElementId;
import org.quorate.model.FailureKind;
import org.quorate.model.SharedStorage;
import org.quorate.simulate.goal.GoalCell;
import org.quorate.simulate.goal.GoalFailure;
import org.quorate.simulate.goal.GoalMatrix;
import org.quorate.simulate.goal.GoalVerdict;
import org.quorate.simulate.whatif.reach.PathCaveats;

/// The assumptions that make no verdict conditional, but may require a purchase. They are shown beside a goal that is met.
public record Premises(Facts facts) {

    /// Returns a sentence for each one on which some cells rely.
    public List<String> of(GoalMatrix matrix, List<GoalCell> cells) {
        List<FailureKind> kinds = cells.stream().filter(Premises::isPromise).map(GoalCell::kind).filter(kind -> kind != FailureKind.CRASH)
                .distinct().toList();
        List<GoalFailure> failures = matrix.columns().stream().filter(column -> kinds.contains(column.kind()))
                .flatMap(column -> column.failures().stream()).toList();
        List<String> sentences = new ArrayList<>();
        mirroring().filter(_ -> takesMirror(failures)).ifPresent(sentences::add);
        capacity().filter(_ -> !failures.isEmpty()).ifPresent(sentences::add);
        disks().filter(_ -> !failures.isEmpty()).ifPresent(sentences::add);
        return sentences;
    }

    private static boolean isPromise(GoalCell cell) {
        return cell.is(GoalVerdict.MET) || cell.is(GoalVerdict.ACCEPTED) || cell.isConditional();
    }

    Stream<String> all() {
        return Stream.of(mirroring(), capacity(), disks()).flatMap(Optional::stream);
    }

    private Optional<String> mirroring() {
        List<String> volumes = facts.topology().all(SharedStorage.class).flatMap(storage -> storage.luns().stream())
                .filter(lun -> !lun.mirrors().isEmpty()).map(SharedStorage.Lun::name).distinct().toList();
        return volumes.isEmpty() ? Optional.empty()
                : Optional.of("Assuming that the mirroring of " + Conditions.listed(volumes)
                        + " is synchronous and fails over automatically, which needs a storage witness.");
    }

    private boolean takesMirror(List<GoalFailure> failures) {
        Set<ElementId> arrays = new HashSet<>();
        for (SharedStorage storage : facts.topology().all(SharedStorage.class).toList()) {
            storage.luns().stream().filter(lun -> !lun.mirrors().isEmpty()).forEach(lun -> {
                arrays.add(storage.id());
                arrays.addAll(lun.mirrors());
            });
        }
        for (GoalFailure failure : failures) {
            Outage outage = facts.faultTree().outage(failure.parts());
            if (!arrays.stream().allMatch(outage::works)) {
                return true;
            }
        }
        return false;
    }

    private Optional<String> capacity() {
        Capacity capacity = facts.capacity();
        List<String> names =
                Stream.concat(nodesWithoutCapacity().stream().map(Node::name), capacity.allUnsized().stream().map(Element::name)).toList();
        return names.isEmpty() ? Optional.empty()
                : Optional.of("Assuming that the VMs fit on the remaining nodes: the %s of %s is unknown."
                        .formatted(capacity.isByUtilization() ? "utilization" : "memory", Conditions.listed(names)));
    }

    private Optional<String> disks() {
        List<String> names = PathCaveats.vmsWithoutStorage(facts).toList();
        return names.isEmpty() ? Optional.empty()
                : Optional.of("Assuming that every host can reach the disks of %s.".formatted(Conditions.listed(names)));
    }

    /// Returns the cluster nodes that are assumed to have room for any VM. Where Pacemaker uses utilization, such a node has none.
    public List<Node> nodesWithoutCapacity() {
        Capacity capacity = facts.capacity();
        boolean isAssumed = capacity.vms().findAny().isPresent() && !(capacity.isHeeded() && capacity.isByUtilization());
        return facts.nodes().clusterNodes().stream().filter(node -> isAssumed && capacity.offer(node).isEmpty()).toList();
    }
}
