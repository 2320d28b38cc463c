package org.quorate.analysis.storage;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.quorate.agents.AgentTrait;
import org.quorate.analysis.Facts;
import org.quorate.analysis.agents.Prerequisite;
import org.quorate.analysis.hardware.SharedVolume;
import org.quorate.analysis.nodes.Node;
import org.quorate.analysis.paths.Flow;
import org.quorate.analysis.paths.Flows;
import org.quorate.analysis.paths.StorageUse;
import org.quorate.analysis.work.Lazy;
import org.quorate.model.Bundle;
import org.quorate.model.Clone;
import org.quorate.model.Numbers;
import org.quorate.model.Primitive;
import org.quorate.model.Resource;
import org.quorate.model.VirtualMachine;

/// Finds the resources that keep data and can move, although the design does not say how their data follows.
public final class UnknownData {

    private final Facts facts;
    private final List<Primitive> storage;
    private final Lazy<List<Prerequisite>> prerequisites;
    private final List<Primitive> resources;

    private UnknownData(Facts facts) {
        this.facts = facts;
        storage = facts.primitives(AgentTrait.STORAGE).filter(each -> !UnknownDisks.isInMemory(each)).toList();
        prerequisites = new Lazy<>(() -> Prerequisite.all(facts).filter(each -> storage.contains(each.bringer())).toList());
        resources = facts.primitives(AgentTrait.KEEPS_DATA).filter(each -> canMove(facts, each) && !isStated(each)).toList();
    }

    public static UnknownData of(Facts facts) {
        return facts.keep(UnknownData.class, () -> new UnknownData(facts));
    }

    public List<Primitive> resources() {
        return resources;
    }

    /// Leaves out the resources that belong in a guest node, whose data is on the disks of that guest.
    public List<Primitive> outsideGuests() {
        return resources.stream().filter(each -> !belongsInGuest(each)).toList();
    }

    /// Whether a resource can start on a node where it did not run. A clone or bundle with several instances has them already.
    public static boolean canMove(Facts facts, Primitive resource) {
        boolean hasReplicas = switch (facts.resources().outermost(resource)) {
            case Clone clone -> clone.isPromotable() || !clone.meta("clone-max").flatMap(Numbers::integer).equals(Optional.of(1));
            case Bundle bundle -> bundle.isPromotable() || bundle.replicas() > 1;
            default -> false;
        };
        return !hasReplicas && Flows.of(facts).places(resource).size() > 1;
    }

    private boolean belongsInGuest(Primitive resource) {
        List<Node> preferred = facts.locations().preferred(facts.resources().outermost(resource));
        return preferred.stream().anyMatch(UnknownData::isGuest) || Flows.of(facts).places(resource).stream().allMatch(
                UnknownData::isGuest);
    }

    private static boolean isGuest(Node node) {
        return node.kind() == Node.Kind.GUEST;
    }

    /// [UnknownDisks] asks where a storage resource has its disks. Rules report a missing constraint on a path that a resource uses.
    private boolean isStated(Primitive resource) {
        Resource outermost = facts.resources().outermost(resource);
        return storage.stream().anyMatch(each -> facts.colocations().follows(outermost, facts.resources().outermost(each)))
                || prerequisites.get().stream().anyMatch(each -> each.user().equals(resource)) || namesOwnDisk(resource)
                || nodesShareDisk(resource);
    }

    private boolean namesOwnDisk(Primitive resource) {
        List<Flow> flows = Flows.of(facts).of(resource, Flows.of(facts).places(resource).getFirst());
        return StorageUse.of(facts).isOnDrbd(resource) || flows.stream().anyMatch(flow -> flow.purpose() == Flow.Purpose.STORAGE);
    }

    /// Whether all its nodes are VMs that have the same volume as a disk.
    private boolean nodesShareDisk(Primitive resource) {
        List<SharedVolume> common = new ArrayList<>(SharedVolume.in(facts.topology()));
        for (Node node : Flows.of(facts).places(resource)) {
            List<String> disks = facts.topology().find(node.machine(), VirtualMachine.class).map(VirtualMachine::disks).orElse(List.of());
            common.removeIf(volume -> disks.stream().noneMatch(volume::holds));
        }
        return !common.isEmpty();
    }
}
