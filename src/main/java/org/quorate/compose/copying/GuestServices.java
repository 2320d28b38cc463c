package org.quorate.compose.copying;

import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;
import org.quorate.analysis.Facts;
import org.quorate.analysis.constraints.Locations;
import org.quorate.analysis.nodes.Node;
import org.quorate.model.CibRule;
import org.quorate.model.ElementId;
import org.quorate.model.Group;
import org.quorate.model.LocationConstraint;
import org.quorate.model.Primitive;
import org.quorate.model.Resource;

/// Finds the services that belong to some guest nodes: location constraints place them there by name, and nowhere else.
///
/// @param guests the names of the guest nodes
@NullMarked
record GuestServices(Facts facts, Set<String> guests) {

    /// Uses the guest nodes among some objects.
    static GuestServices among(Facts facts, Set<ElementId> ids) {
        return new GuestServices(facts, facts.nodes().of(Node.Kind.GUEST).filter(node -> ids.contains(node.element())).map(Node::name)
                .collect(Collectors.toSet()));
    }

    /// Returns the outermost resources, with their colocated dependents.
    Set<ElementId> ids() {
        if (guests.isEmpty()) {
            return Set.of();
        }
        return facts.resources().topLevel()
                .filter(resource -> isPlacedThere(resource)
                        || facts.colocations().followed(resource).stream().anyMatch(this::isPlacedThere))
                .map(Resource::id).collect(Collectors.toSet());
    }

    private boolean isPlacedThere(Resource resource) {
        Locations locations = facts.locations();
        boolean hasOneInstance = resource instanceof Primitive || resource instanceof Group;
        return locations.of(resource).stream().anyMatch(this::namesGuest)
                && (areGuests(locations.allowed(resource)) || (hasOneInstance && areGuests(locations.preferred(resource))));
    }

    private boolean areGuests(List<Node> nodes) {
        return !nodes.isEmpty() && nodes.stream().map(Node::name).allMatch(guests::contains);
    }

    private boolean namesGuest(LocationConstraint location) {
        if (location.place() instanceof LocationConstraint.OnNode on) {
            return guests.contains(on.node());
        }
        return location.rules().stream().flatMap(rule -> rule.expressions().stream())
                .anyMatch(expression -> expression instanceof CibRule.NodeExpression test && test.attribute().equals("#uname")
                        && test.value().filter(guests::contains).isPresent());
    }
}
