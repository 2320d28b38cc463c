package org.quorate.simulate.explain;

import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.quorate.model.Score;
import org.quorate.simulate.schedule.NodeScore;
import org.quorate.simulate.schedule.NodeScore.Availability;
import org.quorate.simulate.schedule.ScoreOrigin;
import org.quorate.simulate.schedule.ScoreTerm;
import org.quorate.text.Count;
import org.quorate.text.Names;

/// Describes why nodes are not eligible: `node1 is offline; location constraint ban-2 excludes node2`.
final class Exclusions {

    private static final int NAMED = 2;

    private Exclusions() {
    }

    /// Nodes with equal causes share a clause.
    ///
    /// @param origin of the lowest term; empty: the score is not negative
    private record Cause(Optional<ScoreOrigin> origin, Optional<String> resource, Availability availability) {
    }

    /// Returns clauses for the nodes that are not eligible, except those whose type can never run the resource.
    static Optional<String> of(List<NodeScore> nodes) {
        String clauses = nodes.stream()
                .filter(node -> !node.isEligible() && node.terms().stream().noneMatch(term -> term.origin() == ScoreOrigin.NODE_KIND))
                .collect(Collectors.groupingBy(Exclusions::cause, LinkedHashMap::new, Collectors.toList())).entrySet().stream()
                .map(same -> clause(same.getKey(), same.getValue())).collect(Collectors.joining("; "));
        return Optional.of(clauses).filter(text -> !text.isEmpty());
    }

    /// Returns the constraints that exclude nodes which are online.
    static List<String> constraints(List<NodeScore> nodes) {
        return nodes.stream().filter(node -> node.availability() == Availability.ONLINE && node.total().orElse(0) < 0)
                .filter(node -> node.terms().stream().noneMatch(term -> term.origin() == ScoreOrigin.NODE_KIND))
                .flatMap(node -> lowest(node).flatMap(ScoreTerm::constraint).stream()).distinct().toList();
    }

    static boolean isLeftOnRequest(NodeScore node) {
        return cause(node).origin().equals(Optional.of(ScoreOrigin.MOVE));
    }

    private static Cause cause(NodeScore node) {
        if (node.total().isEmpty()) {
            return new Cause(Optional.of(ScoreOrigin.OPT_IN), Optional.empty(), Availability.ONLINE);
        }
        return lowest(node).filter(_ -> node.total().orElse(0) < 0 && !isOnlyUnavailable(node))
                .map(term -> new Cause(Optional.of(term.origin()), term.resource(), Availability.ONLINE))
                .orElseGet(() -> new Cause(Optional.empty(), Optional.empty(), node.availability()));
    }

    /// Whether the node's state is the only obstacle. The scheduler also gives such a node -INFINITY for clones and for dependents.
    static boolean isOnlyUnavailable(NodeScore node) {
        return node.availability() != Availability.ONLINE && node.total().isPresent() && node.terms().stream()
                .filter(term -> term.origin() != ScoreOrigin.UNAVAILABLE && term.origin() != ScoreOrigin.DEPENDENT)
                .mapToInt(ScoreTerm::score).reduce(0, Score::add) >= 0;
    }

    /// Skips the members and connections behind a dependent, if the constraint that brings in their scores has a negative term itself.
    private static Optional<ScoreTerm> lowest(NodeScore node) {
        boolean hasConstraint = node.terms().stream()
                .anyMatch(term -> term.origin() == ScoreOrigin.DEPENDENT && term.score() < 0 && term.constraint().isPresent());
        return node.terms().stream()
                .filter(term -> !hasConstraint || term.origin() != ScoreOrigin.DEPENDENT || term.constraint().isPresent())
                .flatMap(ScoreTerm::parts).min(Comparator.comparingInt(ScoreTerm::score));
    }

    private static String clause(Cause cause, List<NodeScore> nodes) {
        String names = NodeNames.of(nodes);
        if (cause.origin().isEmpty()) {
            String are = Count.form(nodes.size(), " is ", " are ");
            return names + switch (cause.availability()) {
                case OFFLINE -> are + "offline";
                case STANDBY -> are + "in standby";
                case MAINTENANCE -> are + "in maintenance";
                case ONLINE -> Count.form(nodes.size(), " lacks", " lack") + " free capacity";
            };
        }
        List<String> constraints = nodes.stream().flatMap(node -> lowest(node).flatMap(ScoreTerm::constraint).stream()).distinct().toList();
        String other = cause.resource().orElse("another resource");
        return switch (cause.origin().get()) {
            case LOCATION -> locations(constraints) + Count.form(constraints.size(), " excludes ", " exclude ") + names;
            case OPT_IN -> "no location constraint allows %s (symmetric-cluster=false)".formatted(names);
            case COLOCATION -> "the colocation with %s%s excludes %s".formatted(other, details(constraints, nodes), names);
            case DEPENDENT -> "the dependent %s%s excludes %s".formatted(other, details(constraints, List.of()), names);
            case INSTANCE_LIMIT -> "other instances occupy " + names;
            default -> cause.origin().get().noun() + " excludes " + names;
        };
    }

    /// Names the colocation constraints, unless a group implies them. A finite score is given, because few expect it to exclude a node.
    private static String details(List<String> constraints, List<NodeScore> nodes) {
        if (constraints.isEmpty()) {
            return "";
        }
        List<Integer> scores = nodes.stream().flatMap(node -> lowest(node).stream()).map(ScoreTerm::score).distinct().toList();
        String score = scores.size() == 1 && scores.getFirst() > -Score.LIMIT ? ", score " + scores.getFirst() : "";
        return " (%s%s)".formatted(Names.listed(constraints, NAMED), score);
    }

    /// Returns `location constraint a`, `location constraints a and b` or `7 location constraints`.
    static String locations(List<String> constraints) {
        return constraints.size() > NAMED ? Count.of(constraints.size(), "location constraint")
                : Count.form(constraints.size(), "location constraint ", "location constraints ") + Names.listed(constraints);
    }
}
