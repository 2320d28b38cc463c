package org.quorate.simulate.schedule;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// One contribution to the score of an instance on a node.
///
/// @param constraint its name; empty if there is none, or if a group or guest node implies it
/// @param resource   the other resource of a colocation
/// @param role       the role that a colocation requires of its primary; UNKNOWN: any
/// @param mandatory  whether it comes from a colocation with the score INFINITY
/// @param causes     the dependent's own terms that this one passes on; empty: not recorded
public record ScoreTerm(ScoreOrigin origin, int score, Optional<String> constraint, Optional<String> resource, Role role,
        boolean mandatory, List<ScoreTerm> causes) {

    static ScoreTerm of(ScoreOrigin origin, int score, String constraint) {
        return new ScoreTerm(origin, score, Optional.of(constraint).filter(name -> !name.isEmpty()), Optional.empty(), Role.UNKNOWN, false,
                List.of());
    }

    static ScoreTerm of(ScoreOrigin origin, int score, Colocation via, List<ScoreTerm> causes) {
        Item other = origin == ScoreOrigin.DEPENDENT ? via.dependent() : via.primary();
        return new ScoreTerm(origin, score, Optional.of(via.id()).filter(name -> !name.isEmpty()), Optional.of(other.base),
                via.primaryRole(), via.score() >= Scores.INFINITY, causes);
    }

    ScoreTerm scaled(float factor) {
        return new ScoreTerm(origin, Scores.passedOn(factor, score), constraint, resource, role, mandatory, List.of());
    }

    /// Splits a dependent's term into its location constraints, its stickiness and the rest. Each part names the dependent.
    public Stream<ScoreTerm> parts() {
        return causes.isEmpty() ? Stream.of(this) : causes.stream().map(cause -> {
            ScoreTerm named = cause.origin == ScoreOrigin.LOCATION || cause.origin == ScoreOrigin.STICKINESS ? cause : this;
            return new ScoreTerm(named.origin, cause.score, named.constraint, resource, role, mandatory, List.of());
        });
    }
}
