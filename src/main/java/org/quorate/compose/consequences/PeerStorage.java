package org.quorate.compose.consequences;

import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.quorate.model.ElementId;
import org.quorate.model.Primitive;
import org.quorate.model.SharedStorage;
import org.quorate.model.Topology;
import org.quorate.model.VirtualMachine;
import org.quorate.model.edit.Assumed;
import org.quorate.model.edit.Edit;
import org.quorate.text.Names;

/// Puts a new VM that the cluster starts on the shared storage that all other such VMs use.
final class PeerStorage {

    private PeerStorage() {
    }

    static Edit added(Topology before, Topology after) {
        Edit edit = Edit.of("", design -> design);
        List<VirtualMachine> managed = managed(after);
        List<List<ElementId>> used = managed.stream().filter(vm -> before.find(vm.id()).isPresent()).map(VirtualMachine::storage)
                .map(storage -> storage.stream().sorted().toList()).distinct().toList();
        if (used.size() != 1 || used.getFirst().isEmpty() || mayAddDisks(before, after)) {
            return edit;
        }
        List<String> names =
                after.all(SharedStorage.class).filter(each -> used.getFirst().contains(each.id())).map(SharedStorage::name).toList();
        for (VirtualMachine vm : managed) {
            if (before.find(vm.id()).isEmpty() && vm.storage().isEmpty() && vm.disks().isEmpty()) {
                Assumed assumed = new Assumed("storage", "%s on %s".formatted(vm.name(), Names.listed(names)), names);
                edit = edit.then(Edit.put("", vm.withStorage(used.getFirst())).assuming(List.of(assumed)));
            }
        }
        return edit;
    }

    private static List<VirtualMachine> managed(Topology topology) {
        Set<ElementId> started = topology.all(Primitive.class).filter(resource -> !topology.isRemoteConnection(resource))
                .flatMap(resource -> resource.machine().stream()).collect(Collectors.toSet());
        return topology.all(VirtualMachine.class).filter(vm -> started.contains(vm.id())).toList();
    }

    /// Resources that come with a VM, such as DRBD, can hold its disks.
    private static boolean mayAddDisks(Topology before, Topology after) {
        return after.all(Primitive.class).anyMatch(resource -> resource.machine().isEmpty() && before.find(resource.id()).isEmpty());
    }
}
