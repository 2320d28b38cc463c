package org.quorate.rules.resources;

import java.util.Optional;
import org.quorate.analysis.Facts;
import org.quorate.model.Primitive;
import org.quorate.model.Resource;
import org.quorate.model.Score;

/// With how much a resource holds on to the node where it runs: a group with the sum of its members'.
final class Stickiness {

    static final String OPTION = "resource-stickiness";

    private Stickiness() {
    }

    static int of(Facts facts, Resource resource) {
        return facts.resources().primitives(resource).mapToInt(each -> written(facts, each).map(text -> new Score(text).orZero()).orElse(0))
                .reduce(0, Score::add);
    }

    /// As it is set for a primitive, for what it stands in, or for all.
    static Optional<String> written(Facts facts, Primitive primitive) {
        return facts.resources().inherited(primitive, OPTION, facts.topology().cluster().resourceDefaults());
    }

    static String words(int score) {
        return score >= Score.LIMIT ? "INFINITY" : Integer.toString(score);
    }
}
