package org.quorate.analysis.paths;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.agents.AgentBehaviour;
import org.quorate.agents.AgentTrait;
import org.quorate.agents.Asset;
import org.quorate.agents.Verb;
import org.quorate.analysis.Facts;
import org.quorate.analysis.agents.Prerequisite;
import org.quorate.analysis.hardware.Part;
import org.quorate.analysis.hardware.SharedVolume;
import org.quorate.analysis.nodes.Node;
import org.quorate.analysis.work.Lazy;
import org.quorate.model.Group;
import org.quorate.model.Primitive;
import org.quorate.model.Resource;
import org.quorate.model.SharedStorage;
import org.quorate.model.SharedStorage.Lun;
import org.quorate.model.VirtualMachine;

/// Links resources to the shared storage of the design, and lists the links that are not known.
public final class StorageUse {

    /// A volume with its storage.
    public record Volume(SharedStorage storage, Lun lun) {}

    private static final String DEVICES = "/dev/";
    private static final String DRBD = "/dev/drbd";

    private final Facts facts;
    private final Lazy<List<Primitive>> unlinked = new Lazy<>(this::findUnlinked);
    private final Lazy<List<Prerequisite>> stacked = new Lazy<>(this::findStacked);

    private StorageUse(Facts facts) {
        this.facts = facts;
    }

    public static StorageUse of(Facts facts) {
        return facts.keep(StorageUse.class, () -> new StorageUse(facts));
    }

    /// The resources whose device is a volume of a storage, a mirror on it, or a partition of either.
    public Stream<Primitive> mountedFrom(SharedStorage storage) {
        List<Lun> luns = volumesOn(storage);
        return facts.topology().all(Primitive.class).filter(primitive -> luns.stream().anyMatch(lun -> isOn(primitive, lun)));
    }

    private List<Lun> volumesOn(SharedStorage storage) {
        return SharedVolume.in(facts.topology()).stream().filter(each -> each.copies().contains(storage.id())).map(SharedVolume::lun)
                .toList();
    }

    /// Returns the volume that holds the device of a resource; empty: not known.
    public Optional<Volume> volume(Primitive primitive) {
        return facts.topology().all(SharedStorage.class)
                .flatMap(storage -> storage.luns().stream().filter(lun -> isOn(primitive, lun)).map(lun -> new Volume(storage, lun)))
                .findFirst();
    }

    private boolean isOn(Primitive primitive, Lun lun) {
        return !facts.isFenceDevice(primitive) && devices(primitive).anyMatch(lun::holds);
    }

    /// Returns the device paths that a resource uses.
    public Stream<String> devices(Primitive primitive) {
        AgentBehaviour agent = facts.agent(primitive);
        return Stream.of(primitive.parameter("device").stream(), agent.owned(Asset.DEVICE), agent.value(Verb.WRITES).stream())
                .flatMap(each -> each);
    }

    /// Returns the device paths by which a volume can be linked to a resource: its own, or those of the file systems on it.
    public List<String> linkingDevices(Primitive resource) {
        Stream<Primitive> above = poolName(resource).isEmpty() ? Stream.empty()
                : stacked.get().stream().filter(each -> each.bringer().equals(resource)).map(Prerequisite::user);
        return Stream.concat(Stream.of(resource), above).flatMap(this::devices).distinct().toList();
    }

    /// Returns the name of a volume group, RAID or pool. A volume of that name holds it.
    public Optional<String> poolName(Primitive resource) {
        AgentBehaviour agent = facts.agent(resource);
        Stream<String> paths = agent.provided(Asset.PATH).filter(path -> path.startsWith(DEVICES));
        return Stream.concat(paths.map(path -> path.substring(DEVICES.length())), agent.owned(Asset.POOL))
                .map(name -> name.split("/", -1)[0]).findFirst();
    }

    /// Returns the uses of a device that a volume group, RAID or pool provides.
    private List<Prerequisite> findStacked() {
        if (facts.primitives(AgentTrait.STORAGE).allMatch(each -> poolName(each).isEmpty())) {
            return List.of();
        }
        return Prerequisite.all(facts).filter(each -> isAboutDevice(each) && poolName(each.bringer()).isPresent()).toList();
    }

    public boolean isAboutDevice(Prerequisite need) {
        return devices(need.user()).anyMatch(need.what()::equals);
    }

    /// Returns those of some volumes that hold the disks of a resource. A device path takes precedence over the name of a pool.
    public List<SharedVolume> holding(Primitive resource, List<SharedVolume> volumes) {
        if (volumes.isEmpty()) {
            return List.of();
        }
        List<SharedVolume> byDevice = linkingDevices(resource).stream()
                .flatMap(device -> volumes.stream().filter(volume -> volume.holds(device))).distinct().toList();
        if (!byDevice.isEmpty()) {
            return byDevice;
        }
        Stream<Primitive> below = stacked.get().stream().filter(each -> each.user().equals(resource)).map(Prerequisite::bringer);
        List<String> pools = Stream.concat(Stream.of(resource), below).flatMap(each -> poolName(each).stream()).toList();
        return volumes.stream().filter(volume -> pools.contains(volume.lun().name())).toList();
    }

