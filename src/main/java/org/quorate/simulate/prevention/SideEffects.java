package org.quorate.simulate.prevention;

import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BooleanSupplier;
import org.quorate.analysis.Facts;
import org.quorate.analysis.OwnerConflicts;
import org.quorate.analysis.Part;
import org.quorate.simulate.sweep.Sweep;
import org.quorate.simulate.sweep.SweepResult.Failure;
import org.quorate.simulate.whatif.WhatIf;
import org.quorate.simulate.whatif.placement.Engine;

/// Whether a change only moves harm elsewhere: no single failure may do more of it than before, and no further resources may conflict.
final class SideEffects {

    private final Trouble trouble;
    private final BooleanSupplier cancelled;
    private Map<List<Part>, Failure> before = Map.of();

    SideEffects(Trouble trouble, BooleanSupplier cancelled) {
        this.trouble = trouble;
        this.cancelled = cancelled;
    }

    boolean isHarmlessElsewhere(Facts changed, WhatIf whatIf) {
        if (OwnerConflicts.of(changed).count() > OwnerConflicts.of(trouble.facts()).count()) {
            return false;
        }
        if (before.isEmpty()) {
            before = failures(trouble.facts(), WhatIf.of(trouble.facts(), Engine.BUILT_IN));
        }
        return failures(changed, whatIf).values().stream().allMatch(this::isNoWorse);
    }

    private Map<List<Part>, Failure> failures(Facts of, WhatIf whatIf) {
        Map<List<Part>, Failure> failures = new LinkedHashMap<>();
        Sweep.of(of, whatIf, false).run(1, (_, _) -> { }, cancelled).failures().forEach(failure -> failures.put(failure.failed(), failure));
        return failures;
    }

    /// what the change has added must do no harm when it fails
    private boolean isNoWorse(Failure after) {
        Failure same = before.get(after.failed());
        if (same == null) {
            return after.isHarmless();
        }
        Set<String> lost = new HashSet<>(same.down());
        Set<String> unfenceable = new HashSet<>(same.unfenceable());
        return (after.quorate() || !same.quorate()) && lost.containsAll(after.down()) && (!same.quorate() || unfenceable.containsAll(after.unfenceable()));
    }
}
