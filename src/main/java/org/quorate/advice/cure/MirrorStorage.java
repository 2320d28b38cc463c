package org.quorate.advice.cure;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.advice.cure.Candidate.Effort;
import org.quorate.analysis.paths.Flow;
import org.quorate.model.ElementId;
import org.quorate.model.PlaceTree;
import org.quorate.model.SharedStorage;
import org.quorate.model.SharedStorage.Lun;
import org.quorate.model.edit.Assumed;
import org.quorate.model.edit.Changes;
import org.quorate.model.edit.Edit;

/// Mirrors the volumes of an unreachable array to an existing array or a new one. SBD disks are not mirrored, because each partition
/// could then read its own copy.
final class MirrorStorage implements Cure {

    private static final int MOST_ARRAYS = 2;

    @Override
    public List<Candidate> against(Trouble trouble) {
        List<SharedStorage> lost = trouble.cuts().map(cut -> cut.route().flow()).filter(flow -> flow.purpose() == Flow.Purpose.STORAGE)
                .flatMap(flow -> flow.destinations().getFirst().needs().stream()).distinct()
                .flatMap(part -> trouble.topology().find(part.element(), SharedStorage.class).stream()).toList();
        List<Candidate> candidates = new ArrayList<>();
        for (SharedStorage array : lost.stream().limit(MOST_ARRAYS).toList()) {
            peers(array, trouble).filter(other -> !lost.contains(other)).limit(MOST_ARRAYS).forEach(
                    other -> candidates.add(mirror(array, other, Edit.of("", design -> design), other.name(), Effort.EQUIPMENT, trouble)));
            if (!PlaceTree.of(trouble.topology()).isInMachine(array)) {
                places(array, new Places(trouble)).forEach(place -> candidates.add(toNewArray(array, place, trouble)));
            }
        }
        return candidates;
    }

    /// An array mirrors to an array, and a storage server to another server. [ReplicateDisks] and [MoveData] cure the disks of nodes.
    private static Stream<SharedStorage> peers(SharedStorage array, Trouble trouble) {
        PlaceTree places = PlaceTree.of(trouble.topology());
        return trouble.topology().all(SharedStorage.class)
                .filter(other -> trouble.outage().works(other.id()) && places.isInMachine(other) == places.isInMachine(array))
                .filter(other -> Stream.of(array, other).allMatch(each -> each.place().flatMap(trouble.facts().nodes()::on).isEmpty()))
                .filter(other -> !isSbdTarget(other, trouble));
    }

    /// Whether an array exists only for its SBD disk: this advice has added it for that, or its site has no cluster nodes.
    static boolean isSbdTarget(SharedStorage array, Trouble trouble) {
        Places places = new Places(trouble);
        boolean isNew = trouble.unchanged().design().topology().find(array.id()).isEmpty();
        boolean isApart = places.site(array.place()).filter(site -> !places.clusterSites().contains(site)).isPresent();
        return (isNew || isApart) && !array.luns().isEmpty() && array.luns().stream().allMatch(lun -> isSbdDisk(lun, trouble));
    }

    /// Another site comes first, because a mirror there also survives the smaller failures. If the cluster has a second site, a
    /// site without nodes gets only the witness.
    private static List<Optional<ElementId>> places(SharedStorage array, Places places) {
        List<ElementId> clusterSites = places.clusterSites();
        Stream<Optional<ElementId>> others = places.otherPlaces(array).stream().filter(_ -> array.place().isPresent())
                .map(Optional::of).filter(place -> clusterSites.size() < 2 || places.site(place).map(clusterSites::contains).orElse(true))
                .sorted(Comparator.comparing(place -> !places.hasClusterNodes(place)
                        || places.isSameSite(place, array.place())));
        return Stream.concat(others, Stream.of(array.place()).filter(places.trouble()::works)).toList();
    }

    private static Candidate toNewArray(SharedStorage array, Optional<ElementId> place, Trouble trouble) {
        NewArray second = NewArray.like(array, place, trouble);
        return mirror(array, second.array(), second.edit(), "a second array" + new Places(trouble).in(place), Effort.MACHINE,
                trouble);
    }

    /// @param preparation adds the second array, if it is new
    private static Candidate mirror(SharedStorage array, SharedStorage second, Edit preparation, String target, Effort effort,
            Trouble trouble) {
        List<Lun> luns = new ArrayList<>(array.luns());
        List<Assumed> assumed = new ArrayList<>();
        if (luns.stream().allMatch(lun -> isSbdDisk(lun, trouble))) {
            // VMs can use an array that lists no volume for them.
            luns.add(new Lun("vm-disks", Optional.empty(), Optional.empty(), List.of(), List.of(), Optional.empty()));
            assumed.add(new Assumed("volume of " + array.name(), luns.getLast().name(), List.of(array.name())));
        }
        luns.replaceAll(lun -> isSbdDisk(lun, trouble) ? lun
                : lun.withMirrors(Stream.concat(lun.mirrors().stream(), Stream.of(second.id())).distinct().toList()));
        Optional<ElementId> witness = new Places(trouble).thirdSite(array.place(), second.place());
        luns.replaceAll(lun -> lun.mirrors().isEmpty() ? lun : lun.withWitness(lun.witness().or(() -> witness)));
        Edit edit = Edit.of("Mirror %s to %s".formatted(array.name(), target),
                design -> Changes.element(design, array.id(), SharedStorage.class, own -> own.withLuns(luns))).then(preparation);
        return new Candidate(edit.assuming(assumed), Optional.of(array.id()), effort);
    }

    private static boolean isSbdDisk(Lun lun, Trouble trouble) {
        return trouble.facts().sbd().disks().value().orElse(List.of()).stream().anyMatch(lun::holds);
    }
}
