package org.quorate.analysis.fencing.effect;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.agents.AgentBehaviour;
import org.quorate.agents.AgentTrait;
import org.quorate.agents.Asset;
import org.quorate.agents.Verb;
import org.quorate.analysis.Facts;
import org.quorate.analysis.agents.Prerequisite;
import org.quorate.analysis.hardware.SharedVolume;
import org.quorate.analysis.paths.StorageUse;
import org.quorate.model.Bundle;
import org.quorate.model.ElementId;
import org.quorate.model.Primitive;
import org.quorate.model.Resource;
import org.quorate.model.SharedStorage;
import org.quorate.model.VirtualMachine;

/// Finds what a primitive or bundle writes to, itself or through the storage resources below it.
public final class WrittenVolumes {

    private static final Set<String> SHARE_PROTOCOLS = Set.of("nfs", "smb", "cifs");

    private final Facts facts;
    private final StorageUse use;
    private final List<SharedVolume> volumes;
    private final List<Primitive> storage;
    /// By the name of the user.
    private final Map<String, List<Prerequisite>> storageNeeds;

    private WrittenVolumes(Facts facts) {
        this.facts = facts;
        use = StorageUse.of(facts);
        volumes = SharedVolume.in(facts.topology());
        storage = facts.primitives(AgentTrait.STORAGE).toList();
        storageNeeds = Prerequisite.all(facts).filter(need -> facts.agent(need.bringer()).is(AgentTrait.STORAGE))
                .collect(Collectors.groupingBy(need -> need.user().name()));
    }

    public static WrittenVolumes of(Facts facts) {
        return facts.keep(WrittenVolumes.class, () -> new WrittenVolumes(facts));
    }

    /// Whether a second copy of a resource damages data, even if the design does not show where that data is.
    public boolean isWriter(Resource resource) {
        boolean writesByKind = switch (resource) {
            case Bundle bundle -> writablePaths(bundle).findAny().isPresent();
            case Primitive primitive -> {
                AgentBehaviour agent = facts.agent(primitive);
                yield (agent.is(AgentTrait.MACHINE) && !agent.is(AgentTrait.CONTAINER))
                        || (agent.is(AgentTrait.STORAGE) && agent.is(AgentTrait.EXCLUSIVE) && !agent.is(AgentTrait.MOUNT));
            }
            default -> false;
        };
        return writesByKind || !by(resource).isEmpty();
    }

    /// Empty for a group or clone.
    public List<WrittenVolume> by(Resource resource) {
        Set<WrittenVolume> found = new LinkedHashSet<>();
        Set<String> visited = new HashSet<>();
        if (resource instanceof Primitive primitive) {
            collect(primitive, found, visited);
        } else if (resource instanceof Bundle bundle) {
            facts.resources().primitives(bundle).forEach(service -> collect(service, found, visited));
            for (String path : writablePaths(bundle).toList()) {
                listedAt(path).forEach(found::add);
                mountOf(path).forEach(mount -> collect(mount, found, visited));
            }
        }
        return List.copyOf(found);
    }

    private static Stream<String> writablePaths(Bundle bundle) {
        return bundle.storage().stream().flatMap(each -> each.mappings().stream())
                .filter(mapping -> !List.of(mapping.options().orElse("").split(",", -1)).contains("ro"))
                .flatMap(mapping -> mapping.sourceDir().or(mapping::sourceDirRoot).stream());
    }

    /// Returns the storage resources that provide a path or a directory above it.
    private Stream<Primitive> mountOf(String path) {
        return storage.stream().filter(each -> facts.agent(each).provided(Asset.PATH)
                .anyMatch(directory -> (path + "/").startsWith(directory.endsWith("/") ? directory : directory + "/")));
    }

