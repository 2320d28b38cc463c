package org.quorate.compose.fencing;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.quorate.analysis.SbdFacts;
import org.quorate.compose.fencing.PlannedLevel.Setting;
import org.quorate.model.Design;
import org.quorate.model.Sbd;
import org.quorate.model.edit.Changes;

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
        if (wasUsed(FencingMethod.WATCHDOG) && !used.contains(FencingMethod.WATCHDOG)) {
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
        // A node that boots fast would otherwise rejoin before its fencing has ended.
        Sbd sbd = design.topology().cluster().sbd()
                .orElseGet(() -> new Sbd(List.of(), facts.isRunning() ? Map.of() : Map.of("SBD_DELAY_START", "yes"), Map.of()))
                .withDisks(level.disks());
        if (!isNew && level.get(Setting.TIMEOUT).equals(read.get(Setting.TIMEOUT))) {
            return with(design, sbd);
        }
        int timeout = Integer.parseInt(level.get(Setting.TIMEOUT).orElseThrow());
        if (level.method() == FencingMethod.SBD_DISK) {
            Map<String, Integer> header = new LinkedHashMap<>(sbd.header());
            header.put("watchdog", timeout);
            header.put("msgwait", 2 * timeout);
            return with(design, sbd.withHeader(header));
        }
        Sbd diskless = sbd.withHeader(Map.of())
                .withOptions(Changes.option(sbd.options(), "SBD_WATCHDOG_TIMEOUT", Optional.of(Integer.toString(timeout))));
        return Changes.property(with(design, diskless), facts.option(), Optional.of(2 * timeout + "s"));
    }

    private static Design with(Design design, Sbd sbd) {
        return Changes.cluster(design, cluster -> cluster.withSbd(Optional.of(sbd)));
    }
}