    /// Whether a resource, or the VM that it starts, names a DRBD device.
    public boolean isOnDrbd(Primitive primitive) {
        return isReplicated(primitive) || facts.topology().find(primitive.machine(), VirtualMachine.class).stream()
                .flatMap(vm -> vm.disks().stream()).anyMatch(StorageUse::isDrbd);
    }

    private boolean isReplicated(Primitive primitive) {
        return devices(primitive).anyMatch(StorageUse::isDrbd);
    }

    public static boolean isDrbd(String device) {
        return device.startsWith(DRBD);
    }

    /// The file systems, pools and virtual machines that are linked to no storage. Any storage may hold their data.
    public List<Primitive> unlinked() {
        return unlinked.get();
    }

    private List<Primitive> findUnlinked() {
        return facts.topology().all(Primitive.class).filter(each -> {
            AgentBehaviour agent = facts.agent(each);
            return agent.is(AgentTrait.MACHINE) || (agent.is(AgentTrait.STORAGE) && agent.is(AgentTrait.EXCLUSIVE) && !isReplicated(each));
        }).filter(each -> servers(each).findAny().isEmpty()).toList();
    }

    /// Whether no resource, virtual machine or SBD disk is linked to a storage.
    public boolean isUnused(SharedStorage storage) {
        return facts.topology().all(VirtualMachine.class).flatMap(vm -> volumesOf(vm).stream())
                .noneMatch(volume -> volume.copies().contains(storage.id()))
                && facts.sbd().disks().value().orElse(List.of()).stream()
                        .noneMatch(disk -> volumesOn(storage).stream().anyMatch(lun -> lun.holds(disk)))
                && mountedFrom(storage).findAny().isEmpty()
                && facts.topology().all(Primitive.class).flatMap(this::servers).noneMatch(Part.of(storage.id())::equals);
    }

    private List<SharedVolume> volumesOf(VirtualMachine vm) {
        return SharedVolume.of(vm, SharedVolume.in(facts.topology()), facts.topology());
    }

    /// Returns the objects of the design that serve the storage of a resource.
    private Stream<Part> servers(Primitive primitive) {
        return storageFlows(primitive).flatMap(StorageUse::servers);
    }

    private static Stream<Part> servers(Flow flow) {
        return flow.destinations().stream().flatMap(server -> server.needs().stream());
    }

    private Stream<Flow> storageFlows(Primitive primitive) {
        return facts.nodes().clusterNodes().stream().limit(1).flatMap(node -> Flows.of(facts).of(primitive, node).stream())
                .filter(flow -> flow.purpose() == Flow.Purpose.STORAGE);
    }

    /// Returns, for each volume that a resource uses, the storages that have a copy of it.
    public List<List<SharedStorage>> copiesUsedBy(Primitive primitive) {
        return storageFlows(primitive).map(this::storages).filter(copies -> !copies.isEmpty()).distinct().toList();
    }

    private List<SharedStorage> storages(Flow flow) {
        return servers(flow).flatMap(part -> facts.topology().find(part.element(), SharedStorage.class).stream()).distinct().toList();
    }

    /// Returns the storages whose failure may stop more resources than the design shows.
    public List<SharedStorage> withUnknownImpact() {
        List<SharedStorage> all = facts.topology().all(SharedStorage.class).toList();
        return all.isEmpty() || !unlinked().isEmpty() ? all : all.stream().filter(this::isUnused).toList();
    }

    /// Returns the volume of a resource if it lists the machines that see it.
    public Optional<Volume> restrictedVolume(Resource resource) {
        return facts.resources().primitives(resource).flatMap(each -> volume(each).stream())
                .filter(volume -> !volume.lun().users().isEmpty()).findFirst();
    }

    /// Returns those of some nodes that cannot reach the disks of an outermost resource. If its volumes list no machines, these are the
    /// guest nodes: a virtual machine does not see the disks of hosts. A preference for a guest node counts as access.
    public List<Node> withoutAccess(Resource resource, List<Node> nodes) {
        List<Lun> restricted = facts.resources().primitives(resource).flatMap(each -> volume(each).stream()).map(Volume::lun)
                .filter(lun -> !lun.users().isEmpty()).toList();
        if (!restricted.isEmpty()) {
            return nodes.stream().filter(node -> node.machine()
                    .filter(machine -> restricted.stream().anyMatch(lun -> !lun.users().contains(machine))).isPresent()).toList();
        }
        boolean usesDiskOfHosts = (resource instanceof Primitive || resource instanceof Group)
                && facts.resources().primitives(resource)
                        .anyMatch(each -> facts.agent(each).owned(Asset.DEVICE).findAny().isPresent() && !isReplicated(each))
                && facts.locations().preferred(resource).stream().noneMatch(StorageUse::isGuest)
                && !facts.colocations().places(resource, facts.locations()).stream().allMatch(StorageUse::isGuest);
        return usesDiskOfHosts ? nodes.stream().filter(StorageUse::isGuest).toList() : List.of();
    }

    private static boolean isGuest(Node node) {
        return node.kind() == Node.Kind.GUEST;
    }
}
