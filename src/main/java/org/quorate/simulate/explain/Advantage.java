package org.quorate.simulate.explain;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.model.Score;
import org.quorate.simulate.schedule.NodeScore;
import org.quorate.simulate.schedule.ScoreOrigin;
import org.quorate.simulate.schedule.ScoreTerm;
import org.quorate.text.Count;
import org.quorate.text.Names;

/// Finds the terms that favour one node over another.
final class Advantage {

    private static final int NAMED = 2;

    private record Factor(ScoreOrigin origin, Optional<String> constraint, Optional<String> resource) {
    }

    private final NodeScore chosen;
    private final List<Factor> factors;

    Advantage(NodeScore chosen, NodeScore rival) {
        this.chosen = chosen;
        Map<Factor, Long> differences = new LinkedHashMap<>();
        chosen.parts().forEach(term -> differences.merge(factor(term), (long) term.score(), Long::sum));
        rival.parts().forEach(term -> differences.merge(factor(term), (long) -term.score(), Long::sum));
        Map<ScoreOrigin, Long> balance = differences.entrySet().stream()
                .collect(Collectors.groupingBy(each -> each.getKey().origin(), Collectors.summingLong(Map.Entry::getValue)));
        factors = differences.entrySet().stream().filter(each -> each.getValue() > 0).map(Map.Entry::getKey)
                .filter(factor -> balance.getOrDefault(factor.origin(), 0L) > 0).toList();
    }

    private Factor factor(ScoreTerm term) {
        return term.origin() == ScoreOrigin.STICKINESS ? new Factor(ScoreOrigin.STICKINESS, Optional.empty(), Optional.empty())
                : new Factor(term.origin(), term.constraint(), term.resource());
    }

    Ground ground() {
        if (factors.stream().anyMatch(factor -> factor.origin() == ScoreOrigin.LOCATION)) {
            return Ground.LOCATION;
        }
        return factors.size() == 1 && factors.getFirst().origin() == ScoreOrigin.STICKINESS ? Ground.STICKINESS : Ground.HIGHEST_SCORE;
    }

    /// Returns the score that the chosen node would have without stickiness.
    int withoutStickiness() {
        return chosen.parts().filter(term -> term.origin() != ScoreOrigin.STICKINESS).mapToInt(ScoreTerm::score).reduce(0, Score::add);
    }

    /// Returns ` because of location constraint a and stickiness`, or nothing.
    String because() {
        List<String> nouns = factors.stream().map(Factor::origin).distinct().sorted().map(this::noun).toList();
        return nouns.isEmpty() ? "" : " because of " + Names.listed(nouns);
    }

    private String noun(ScoreOrigin origin) {
        List<String> resources = of(origin).flatMap(factor -> factor.resource().stream()).distinct().toList();
        return switch (origin) {
            case LOCATION -> Exclusions.locations(of(origin).flatMap(factor -> factor.constraint().stream()).distinct().toList());
            case COLOCATION -> "the colocation with " + Names.listed(resources, NAMED);
            case DEPENDENT -> Count.form(resources.size(), "the dependent ", "the dependents ") + Names.listed(resources, NAMED);
            default -> origin.noun();
        };
    }

    private Stream<Factor> of(ScoreOrigin origin) {
        return factors.stream().filter(factor -> factor.origin() == origin);
    }
}