    private void collect(Primitive resource, Set<WrittenVolume> found, Set<String> visited) {
        AgentBehaviour agent = facts.agent(resource);
        if (facts.isFenceDevice(resource) || facts.isRemoteConnection(resource) || !visited.add(resource.name())) {
            return;
        }
        Optional<String> device = agent.value(Verb.WRITES);
        agent.value(Verb.WRITES_SHARE).map(WrittenVolume.OverNetwork::new).ifPresent(found::add);
        if (device.isPresent() || (agent.is(AgentTrait.STORAGE) && !agent.is(AgentTrait.MOUNT))) {
            List<SharedVolume> holding = use.holding(resource, volumes);
            holding.forEach(volume -> found.add(listed(volume)));
            device.filter(_ -> holding.isEmpty()).map(WrittenVolumes::unlisted).ifPresent(found::add);
            collectBelow(resource, use.devices(resource).toList(), found, visited);
        }
        facts.topology().find(resource.machine(), VirtualMachine.class).ifPresent(vm -> {
            List<String> disks = vm.disks().stream().filter(disk -> !disk.endsWith(".iso")).toList();
            found.addAll(ofVm(vm, disks));
            collectBelow(resource, disks, found, visited);
        });
        if (agent.is(AgentTrait.KEEPS_DATA) && !collectBelow(resource, agent.owned(Asset.DATA).toList(), found, visited)) {
            colocatedStorage(resource).forEach(each -> collect(each, found, visited));
        }
    }

    /// Follows the storage resources that provide some paths, and returns whether there are any.
    private boolean collectBelow(Primitive user, List<String> paths, Set<WrittenVolume> found, Set<String> visited) {
        List<Prerequisite> needs =
                storageNeeds.getOrDefault(user.name(), List.of()).stream().filter(need -> paths.contains(need.what())).toList();
        needs.forEach(need -> collect(need.bringer(), found, visited));
        return !needs.isEmpty();
    }

    /// Returns the storage in the group of a resource, or else the only mount that it is colocated with.
    private List<Primitive> colocatedStorage(Primitive resource) {
        Resource outermost = facts.resources().outermost(resource);
        List<Primitive> own = facts.resources().primitives(outermost).filter(each -> facts.agent(each).is(AgentTrait.STORAGE)).toList();
        if (!own.isEmpty()) {
            return own;
        }
        List<Primitive> mounts = storage.stream().filter(each -> facts.agent(each).is(AgentTrait.MOUNT))
                .filter(each -> facts.colocations().follows(outermost, facts.resources().outermost(each))).toList();
        return mounts.size() == 1 ? mounts : List.of();
    }

    private List<WrittenVolume> ofVm(VirtualMachine vm, List<String> disks) {
        List<WrittenVolume> written = new ArrayList<>();
        for (String disk : disks) {
            List<WrittenVolume> listed = listedAt(disk).toList();
            written.addAll(listed.isEmpty() && disk.startsWith("/dev/") ? List.of(unlisted(disk)) : listed);
        }
        for (ElementId id : vm.storage()) {
            if (volumes.stream().noneMatch(volume -> volume.copies().contains(id) && disks.stream().anyMatch(volume::holds))) {
                facts.topology().find(id, SharedStorage.class).ifPresent(each -> written.add(
                        isFileServer(id) ? new WrittenVolume.OverNetwork("the shares of " + each.name()) : new WrittenVolume.OnStorage(
                                each)));
            }
        }
        return written;
    }

    private Stream<WrittenVolume> listedAt(String path) {
        return volumes.stream().filter(volume -> volume.holds(path)).map(this::listed);
    }

    private WrittenVolume listed(SharedVolume volume) {
        WrittenVolume disk = new WrittenVolume.Listed(volume);
        return volume.copies().stream().allMatch(this::isFileServer) && disk.device().filter(path -> path.startsWith("/dev/")).isEmpty()
                ? new WrittenVolume.OverNetwork(disk.name()) : disk;
    }

    private static WrittenVolume unlisted(String device) {
        return StorageUse.isDrbd(device) ? new WrittenVolume.OverNetwork(device) : new WrittenVolume.Unlisted(device);
    }

    private boolean isFileServer(ElementId id) {
        return facts.topology().find(id, SharedStorage.class).flatMap(SharedStorage::protocol)
                .filter(protocol -> SHARE_PROTOCOLS.contains(protocol.toLowerCase(Locale.ROOT))).isPresent();
    }
}
