package org.quorate.model.edit;

import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.quorate.model.Design;
import org.quorate.model.Element;
import org.quorate.model.ElementId;
import org.quorate.model.NvSet;
import org.quorate.model.Primitive;
import org.quorate.model.SharedStorage;
import org.quorate.model.SharedStorage.Lun;
import org.quorate.model.Value;
import org.quorate.model.VirtualMachine;
import org.quorate.text.Identifiers;
import org.quorate.text.Names;

/// Links file systems and virtual machines to shared storage. A file system is on the volume that has its device path.
public final class VolumeUse {

    public static final String DEVICE = "device";

    private VolumeUse() {
    }

    /// Puts the disks of virtual machines on a storage, and gives it a volume for the device of each other resource. A resource without a
    /// device stays unlinked.
    public static Edit store(SharedStorage storage, List<Primitive> resources) {
        String label = "Link %s to %s".formatted(Names.listed(resources.stream().map(Element::name).toList(), 3), storage.name());
        return resources.stream().map(resource -> Edit.of(label, design -> store(design, storage.id(), resource)))
                .reduce(Edit.of(label, design -> design), Edit::then);
    }

    private static Design store(Design design, ElementId storage, Primitive resource) {
        Optional<VirtualMachine> machine = design.topology().find(resource.machine(), VirtualMachine.class);
        if (machine.isPresent()) {
            return Changes.element(design, machine.get().id(), VirtualMachine.class,
                    vm -> vm.withStorage(Stream.concat(vm.storage().stream(), Stream.of(storage)).distinct().toList()));
        }
        return resource.parameter(DEVICE).map(device -> volumes(design, storage, luns -> withVolume(luns, device))).orElse(design);
    }

    /// A volume without a path gets the path that ends in its name.
    private static List<Lun> withVolume(List<Lun> luns, String device) {
        if (luns.stream().anyMatch(lun -> lun.device().equals(Optional.of(device)))) {
            return luns;
        }
        String last = Stream.of(device.split("/", -1)).filter(part -> !part.isBlank()).reduce((_, later) -> later).orElse("volume");
        return luns.stream().filter(lun -> lun.device().isEmpty() && lun.name().equals(last)).findFirst()
                .map(lun -> replaced(luns, lun, withDevice(lun, device)))
                .orElseGet(() -> Stream.concat(luns.stream(),
                        Stream.of(new Lun(freeName(luns, last), Optional.of(device), Optional.empty(), List.of(), List.of(),
                                Optional.empty()))).toList());
    }

    private static String freeName(List<Lun> luns, String wanted) {
        List<String> taken = luns.stream().map(Lun::name).toList();
        return Identifiers.unique(wanted, 2, each -> !taken.contains(each));
    }

    /// Links a resource to a volume: the resource gets the volume's device path, or a volume without a path gets that of the resource.
    ///
    /// @return empty if neither has a path
    public static Optional<Edit> use(SharedStorage storage, Lun volume, Primitive resource) {
        String label = "Link %s to volume %s".formatted(resource.name(), volume.name());
        return volume.device()
                .map(device -> Edit.of(label, design -> Changes.element(design, resource.id(), Primitive.class,
                        each -> each.withInstanceAttributes(NvSet.with(each.instanceAttributes(), DEVICE, Optional.of(Value.of(device)))))))
                .or(() -> resource.parameter(DEVICE).map(device -> change(label, storage, volume, withDevice(volume, device))));
    }

    /// Gives a volume a device path. Without a volume, adds one for the path.
    public static Edit withPath(SharedStorage storage, Optional<Lun> volume, String device) {
        return Edit.of("", design -> volumes(design, storage.id(),
                luns -> volume.map(lun -> replaced(luns, lun, withDevice(lun, device))).orElseGet(() -> withVolume(luns, device))));
    }

    /// Adds a volume without a path, unless the storage has one of that name.
    public static Edit withName(SharedStorage storage, String name) {
        Lun volume = new Lun(name, Optional.empty(), Optional.empty(), List.of(), List.of(), Optional.empty());
        return Edit.of("", design -> volumes(design, storage.id(), luns -> luns.stream().anyMatch(lun -> lun.name().equals(name)) ? luns
                : Stream.concat(luns.stream(), Stream.of(volume)).toList()));
    }

    /// Replaces a volume of a storage.
    public static Edit change(String label, SharedStorage storage, Lun volume, Lun changed) {
        return Edit.of(label, design -> volumes(design, storage.id(), luns -> replaced(luns, volume, changed)));
    }

    private static Design volumes(Design design, ElementId id, UnaryOperator<List<Lun>> change) {
        return Changes.element(design, id, SharedStorage.class, storage -> new SharedStorage(storage.id(), storage.name(), storage.place(),
                storage.protocol(), change.apply(storage.luns()), storage.supplies(), storage.ports()));
    }

    private static List<Lun> replaced(List<Lun> luns, Lun volume, Lun changed) {
        return luns.stream().map(lun -> lun.equals(volume) ? changed : lun).toList();
    }

    private static Lun withDevice(Lun lun, String device) {
        return new Lun(lun.name(), Optional.of(device), lun.size(), lun.users(), lun.mirrors(), lun.witness());
    }
}
