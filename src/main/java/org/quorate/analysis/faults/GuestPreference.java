package org.quorate.analysis.faults;

import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.quorate.analysis.Facts;
import org.quorate.analysis.nodes.Node;
import org.quorate.model.LocationConstraint;
import org.quorate.model.Resource;

/// A resource prefers only guest nodes, but can also start on nodes that may lack its software and data.
///
/// @param strays the other eligible nodes; never empty
public record GuestPreference(List<Node> preferred, List<Node> strays) {

    public static Optional<GuestPreference> of(Facts facts, Resource resource) {
        if (facts.resources().primitives(resource).anyMatch(facts::runsOnClusterNodesOnly)) {
            return Optional.empty();
        }
        List<Node> preferred = facts.locations().preferred(resource);
        if (preferred.isEmpty() || preferred.stream().anyMatch(node -> node.kind() != Node.Kind.GUEST)) {
            return Optional.empty();
        }
        Set<String> intended = new HashSet<>(preferred.stream().map(Node::name).toList());
        // An exclusive constraint allows its node on purpose, whatever its score.
        for (LocationConstraint each : facts.locations().of(resource)) {
            if (each.discovery().equals(Optional.of("exclusive")) && each.place() instanceof LocationConstraint.OnNode on) {
                intended.add(on.node());
            }
        }
        List<Node> places = facts.colocations().places(resource, facts.locations());
        List<Node> strays = places.stream().filter(node -> !intended.contains(node.name())).toList();
        // A preference that a colocation overrules does not show where the resource is meant to run.
        boolean isOverruled = strays.size() == places.size();
        return strays.isEmpty() || isOverruled ? Optional.empty() : Optional.of(new GuestPreference(preferred, strays));
    }

    public boolean isStray(String node) {
        return strays.stream().anyMatch(each -> each.name().equals(node));
    }
}
