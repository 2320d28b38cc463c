package org.quorate.simulate.explain;

import java.util.List;
import org.quorate.model.Score;
import org.quorate.simulate.schedule.ScoreOrigin;
import org.quorate.simulate.schedule.ScoreTerm;

/// The part of a score that comes from one source.
///
/// @param terms of all nodes in the row, each once
public record ScoreCell(int score, List<ScoreTerm> terms) {

    public ScoreCell {
        terms = List.copyOf(terms);
    }

    public String text() {
        return Score.of(score).text();
    }

    /// Returns the names of the constraints that contribute.
    public List<String> constraints() {
        return terms.stream().flatMap(term -> term.constraint().stream()).distinct().toList();
    }

    /// Describes a term and its score: `Colocation with db (web-with-db): -INFINITY`.
    public static String describe(ScoreTerm term) {
        String constraint = term.constraint().map(" (%s)"::formatted).orElse("");
        String noun = term.origin().noun();
        String origin = term.resource().map(other -> switch (term.origin()) {
            case DEPENDENT -> "Dependent " + other;
            case COLOCATION -> "Colocation with " + other;
            default -> "From %s of %s".formatted(noun, other);
        }).orElseGet(() -> term.origin() == ScoreOrigin.LOCATION ? "Location constraint" : "From " + noun);
        return "%s%s: %s".formatted(origin, constraint, Score.of(term.score()).text());
    }
}
