package org.quorate.simulate.goal.search;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jgrapht.alg.util.UnionFind;
import org.quorate.analysis.Facts;
import org.quorate.analysis.agents.Prerequisite;
import org.quorate.analysis.resources.Resources;
import org.quorate.model.Constraint;
import org.quorate.model.LocationConstraint;
import org.quorate.model.Primitive;
import org.quorate.model.Resource;
import org.quorate.simulate.whatif.reach.ClientNeeds;

/// Groups the top-level resources that can affect each other's placement or recovery: through constraints, because one uses what
/// another provides, or because they compete for capacity.
final class Couplings {

    private final Resources resources;
    private final Map<String, Set<String>> groups = new HashMap<>();

    /// @param competitors sets of top-level resources that are coupled besides
    Couplings(Facts facts, List<List<String>> competitors) {
        resources = facts.resources();
        List<List<String>> links = new ArrayList<>(competitors);
        facts.topology().all(Constraint.class).filter(each -> !(each instanceof LocationConstraint))
                .forEach(constraint -> links.add(topLevel(constraint.resources().stream())));
        Stream.concat(Prerequisite.all(facts), Prerequisite.services(facts))
                .forEach(need -> links.add(topLevel(Stream.of(need.user().name(), need.bringer().name()))));
        facts.topology().all(Primitive.class)
                .forEach(each -> each.meta("container").ifPresent(container -> links.add(topLevel(Stream.of(each.name(), container)))));

        ClientNeeds needs = ClientNeeds.of(facts);
        facts.topology().all(Primitive.class).forEach(client -> needs.serversOf(client.name())
                .forEach(server -> links.add(topLevel(Stream.of(client.name(), server)))));
        Set<String> names = resources.topLevel().map(Resource::name).collect(Collectors.toSet());
        UnionFind<String> sets = new UnionFind<>(names);
        for (List<String> linked : links) {
            linked.forEach(name -> sets.union(linked.getFirst(), name));
        }
        for (String name : names) {
            Set<String> group = groups.computeIfAbsent(sets.find(name), _ -> new HashSet<>());
            group.add(name);
            groups.put(name, group);
        }
    }

    /// Returns the top-level resource around a resource, with all that are coupled to it.
    Set<String> of(String resource) {
        return resources.find(resource).map(found -> groups.get(resources.outermost(found).name())).orElse(Set.of());
    }

    private List<String> topLevel(Stream<String> references) {
        Stream<String> names = references.flatMap(name -> Stream.concat(Stream.of(name), resources.meant(name).stream()));
        return names.flatMap(name -> resources.find(name).stream()).map(found -> resources.outermost(found).name()).toList();
    }
}
