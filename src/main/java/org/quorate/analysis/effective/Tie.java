package org.quorate.analysis.effective;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.model.Cluster;
import org.quorate.model.ElementId;
import org.quorate.model.Nv;
import org.quorate.model.NvSet;
import org.quorate.model.Resource;
import org.quorate.model.Topology;

/// An option to which several sets of the same score give different values. Pacemaker 2.1.5 takes the last.
///
/// Source: lib/pengine/rules.c (`make_pairs`, `sort_pairs`); crm_simulate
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
        return options(sets).map(option -> new Tie(option, where, owner));
    }

    static Stream<String> options(List<NvSet> sets) {
        return sets.size() < 2 ? Stream.empty()
                : sets.stream().flatMap(set -> set.pairs().stream()).map(Nv::name).distinct()
                        .filter(name -> NvSet.holders(sets, name).stream()
                                .flatMap(at -> sets.get(at).pair(name).stream()).map(Nv::value).distinct().count() > 1);
    }

    /// The sets without the values that lose.
    static List<NvSet> decided(List<NvSet> sets) {
        List<NvSet> decided = new ArrayList<>(sets);
        options(sets).forEach(name -> NvSet.holders(sets, name).reversed().stream().skip(1).forEach(at -> decided.set(at,
                decided.get(at).withPairs(decided.get(at).pairs().stream().filter(pair -> !pair.name().equals(name)).toList()))));
        return List.copyOf(decided);
    }
}
