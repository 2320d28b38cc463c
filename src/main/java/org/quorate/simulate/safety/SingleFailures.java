package org.quorate.simulate.safety;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.function.BooleanSupplier;
import org.quorate.analysis.Facts;
import org.quorate.analysis.OwnerConflicts;
import org.quorate.analysis.Part;
import org.quorate.simulate.sweep.Sweep;
import org.quorate.simulate.sweep.SweepResult.Failure;
import org.quorate.simulate.whatif.WhatIf;
import org.quorate.simulate.whatif.placement.Engine;

/// The impact of each single failure, to detect a change that only moves an impact elsewhere.
record SingleFailures(Map<List<Part>, Failure> byPart) {

    static List<Price> worsened(Facts before, Facts after, BooleanSupplier cancelled) {
        if (OwnerConflicts.of(after).count() > OwnerConflicts.of(before).count()) {
            return List.of(new Price(Price.Kind.WORSE_FAILURE, "Conflicting resources could run on one node after a failover."));
        }
        SingleFailures earlier = before.keep(SingleFailures.class, () -> of(before, cancelled));
        boolean isNoWorse = of(after, cancelled).byPart.values().stream().allMatch(earlier::covers);
        return isNoWorse ? List.of() : List.of(new Price(Price.Kind.WORSE_FAILURE, "Another single failure would have a worse impact."));
    }

    /// The only place where the guard asks which single failures there are.
    private static SingleFailures of(Facts facts, BooleanSupplier cancelled) {
        Map<List<Part>, Failure> byPart = new LinkedHashMap<>();
        Sweep sweep = Sweep.of(facts, WhatIf.of(facts, Engine.BUILT_IN), false);
        sweep.run(1, (_, _) -> {}, cancelled).failures().forEach(failure -> byPart.put(failure.failed(), failure));
        if (cancelled.getAsBoolean()) {
            throw new CancellationException();
        }
        return new SingleFailures(byPart);
    }

    /// The failure of an object that the change adds must be harmless.
    private boolean covers(Failure later) {
        Failure earlier = byPart.get(later.failed());
        if (earlier == null) {
            return later.isHarmless();
        }
        if (!Set.copyOf(earlier.down()).containsAll(later.down())) {
            return false;
        }
        return !earlier.quorate() || (later.quorate() && Set.copyOf(earlier.unfenceable()).containsAll(later.unfenceable()));
    }
}
