package org.quorate.rules.resources;

import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.model.ColocationConstraint;
import org.quorate.model.Resource;
import org.quorate.model.Score;
import org.quorate.rules.BuiltInRule;
import org.quorate.rules.Coverage;
import org.quorate.rules.Problem;
import org.quorate.simulate.trial.PlacementTrials;

/// Two that are to stand apart, and stay where they are when a failure has brought them together.
final class Res37ApartAgain extends BuiltInRule {

    Res37ApartAgain() {
        super(declare("RES-37").coverage(Coverage.WARNINGS));
    }

    @Override
    public Stream<Problem> check(Facts facts) {
        PlacementTrials trials = PlacementTrials.of(facts);
        return facts.colocations().constraints().stream().filter(each -> each.weight() < 0 && each.weight() > -Score.LIMIT)
                .flatMap(each -> problem(facts, each).filter(_ -> stayTogether(facts, trials, each)).stream());
    }

    private static boolean stayTogether(Facts facts, PlacementTrials trials, ColocationConstraint apart) {
        Optional<Resource> dependent = facts.resources().find(apart.resource());
        Optional<Resource> primary = facts.resources().find(apart.with());
        return dependent.isPresent() && primary.isPresent() && trials.stayTogether(dependent.get(), primary.get()).orElse(true);
    }

    /// At the same strength the dependent one moves away, and the other one stays: so crm_simulate 2.1.5.
    private static Optional<Problem> problem(Facts facts, ColocationConstraint apart) {
        boolean parts = stickiness(facts, apart.resource()) <= -apart.weight() || stickiness(facts, apart.with()) < -apart.weight();
        return parts ? Optional.empty() : Optional.of(Problem
                .of("%s and %s stay on one node after a failover: their stickiness overrides the score %d of %s."
                        .formatted(apart.resource(), apart.with(), apart.weight(), apart.name()), apart.id()).at("score")
                .because("The stickiness of %s is %s, and that of %s is %s (summed over group members).".formatted(apart.resource(),
                        Stickiness.words(stickiness(facts, apart.resource())), apart.with(),
                        Stickiness.words(stickiness(facts, apart.with())))));
    }

    private static int stickiness(Facts facts, String name) {
        return facts.resources().find(name).map(resource -> Stickiness.of(facts, resource)).orElse(0);
    }
}
