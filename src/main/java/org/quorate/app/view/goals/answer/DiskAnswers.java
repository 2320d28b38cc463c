package org.quorate.app.view.goals.answer;

import java.util.List;
import java.util.Optional;
import org.quorate.agents.AgentTrait;
import org.quorate.analysis.Facts;
import org.quorate.analysis.paths.StorageUse;
import org.quorate.compose.Fresh;
import org.quorate.model.Design;
import org.quorate.model.Element;
import org.quorate.model.ElementId;
import org.quorate.model.Host;
import org.quorate.model.Primitive;
import org.quorate.model.SharedStorage;
import org.quorate.model.VirtualMachine;
import org.quorate.model.edit.Changes;
import org.quorate.model.edit.Edit;
import org.quorate.model.edit.VolumeUse;

/// States where the disks of a VM or pool are. A resource with a device path needs only [VolumeUse#withPath].
record DiskAnswers(Facts facts) {

    /// Whether [#onStorage] can link an object.
    boolean canLink(Element object) {
        return object instanceof VirtualMachine || (object instanceof Primitive resource
                && (facts.agent(resource).is(AgentTrait.MACHINE) || StorageUse.of(facts).poolName(resource).isPresent()));
    }

    Design onStorage(Design design, Element object, SharedStorage storage) {
        if (!(object instanceof Primitive resource)) {
            return Changes.element(design, object.id(), VirtualMachine.class, vm -> vm.withStorage(List.of(storage.id())));
        }
        if (facts.agent(resource).is(AgentTrait.MACHINE)) {
            return withNewVm(design, resource, storage.id());
        }
        StorageUse disks = StorageUse.of(facts);
        List<String> devices = disks.linkingDevices(resource);
        Edit edit = devices.stream().map(device -> VolumeUse.withPath(storage, Optional.empty(), device)).reduce(Edit::then)
                .orElseGet(() -> VolumeUse.withName(storage, disks.poolName(resource).orElseThrow()));
        return edit.apply(design);
    }

    private static Design withNewVm(Design design, Primitive resource, ElementId storage) {
        Fresh fresh = new Fresh(design, Design.EMPTY);
        String name = fresh.wanted(resource.guestNode().orElse(resource.name()));
        VirtualMachine vm = VirtualMachine.named(fresh.id(VirtualMachine.class, name), name).withStorage(List.of(storage));
        return Changes.element(Edit.put("", vm).apply(design), resource.id(), Primitive.class,
                each -> each.withMachine(Optional.of(vm.id())));
    }

    /// Puts the disks of a VM on a storage inside its host, which it adds if the host has none.
    static Design local(Design design, VirtualMachine vm) {
        Optional<SharedStorage> storage =
                design.topology().all(SharedStorage.class).filter(each -> each.place().equals(vm.host())).findFirst();
        if (storage.isPresent()) {
            return Changes.element(design, vm.id(), VirtualMachine.class, each -> each.withStorage(List.of(storage.get().id())));
        }
        Fresh fresh = new Fresh(design, Design.EMPTY);
        String name = fresh.wanted(design.topology().find(vm.host(), Host.class).orElseThrow().name() + "-disks");
        return local(Edit.put("", new SharedStorage(fresh.id(SharedStorage.class, name), name, vm.host(), Optional.empty(), List.of(),
                List.of(), List.of())).apply(design), vm);
    }
}
