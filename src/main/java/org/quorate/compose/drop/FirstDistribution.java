package org.quorate.compose.drop;

import java.util.List;
import java.util.Optional;
import org.quorate.compose.DesignOrigin;
import org.quorate.compose.Draft;
import org.quorate.compose.Offer;
import org.quorate.compose.Verdict;
import org.quorate.model.ClusterNode;
import org.quorate.model.Design;
import org.quorate.model.Distribution;
import org.quorate.model.DistributionDefaults;
import org.quorate.model.TargetVersions;
import org.quorate.model.edit.Assumed;

/// Gives a design that is drawn from nothing the default distribution, with its first cluster node. Imported nodes get no such guess.
final class FirstDistribution {

    private FirstDistribution() {
    }

    static Verdict added(Draft draft, Verdict verdict) {
        boolean isSettled = hasNodes(draft.design()) || DesignOrigin.isImported(draft.topology())
                || !draft.topology().target().equals(TargetVersions.NONE);
        return isSettled || verdict.choices().isEmpty() ? verdict
                : new Verdict.Offers(verdict.choices().stream().map(offer -> added(draft, offer)).toList());
    }

    private static Offer added(Draft draft, Offer offer) {
        if (!hasNodes(offer.edit().apply(draft.design()))) {
            return offer;
        }
        Distribution usual = Distribution.find(DistributionDefaults.defaultId()).orElseThrow();
        DistributionDefaults defaults = new DistributionDefaults(Optional.of(usual));
        return new Offer(offer.clauses(), offer.edit().completed((_, after) -> defaults.applyTo(after)), offer.shows())
                .assuming(List.of(new Assumed("distribution", usual.title())));
    }

    private static boolean hasNodes(Design design) {
        return design.topology().all(ClusterNode.class).findAny().isPresent();
    }
}
