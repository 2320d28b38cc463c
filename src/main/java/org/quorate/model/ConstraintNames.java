package org.quorate.model;

import java.util.List;
import java.util.Optional;
import org.quorate.model.LocationConstraint.Named;
import org.quorate.model.LocationConstraint.OnNode;

/// The names that drops, links, remedies and pcs give a constraint: they are made of what it speaks of.
public final class ConstraintNames {

    private ConstraintNames() {
    }

    /// All that it could have been given. A constraint of the same shape has the same forms at the same places.
    public static List<String> of(Constraint constraint) {
        return switch (constraint) {
            case LocationConstraint at when at.subject() instanceof Named(String resource) -> at.place() instanceof OnNode on
                    ? List.of(location(resource, on), location(resource, on.node()))
                    : List.of(location(resource), onClusterNodes(resource));
            case ColocationConstraint pair -> {
                Score score = pair.score().orElse(Score.INFINITY);
                yield List.of(colocation(List.of(pair.resource(), pair.with()), score), colocation(pair.resource(), pair.with()),
                        colocation(List.of(pair.with(), pair.resource()), score));
            }
            case ColocationSetConstraint sets ->
                    List.of(colocation(ResourceSet.resources(sets.sets()), sets.score().orElse(Score.INFINITY)));
            case OrderConstraint pair -> List.of(mandatoryOrder(List.of(pair.first(), pair.then())), order(pair.first(), pair.then()));
            case OrderSetConstraint sets -> List.of(mandatoryOrder(ResourceSet.resources(sets.sets())));
            default -> List.of();
        };
    }

    /// Returns a new name for an edited constraint if its name was generated and no longer describes it.
    public static Optional<String> updated(Constraint before, Constraint after) {
        boolean isStale = of(before).contains(after.name()) && !of(after).contains(after.name());
        return of(after).stream().filter(_ -> isStale).findFirst();
    }

    public static String location(String resource) {
        return "location-" + resource;
    }

    public static String location(String resource, String node) {
        return location(resource) + "-" + node;
    }

    public static String location(String resource, OnNode place) {
        return location(resource, place.node()) + "-" + place.score().text();
    }

    public static String onClusterNodes(String resource) {
        return location(resource) + "-cluster-nodes";
    }

    public static String colocation(String resource, String with) {
        return "colocation-" + resource + "-" + with;
    }

    public static String colocation(List<String> resources, Score score) {
        return "colocation-" + String.join("-", resources) + "-" + score.text();
    }

    public static String order(String first, String then) {
        return "order-" + first + "-" + then;
    }

    public static String mandatoryOrder(List<String> resources) {
        return "order-" + String.join("-", resources) + "-mandatory";
    }
}
