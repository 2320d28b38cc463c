package org.quorate.analysis;

import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.agents.AgentBehaviour;
import org.quorate.agents.AgentTrait;
import org.quorate.agents.Asset;
import org.quorate.model.Primitive;
import org.quorate.model.SharedStorage;
import org.quorate.model.VirtualMachine;

/// Links resources to the shared storage of the design, and lists those whose storage is not known.
public final class StorageUse {

    private final Facts facts;

    private StorageUse(Facts facts) {
        this.facts = facts;
    }

    public static StorageUse of(Facts facts) {
        return new StorageUse(facts);
    }

    /// The resources whose device is a volume of a storage, or a partition of one.
    public Stream<Primitive> mountedFrom(SharedStorage storage) {
        List<String> volumes = storage.luns().stream().flatMap(lun -> lun.device().stream()).toList();
        return facts.topology().all(Primitive.class).filter(primitive -> !primitive.isFenceDevice()
                && devices(primitive)
                        .anyMatch(device -> volumes.contains(device) || volumes.contains(device.replaceFirst("-part\\d+$", ""))));
    }

    private Stream<String> devices(Primitive primitive) {
        return Stream.concat(primitive.parameter("device").stream(), facts.agent(primitive).owned(Asset.DEVICE));
    }

    /// The file systems, pools and virtual machines that are linked to no storage. Any storage may hold their data.
    public List<Primitive> unlinked() {
        List<SharedStorage> all = facts.topology().all(SharedStorage.class).toList();
        Set<Primitive> mounted = all.stream().flatMap(this::mountedFrom).collect(Collectors.toSet());
        return facts.topology().all(Primitive.class).filter(each -> !mounted.contains(each)).filter(each -> {
            AgentBehaviour agent = facts.agent(each);
            return agent.is(AgentTrait.MACHINE)
                    ? facts.topology().find(each.machine(), VirtualMachine.class).filter(vm -> !vm.storage().isEmpty()).isEmpty()
                    : agent.is(AgentTrait.STORAGE) && agent.is(AgentTrait.EXCLUSIVE)
                            && devices(each).noneMatch(device -> device.startsWith("/dev/drbd"));
        }).toList();
    }
}
