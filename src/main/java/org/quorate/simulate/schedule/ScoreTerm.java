package org.quorate.simulate.schedule;

import java.util.Optional;

/// One contribution to the score of an instance on a node.
///
/// @param constraint its name; empty if there is none, or if a group or guest node implies it
/// @param resource   the other resource of a colocation
/// @param role       the role that a colocation requires of its primary; UNKNOWN: any
/// @param mandatory  whether it comes from a colocation with the score INFINITY
public record ScoreTerm(ScoreOrigin origin, int score, Optional<String> constraint, Optional<String> resource, Role role,
        boolean mandatory) {

    static ScoreTerm of(ScoreOrigin origin, int score, String constraint) {
        return new ScoreTerm(origin, score, Optional.of(constraint).filter(name -> !name.isEmpty()), Optional.empty(), Role.UNKNOWN, false);
    }

    static ScoreTerm of(ScoreOrigin origin, int score, Colocation via) {
        Item other = origin == ScoreOrigin.DEPENDENT ? via.dependent() : via.primary();
        return new ScoreTerm(origin, score, Optional.of(via.id()).filter(name -> !name.isEmpty()), Optional.of(other.base),
                via.primaryRole(), via.score() >= Scores.INFINITY);
    }
}
