package org.quorate.advice.cure;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.quorate.analysis.Facts;
import org.quorate.analysis.agents.Prerequisite;
import org.quorate.analysis.hardware.SharedVolume;
import org.quorate.analysis.paths.Flow;
import org.quorate.analysis.paths.Flows;
import org.quorate.analysis.paths.StorageUse;
import org.quorate.analysis.storage.UnknownData;
import org.quorate.model.Element;
import org.quorate.model.PlaceTree;
import org.quorate.model.Primitive;
import org.quorate.model.SharedStorage;
import org.quorate.model.SharedStorage.Lun;
import org.quorate.model.VirtualMachine;
import org.quorate.text.Groups;

/// Finds the data that a failure loses with a machine, and the data that the failure of another node would lose in the same way.
final class LocalData {

    /// @param path empty: not known
    private record Use(Primitive user, Element owner, SharedStorage disk, Optional<Lun> lun, Optional<String> path) {
    }

    private final Facts facts;
    private final PlaceTree places;
    private final StorageUse storage;
    private final List<Use> uses = new ArrayList<>();

    private LocalData(Facts facts) {
        this.facts = facts;
        places = PlaceTree.of(facts.topology());
        storage = StorageUse.of(facts);
    }

    /// Returns nothing unless the failure loses some of the data.
    static List<LocalVolume> in(Trouble trouble) {
        PlaceTree places = PlaceTree.of(trouble.topology());
        if (trouble.topology().all(SharedStorage.class).noneMatch(each -> places.isInMachine(each) && isLost(each, trouble))) {
            return List.of();
        }
        LocalData data = new LocalData(trouble.facts());
        trouble.facts().topology().all(Primitive.class).forEach(data::addUses);
        data.uses.removeIf(use -> data.isInNode(use.disk()) ? !UnknownData.canMove(trouble.facts(), use.user())
                : !isLost(use.disk(), trouble));
        return data.uses.stream().anyMatch(use -> isLost(use.disk(), trouble)) ? data.volumes() : List.of();
    }

    /// Returns the arrays that still work, and that can serve the volumes. A file server has no block devices.
    static List<SharedStorage> arraysFor(List<LocalVolume> volumes, Trouble trouble) {
        PlaceTree places = PlaceTree.of(trouble.topology());
        boolean needsDevices = volumes.stream().anyMatch(volume -> volume.lun().isPresent());
        return trouble.topology().all(SharedStorage.class).filter(each -> !places.isInMachine(each) && !isLost(each, trouble))
                .filter(each -> !MirrorStorage.isSbdTarget(each, trouble))
                .filter(each -> !needsDevices || !each.protocol().orElse("").matches("(?i)(nfs|smb|cifs).*")).toList();
    }

    private static boolean isLost(SharedStorage storage, Trouble trouble) {
        return !trouble.outage().works(storage.id());
    }

    private boolean isInNode(SharedStorage disk) {
        return places.machine(disk).flatMap(machine -> facts.nodes().on(machine.id())).isPresent();
    }

    private void addUses(Primitive user) {
        List<Flow> flows = Flows.of(facts).places(user).stream().limit(1).flatMap(node -> Flows.of(facts).of(user, node).stream())
                .filter(flow -> flow.purpose() == Flow.Purpose.STORAGE && flow.destinations().size() == 1).toList();
        for (Flow flow : flows) {
            flow.destinations().getFirst().needs().stream().findFirst()
                    .flatMap(part -> facts.topology().find(part.element(), SharedStorage.class)).filter(places::isInMachine)
                    .ifPresent(disk -> addUses(user, disk, flow.subject()));
        }
    }

    private void addUses(Primitive user, SharedStorage disk, String volume) {
        Optional<Lun> named = disk.luns().stream().filter(lun -> lun.name().equals(volume)).findFirst();
        VirtualMachine vm = facts.topology().find(user.machine(), VirtualMachine.class).orElse(null);
        if (vm == null) {
            named.ifPresent(lun -> uses.add(new Use(user, user, disk, named, storage.devices(user).filter(lun::holds).findFirst())));
            return;
        }
        Optional<Lun> lun = named.filter(each -> vm.disks().stream().anyMatch(each::holds));
        List<SharedVolume> known = SharedVolume.in(facts.topology());
        List<String> paths = vm.disks().stream()
                .filter(path -> lun.isPresent() ? lun.get().holds(path) : known.stream().noneMatch(each -> each.holds(path))).toList();
        paths.forEach(path -> uses.add(new Use(user, vm, disk, lun, Optional.of(path))));
        if (paths.isEmpty()) {
            uses.add(new Use(user, vm, disk, lun, Optional.empty()));
        }
    }

    /// A pool stays one volume with all that it holds. Each other path becomes a volume of its own.
    private List<LocalVolume> volumes() {
        List<Prerequisite> needs = Prerequisite.all(facts).toList();
        List<LocalVolume> volumes = new ArrayList<>();
        for (List<Use> onVolume : Groups.of(uses, use -> List.of(use.disk(), use.lun().isPresent() ? use.lun() : use.owner()))) {
            if (onVolume.stream().anyMatch(use -> storage.poolName(use.user()).isPresent())) {
                volumes.add(volume(onVolume, true));
                continue;
            }
            for (List<Use> onPath : Groups.of(onVolume, Use::path)) {
                Use first = onPath.getFirst();
                boolean isProvided =
                        needs.stream().anyMatch(need -> need.user().equals(first.user()) && first.path().equals(Optional.of(need.what())));
                volumes.add(volume(onPath, isProvided));
            }
        }
        return volumes;
    }

    private static LocalVolume volume(List<Use> same, boolean keepsPath) {
        Use first = same.getFirst();
        return new LocalVolume(first.disk(), first.lun(), first.owner(), first.path(), keepsPath,
                same.stream().map(Use::user).distinct().toList());
    }
}
