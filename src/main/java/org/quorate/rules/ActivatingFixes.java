package org.quorate.rules;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.quorate.finding.Finding;
import org.quorate.finding.Trait;

/// Identifies fixes that enable fencing or end maintenance. They are applied last, because the cluster then acts on every remaining error.
public final class ActivatingFixes {

    /// The order in which corrections are safe on a running cluster; most findings are equal in it.
    public static final Comparator<Finding> LAST =
            Comparator.comparingInt(finding -> finding.has(Trait.ENDS_MAINTENANCE) ? 2 : finding.has(Trait.ENABLES_FENCING) ? 1 : 0);

    private ActivatingFixes() {
    }

    /// Whether its remedy is one of these.
    public static boolean is(Finding finding) {
        return finding.has(Trait.ENABLES_FENCING) || finding.has(Trait.ENDS_MAINTENANCE);
    }

    /// The fence race, if it is still undecided after corrections that have switched fencing on.
    public static Optional<Finding> race(List<Correction> applied, List<Finding> left) {
        return applied.stream().noneMatch(correction -> correction.finding().has(Trait.ENABLES_FENCING)) ? Optional.empty()
                : left.stream().filter(finding -> finding.has(Trait.FENCE_RACE)).findFirst();
    }
}
