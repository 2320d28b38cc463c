package org.quorate.analysis.storage;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.agents.AgentBehaviour;
import org.quorate.agents.AgentTrait;
import org.quorate.agents.Asset;
import org.quorate.analysis.Facts;
import org.quorate.analysis.Flow;
import org.quorate.analysis.Prerequisite;
import org.quorate.analysis.StorageUse;
import org.quorate.model.Primitive;
import org.quorate.model.SharedStorage;
import org.quorate.model.VirtualMachine;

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

    /// Returns the device paths by which a volume can be linked to a resource: its own, or those of the file systems on it.
    public List<String> devices(Primitive resource) {
        Stream<Primitive> above = prerequisites.stream().filter(each -> each.bringer().equals(resource) && isAboutDevice(each))
                .map(Prerequisite::user);
        return Stream.concat(Stream.of(resource), above).flatMap(use::devices).distinct().toList();
    }

    /// Returns the name of a volume group, RAID or pool. A volume of that name holds it.
    public Optional<String> poolName(Primitive resource) {
        AgentBehaviour agent = facts.agent(resource);
        Stream<String> paths = agent.provided(Asset.PATH).filter(path -> path.startsWith(DEVICES));
        return Stream.concat(paths.map(path -> path.substring(DEVICES.length())), agent.owned(Asset.POOL))
                .map(name -> name.split("/", -1)[0]).findFirst();
    }

    private boolean mayBeLocal(Primitive resource) {
        return !needsNoLocalDisk(resource) && !isOnVolume(resource) && layers.stream().noneMatch(layer -> isOn(resource, layer));
    }

    private boolean needsNoLocalDisk(Primitive resource) {
        boolean namesServer = facts.nodes().clusterNodes().stream().limit(1).flatMap(node -> facts.flows().of(resource, node).stream())
                .anyMatch(flow -> flow.purpose() == Flow.Purpose.STORAGE);
        boolean isReplicated = facts.topology().find(resource.machine(), VirtualMachine.class).stream().flatMap(vm -> vm.disks().stream())
                .anyMatch(disk -> disk.startsWith("/dev/drbd"));
        boolean isShare = resource.parameter("device").filter(device -> device.matches("[^/]+:/.*|//.+")).isPresent();
        return namesServer || isReplicated || isShare || resource.parameter("fstype").equals(Optional.of("tmpfs"));
    }

    private boolean isOnVolume(Primitive resource) {
        List<String> devices = devices(resource);
        Optional<String> pool = poolName(resource);
        return facts.topology().all(SharedStorage.class).flatMap(storage -> storage.luns().stream())
                .anyMatch(volume -> devices.stream().anyMatch(volume::holds) || pool.filter(volume.name()::equals).isPresent());
    }

    /// Whether another resource provides the disks of a resource. An earlier file system does not hold the device of a later one.
    private boolean isOn(Primitive resource, Primitive layer) {
        if (layer.equals(resource)) {
            return false;
        }
        boolean isVm = facts.agent(resource).is(AgentTrait.MACHINE);
        for (Prerequisite need : prerequisites) {
            if (need.user().equals(resource) && need.bringer().equals(layer) && (isVm || isAboutDevice(need))) {
                return true;
            }
        }
        boolean hasOwnDevice = use.devices(resource).anyMatch(device -> device.startsWith(DEVICES));
        boolean canHold = isVm || !facts.agent(layer).is(hasOwnDevice ? AgentTrait.EXCLUSIVE : AgentTrait.MOUNT);
        return canHold && facts.startOrder().isBefore(layer, resource);
    }

    private boolean isAboutDevice(Prerequisite need) {
        return use.devices(need.user()).anyMatch(need.what()::equals);
    }
}
