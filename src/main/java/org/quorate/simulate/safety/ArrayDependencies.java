package org.quorate.simulate.safety;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.quorate.analysis.Facts;
import org.quorate.analysis.nodes.Node;
import org.quorate.model.PlaceTree;
import org.quorate.model.SharedStorage;
import org.quorate.simulate.comparison.Harm;
import org.quorate.simulate.comparison.HarmChange;
import org.quorate.simulate.safety.Price.Kind;

/// Prices the two usual designs that depend on one storage array. The failure of that array gets worse, so advice must state it.
///
/// @param singles the single failures that end differently
record ArrayDependencies(Facts before, Facts after, Map<String, HarmChange> singles) {

    /// Returns empty for any other failure, and for one that can damage data.
    Optional<Price> price(String failure, HarmChange change) {
        SharedStorage array = after.topology().named(SharedStorage.class, failure).orElse(null);
        if (array == null || change.added().twoWriters()) {
            return Optional.empty();
        }
        String harm = change.now().text();
        if (replacesLocalDisks(change.added())) {
            return Optional.of(new Price(Kind.NEW_DEPENDENCY, "If %s fails, %s.".formatted(failure, harm)));
        }
        String text = "If %s fails, sbd resets the remote nodes: %s. Three SBD disks avoid that.".formatted(failure, harm);
        return holdsOnlyDiskOfRemoteNodes(array) ? Optional.of(new Price(Kind.NEW_DEPENDENCY, text)) : Optional.empty();
    }

    /// Whether the disks in the hosts did all this harm before, and no longer do.
    private boolean replacesLocalDisks(Harm added) {
        Harm rest = added;
        for (SharedStorage disks : after.topology().all(SharedStorage.class).filter(PlaceTree.of(after.topology())::isInMachine).toList()) {
            HarmChange local = singles.get(disks.name());
            if (local != null) {
                rest = rest.without(local.old().without(local.now()));
            }
        }
        return rest.isNone();
    }

    private boolean holdsOnlyDiskOfRemoteNodes(SharedStorage array) {
        List<String> disks = after.sbd().disks().value().orElse(List.of());
        boolean holdsDisk = disks.size() == 1 && array.luns().stream().anyMatch(lun -> lun.holds(disks.getFirst()));
        return holdsDisk && before.topology().named(SharedStorage.class, array.name()).isPresent()
                && after.nodes().of(Node.Kind.REMOTE).anyMatch(after.fencing()::isByDisk);
    }
}
