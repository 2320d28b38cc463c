package org.quorate.analysis.storage;

import java.util.List;
import java.util.Optional;
import org.quorate.agents.AgentTrait;
import org.quorate.analysis.Facts;
import org.quorate.analysis.agents.Prerequisite;
import org.quorate.analysis.paths.Flow;
import org.quorate.analysis.paths.Flows;
import org.quorate.analysis.paths.StorageUse;
import org.quorate.model.Primitive;

/// Finds the VMs, file systems and pools whose disks may be local to one node. Of a stack, such as a file system on a volume group,
/// only the lowest layer counts.
public final class UnknownDisks {

    private static final String DEVICES = "/dev/";

    private final Facts facts;
    private final StorageUse use;
    private final List<Primitive> layers;
    private final List<Prerequisite> prerequisites;
    private final List<Primitive> resources;

    private UnknownDisks(Facts facts) {
        this.facts = facts;
        use = StorageUse.of(facts);
        layers = facts.primitives(AgentTrait.STORAGE).toList();
        prerequisites = use.unlinked().isEmpty() ? List.of() : Prerequisite.all(facts).toList();
        resources = use.unlinked().stream().filter(this::mayBeLocal).toList();
    }

    public static UnknownDisks of(Facts facts) {
        return facts.keep(UnknownDisks.class, () -> new UnknownDisks(facts));
    }

    public List<Primitive> resources() {
        return resources;
    }

    private boolean mayBeLocal(Primitive resource) {
        return !needsNoLocalDisk(resource) && layers.stream().noneMatch(layer -> isOn(resource, layer));
    }

    private boolean needsNoLocalDisk(Primitive resource) {
        boolean namesServer = facts.nodes().clusterNodes().stream().limit(1).flatMap(node -> Flows.of(facts).of(resource, node).stream())
                .anyMatch(flow -> flow.purpose() == Flow.Purpose.STORAGE);
        boolean isShare = resource.parameter("device").filter(device -> device.matches("[^/]+:/.*|//.+")).isPresent();
        return namesServer || use.isOnDrbd(resource) || isShare || isInMemory(resource);
    }

    static boolean isInMemory(Primitive resource) {
        return resource.parameter("fstype").equals(Optional.of("tmpfs"));
    }

    /// Whether another resource provides the disks of a resource. An earlier file system does not hold the device of a later one.
    private boolean isOn(Primitive resource, Primitive layer) {
        if (layer.equals(resource)) {
            return false;
        }
        boolean isVm = facts.agent(resource).is(AgentTrait.MACHINE);
        for (Prerequisite need : prerequisites) {
            if (need.user().equals(resource) && need.bringer().equals(layer) && (isVm || use.isAboutDevice(need))) {
                return true;
            }
        }
        boolean hasOwnDevice = use.devices(resource).anyMatch(device -> device.startsWith(DEVICES));
        boolean canHold = isVm || !facts.agent(layer).is(hasOwnDevice ? AgentTrait.EXCLUSIVE : AgentTrait.MOUNT);
        return canHold && facts.startOrder().isBefore(layer, resource);
    }
}
