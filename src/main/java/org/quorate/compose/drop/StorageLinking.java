package org.quorate.compose.drop;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.agents.AgentTrait;
import org.quorate.analysis.paths.StorageUse;
import org.quorate.compose.Draft;
import org.quorate.compose.Offer;
import org.quorate.compose.Verdict;
import org.quorate.model.Element;
import org.quorate.model.Host;
import org.quorate.model.Primitive;
import org.quorate.model.Resource;
import org.quorate.model.SharedStorage;
import org.quorate.model.SharedStorage.Lun;
import org.quorate.model.edit.VolumeUse;

/// Offers the links from shared storage to a host that accesses a volume, a file system on it, or a storage that mirrors it.
record StorageLinking(Draft draft, SharedStorage storage) {

    /// Returns empty unless one end is a storage and the other a storage, a host or a resource with a file system.
    static Optional<Verdict> of(Draft draft, Element from, Element to) {
        return from instanceof SharedStorage storage ? new StorageLinking(draft, storage).to(to)
                : to instanceof SharedStorage storage ? new StorageLinking(draft, storage).to(from) : Optional.empty();
    }

    private Optional<Verdict> to(Element other) {
        if (other instanceof SharedStorage copy) {
            return Optional.of(mirrors(copy));
        }
        if (other instanceof Host host) {
            return Optional.of(access(host));
        }
        List<Primitive> mounts = !(other instanceof Resource resource) ? List.of()
                : draft.facts().resources().find(resource.name()).stream().flatMap(draft.facts().resources()::primitives)
                        .filter(each -> draft.facts().agent(each).is(AgentTrait.MOUNT)).toList();
        return mounts.isEmpty() ? Optional.empty() : Optional.of(mounts(mounts));
    }

    private Verdict access(Host host) {
        List<Offer> each = storage.luns().stream().filter(lun -> !lun.users().contains(host.id())).map(lun -> access(host, lun)).toList();
        if (each.isEmpty()) {
            return Verdict.refused(storage.luns().isEmpty() ? storage.name() + " has no volume. Connect a file system to the storage first"
                    : "All volumes of %s are already visible to %s".formatted(storage.name(), host.name()));
        }
        List<Offer> offers = new ArrayList<>(each);
        if (each.size() > 1) {
            boolean narrows = storage.luns().stream().anyMatch(lun -> lun.users().isEmpty());
            offers.addFirst(Offer.together(label(host),
                    "All volumes of %s are visible to %s%s".formatted(storage.name(), host.name(), narrowing(narrows)), each));
        }
        return new Verdict.Offers(offers);
    }

    private Offer access(Host host, Lun lun) {
        Lun visible = lun.withUsers(Stream.concat(lun.users().stream(), Stream.of(host.id())).toList());
        return new Offer("Volume %s is visible to %s%s".formatted(lun.name(), host.name(), narrowing(lun.users().isEmpty())),
                VolumeUse.change(label(host), storage, lun, visible), List.of(storage.id()));
    }

    /// A volume that lists no machine is visible to all.
    private static String narrowing(boolean narrows) {
        return narrows ? ", and no longer to unconnected hosts" : "";
    }

    private String label(Host host) {
        return "Connect %s to %s".formatted(host.name(), storage.name());
    }

    private Verdict mounts(List<Primitive> mounts) {
        List<Offer> offers = mounts.stream().flatMap(this::mount).toList();
        if (!offers.isEmpty()) {
            return new Verdict.Offers(offers);
        }
        Primitive mount = mounts.getFirst();
        return Verdict.refused(StorageUse.of(draft.facts()).volume(mount)
                .map(volume -> "%s is already on volume %s of %s".formatted(mount.name(), volume.lun().name(), volume.storage().name()))
                .orElse("Set the device of %s first".formatted(mount.name())));
    }

    /// The first offer keeps the device of the file system.
    private Stream<Offer> mount(Primitive mount) {
        Optional<Lun> present = StorageUse.of(draft.facts()).volume(mount).map(StorageUse.Volume::lun);
        Optional<Offer> own = mount.parameter(VolumeUse.DEVICE).filter(_ -> present.isEmpty())
                .map(device -> new Offer("%s is on %s, with its device %s".formatted(mount.name(), storage.name(), device),
                        VolumeUse.store(storage, List.of(mount)), List.of(mount.id())));
        Stream<Offer> volumes = storage.luns().stream()
                .filter(lun -> present.isEmpty() || (lun.device().isPresent() && !lun.equals(present.get())))
                .flatMap(lun -> VolumeUse.use(storage, lun, mount).stream()
                        .map(edit -> new Offer("%s is on volume %s%s".formatted(mount.name(), lun.name(),
                                lun.device().map(", and its device becomes %s"::formatted).orElse("")), edit, List.of(mount.id()))));
        return Stream.concat(own.stream(), volumes);
    }

    private Verdict mirrors(SharedStorage copy) {
        List<Offer> offers = storage.luns().stream().filter(lun -> !lun.mirrors().contains(copy.id())).map(lun -> {
            Lun mirrored = lun.withMirrors(Stream.concat(lun.mirrors().stream(), Stream.of(copy.id())).toList());
            return new Offer("Volume %s is mirrored on %s".formatted(lun.name(), copy.name()),
                    VolumeUse.change("Mirror %s on %s".formatted(lun.name(), copy.name()), storage, lun, mirrored), List.of(storage.id()));
        }).toList();
        return offers.isEmpty() ? Verdict.refused("%s has no volume left to mirror on %s".formatted(storage.name(), copy.name()))
                : new Verdict.Offers(offers);
    }
}
