package org.quorate.compose.fencing;

import java.util.Optional;
import java.util.Set;
import org.quorate.analysis.fencing.SbdFacts;
import org.quorate.compose.fencing.PlannedLevel.Setting;
import org.quorate.fencing.SbdDefaults;
import org.quorate.model.Design;
import org.quorate.model.edit.Changes;
import org.quorate.simulate.fencing.SbdSetup;

/// Writes the settings of SBD, which apply to the whole cluster.
///
/// Source: sbd(8); Pacemaker Explained, `stonith-watchdog-timeout`
final class SbdWriter {

    private final FencingSetup setup;
    private final ExistingFencing existing;
    private final SbdFacts facts;
    private final Set<FencingMethod> used;

    /// @param used the methods that any node uses afterwards
    SbdWriter(FencingSetup setup, Set<FencingMethod> used) {
        this.setup = setup;
        this.used = used;
        existing = setup.existing();
        facts = existing.facts().sbd();
    }

    Design write(Design design) {
        Design written = design;
        // The property can be set although no level uses the watchdog. Beside disks, it is unsafe (FEN-41).
        boolean addsDisks = used.contains(FencingMethod.SBD_DISK) && !wasUsed(FencingMethod.SBD_DISK);
        if ((wasUsed(FencingMethod.WATCHDOG) || addsDisks) && !used.contains(FencingMethod.WATCHDOG)) {
            written = Changes.property(written, facts.option(), Optional.empty());
        }
        if ((wasUsed(FencingMethod.WATCHDOG) || wasUsed(FencingMethod.SBD_DISK)) && used.stream().noneMatch(FencingMethod::isSbd)) {
            written = Changes.cluster(written, cluster -> cluster.withSbd(Optional.empty()));
        }
        for (PlannedLevel level : setup.levels()) {
            if (level.method().isSbd() && used.contains(level.method())) {
                written = configured(written, level);
            }
        }
        return written;
    }

    private boolean wasUsed(FencingMethod method) {
        return existing.nodes().stream().anyMatch(node -> !existing.of(node).devices(method).isEmpty());
    }

    private Design configured(Design design, PlannedLevel level) {
        PlannedLevel read = existing.level(level.method(), setup.nodes());
        boolean isNew = !wasUsed(level.method());
        if (!isNew && level.equals(read)) {
            return design;
        }
        Design withDisks = SbdSetup.change(design, existing.facts(), sbd -> sbd.withDisks(level.disks()));
        if (!isNew && level.get(Setting.TIMEOUT).equals(read.get(Setting.TIMEOUT))) {
            return withDisks;
        }
        int timeout = Integer.parseInt(level.get(Setting.TIMEOUT).orElseThrow());
        return level.method() == FencingMethod.WATCHDOG ? SbdSetup.diskless(withDisks, existing.facts(), timeout)
                : SbdSetup.change(withDisks, existing.facts(), sbd -> SbdDefaults.withHeader(sbd, timeout));
    }
}
