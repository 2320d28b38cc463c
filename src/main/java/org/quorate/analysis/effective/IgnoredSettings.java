package org.quorate.analysis.effective;

import java.util.List;
import org.quorate.analysis.software.ClusterSoftware;
import org.quorate.model.Cluster;
import org.quorate.model.Nv;
import org.quorate.model.NvSet;
import org.quorate.model.OptionHistory;
import org.quorate.model.OptionHistory.Kind;
import org.quorate.model.Resource;
import org.quorate.model.Topology;

/// Removes the cluster properties and meta attributes that have no effect in the cluster's Pacemaker version.
public record IgnoredSettings(ClusterSoftware software) {

    public Topology removedFrom(Topology topology) {
        if (!software.pacemaker().isKnown()) {
            return topology;
        }
        Cluster cluster = topology.cluster();
        List<Resource> changed = topology.all(Resource.class).filter(each -> hasIgnored(Kind.META, each.metaAttributes()))
                .map(each -> each.withMetaAttributes(effective(Kind.META, each.metaAttributes()))).toList();
        return topology.withElements(changed.isEmpty() ? topology.elements() : topology.elements().with(changed))
                .withCluster(cluster.withProperties(effective(Kind.PROPERTY, cluster.properties()))
                        .withResourceDefaults(effective(Kind.META, cluster.resourceDefaults())));
    }

    private boolean hasIgnored(Kind kind, List<NvSet> sets) {
        return !sets.isEmpty() && !effective(kind, sets).equals(sets);
    }

    private List<NvSet> effective(Kind kind, List<NvSet> sets) {
        return sets.stream().map(set -> set.withPairs(set.pairs().stream().filter(pair -> !isIgnored(kind, pair, sets)).toList())).toList();
    }

    private boolean isIgnored(Kind kind, Nv pair, List<NvSet> sets) {
        return OptionHistory.missingIn(software.pacemaker(), kind, pair.name(), pair.text().orElse("")).filter(entry -> {
            boolean isDeployedTooEarly = software.isDeployed() && entry.isTooNewFor(software.pacemaker());
            if (entry.equivalent().isEmpty()) {
                // a cluster that has a later feature in its CIB may have a backport of it
                return !isDeployedTooEarly;
            }
            // exports and Pacemaker's schema upgrade write the equivalent, unless that is set too
            return isDeployedTooEarly || (entry.isOtherName() && NvSet.names(sets, entry.equivalent().get()));
        }).isPresent();
    }
}
