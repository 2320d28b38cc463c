package org.quorate.analysis.effective;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.model.Cluster;
import org.quorate.model.ElementId;
import org.quorate.model.NvSet;
import org.quorate.model.Resource;
import org.quorate.model.Topology;

/// An option to which several sets of the same score give different values. Pacemaker 2.1.5 takes the last.
///
/// @param where in words: `the resource defaults`
/// @param owner empty: the cluster
public record Tie(String option, String where, Optional<ElementId> owner) {

    public static List<Tie> in(Topology topology) {
        Cluster cluster = topology.cluster();
        Stream<Tie> ofResources = topology.all(Resource.class).flatMap(resource -> Stream.concat(
                in(resource.instanceAttributes(), "the parameters of " + resource.name(), Optional.of(resource.id())),
                in(resource.metaAttributes(), "the meta attributes of " + resource.name(), Optional.of(resource.id()))));
        return Stream.of(in(cluster.properties(), "the cluster properties", Optional.empty()),
                in(cluster.resourceDefaults(), "the resource defaults", Optional.empty()),
                in(cluster.operationDefaults(), "the operation defaults", Optional.empty()), ofResources).flatMap(ties -> ties).toList();
    }

    private static Stream<Tie> in(List<NvSet> sets, String where, Optional<ElementId> owner) {
        return NvSet.ties(sets).stream().map(option -> new Tie(option, where, owner));
    }
}
