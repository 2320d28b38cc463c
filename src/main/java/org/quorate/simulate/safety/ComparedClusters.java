package org.quorate.simulate.safety;

import java.util.Optional;
import org.quorate.analysis.Facts;
import org.quorate.finding.Finding;
import org.quorate.finding.Trait;
import org.quorate.model.Design;
import org.quorate.simulate.Placement;

/// A cluster before and after a change, both without a status.
record ComparedClusters(Facts before, Facts after) {

    static ComparedClusters asConfigured(CheckedDesign before, CheckedDesign after) {
        return new ComparedClusters(before.facts().withoutStatus(), after.facts().withoutStatus());
    }

    /// Returns the clusters after all maintenance and standby has ended, which can hide the effect of a change; empty if there is none.
    static Optional<ComparedClusters> resumed(CheckedDesign before, CheckedDesign after) {
        return resumed(before).map(facts -> new ComparedClusters(facts, resumed(after).orElseGet(after.facts()::withoutStatus)));
    }

    private static Optional<Facts> resumed(CheckedDesign checked) {
        Design design = checked.design();
        for (Finding finding : checked.allFindings()) {
            if (finding.has(Trait.ENDS_MAINTENANCE) && !finding.fixes().isEmpty()) {
                design = finding.fixes().getFirst().edit().apply(design);
            }
        }
        if (design.equals(checked.design())) {
            return Optional.empty();
        }
        return Optional.of(Facts.withoutFixes(design.topology().withOwnAgents(checked.facts().topology().ownAgents()), Optional.empty()));
    }

    /// Returns the clusters as they will be when they can fence. Until then, Pacemaker starts nothing.
    ComparedClusters startable() {
        return new ComparedClusters(Placement.startable(before), Placement.startable(after));
    }
}
