package org.quorate.simulate.safety;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import org.quorate.analysis.Facts;
import org.quorate.analysis.LongWork;
import org.quorate.analysis.OwnerConflicts;
import org.quorate.analysis.Part;
import org.quorate.simulate.sweep.SingleFailures;
import org.quorate.simulate.sweep.SweepResult.Failure;

/// Compares the impact of each single failure, to detect a change that only moves an impact elsewhere.
final class WorseFailures {

    private WorseFailures() {
    }

    static List<Price> between(Facts before, Facts after, BooleanSupplier cancelled) {
        if (OwnerConflicts.of(after).count() > OwnerConflicts.of(before).count()) {
            return List.of(new Price(Price.Kind.WORSE_FAILURE, "Conflicting resources could run on one node after a failover."));
        }
        boolean isNoWorse = LongWork.monitored(cancelled::getAsBoolean, () -> isNoWorse(before, after));
        return isNoWorse ? List.of() : List.of(new Price(Price.Kind.WORSE_FAILURE, "Another single failure would have a worse impact."));
    }

    /// The failure of an object that the change adds must be harmless. The crashes of a clone's instances count as one failure.
    private static boolean isNoWorse(Facts before, Facts after) {
        Map<List<Part>, List<Failure>> earlier = SingleFailures.of(before).all().stream().collect(Collectors.groupingBy(Failure::failed));
        for (Failure later : SingleFailures.of(after).all()) {
            if (!later.isHarmless() && earlier.getOrDefault(later.failed(), List.of()).stream().noneMatch(each -> covers(each, later))) {
                return false;
            }
        }
        return true;
    }

    private static boolean covers(Failure earlier, Failure later) {
        if (!Set.copyOf(earlier.down()).containsAll(later.down())) {
            return false;
        }
        return !earlier.quorate() || (later.quorate() && Set.copyOf(earlier.unfenceable()).containsAll(later.unfenceable()));
    }
}
