package org.quorate.compose.drop;

import java.util.List;
import java.util.Optional;
import org.quorate.compose.DesignOrigin;
import org.quorate.compose.Draft;
import org.quorate.compose.Offer;
import org.quorate.compose.Verdict;
import org.quorate.model.ClusterNode;
import org.quorate.model.Distribution;
import org.quorate.model.DistributionDefaults;
import org.quorate.model.TargetVersions;
import org.quorate.model.Topology;
import org.quorate.model.edit.Assumed;

/// Gives a design that is drawn from nothing the default distribution, with its first cluster node. Imported nodes get no such guess.
public final class FirstDistribution {

    private FirstDistribution() {
    }

    /// Returns the distribution that the first cluster node will get; empty if it gets none, or exists already.
    public static Optional<Distribution> expected(Topology topology) {
        boolean isSettled = hasNodes(topology) || DesignOrigin.isImported(topology) || !topology.target().equals(TargetVersions.NONE);
        return isSettled ? Optional.empty() : Distribution.find(DistributionDefaults.defaultId());
    }

    static Verdict added(Draft draft, Verdict verdict) {
        return expected(draft.topology()).isEmpty() || verdict.choices().isEmpty() ? verdict
                : new Verdict.Offers(verdict.choices().stream().map(offer -> added(draft, offer)).toList());
    }

    private static Offer added(Draft draft, Offer offer) {
        if (!hasNodes(offer.edit().apply(draft.design()).topology())) {
            return offer;
        }
        Distribution usual = expected(draft.topology()).orElseThrow();
        DistributionDefaults defaults = new DistributionDefaults(Optional.of(usual));
        return new Offer(offer.clauses(), offer.edit().completed((_, after) -> defaults.applyTo(after)), offer.shows())
                .assuming(List.of(new Assumed("distribution", usual.title())));
    }

    private static boolean hasNodes(Topology topology) {
        return topology.all(ClusterNode.class).findAny().isPresent();
    }
}
