package org.quorate.rules.resources;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.nodes.Node;
import org.quorate.model.Bundle;
import org.quorate.model.Clone;
import org.quorate.model.ColocationConstraint;
import org.quorate.model.Resource;
import org.quorate.model.Score;
import org.quorate.model.edit.Edit;
import org.quorate.rules.BuiltInRule;
import org.quorate.rules.Coverage;
import org.quorate.rules.Problem;
import org.quorate.rules.Remedy;
import org.quorate.simulate.trial.PlacementTrials;

/// A constraint that names what is cloned instead of the clone places nothing, and one for the promoted role leaves the others alone.
final class Res33CloneFollowsOne extends BuiltInRule {

    Res33CloneFollowsOne() {
        super(declare("RES-33").coverage(Coverage.WARNINGS));
    }

    @Override
    public Stream<Problem> check(Facts facts) {
        PlacementTrials trials = PlacementTrials.of(facts);
        return facts.colocations().all().stream().filter(Res33CloneFollowsOne::tiesEveryInstance)
                .flatMap(each -> facts.resources().find(each.resource()).filter(Clone.class::isInstance).map(Clone.class::cast).stream()
                        .filter(clone -> runsSeveralTimes(facts, clone))
                        .flatMap(clone -> facts.resources().find(each.with()).filter(with -> runsOnce(facts, with)).stream()
                                .filter(_ -> trials.startNodes(clone).size() <= 1)
                                .map(with -> problem(facts, each, clone, with))));
    }

    private static boolean tiesEveryInstance(ColocationConstraint colocation) {
        return colocation.weight() >= Score.LIMIT && colocation.nodeAttribute().isEmpty()
                && colocation.role().filter(role -> !role.equals("Started")).isEmpty();
    }

    private static boolean runsSeveralTimes(Facts facts, Clone clone) {
        return facts.locations().allowed(clone).size() > 1 && clone.meta("clone-max").filter(max -> max.strip().matches("[01]")).isEmpty();
    }

    private static boolean runsOnce(Facts facts, Resource resource) {
        Resource whole = facts.resources().outermost(resource);
        return !(whole instanceof Clone) && !(whole instanceof Bundle);
    }

    private static Problem problem(Facts facts, ColocationConstraint colocation, Clone clone, Resource with) {
        Problem problem = Problem.of("Clone %s runs on only one node because it is colocated with %s.".formatted(clone.name(), with.name()),
                clone.id(), colocation.id())
                .because("%s requires every instance to run on the node of %s, so the other instances stay stopped."
                        .formatted(colocation.name(), with.name()));
        List<Node> ofWith = facts.locations().allowed(facts.resources().outermost(with));
        boolean fits = ofWith.stream().anyMatch(facts.locations().allowed(clone)::contains);
        boolean isPlain = facts.topology().find(colocation.id(), ColocationConstraint.class).filter(colocation::equals).isPresent();
        return fits && isPlain ? problem.fix(turnedRound(colocation)) : problem;
    }

    private static Edit turnedRound(ColocationConstraint colocation) {
        return Remedy.change("Colocate %s with %s instead".formatted(colocation.with(), colocation.resource()), colocation.id(),
                ColocationConstraint.class,
                each -> each.withResource(each.with()).withWith(each.resource()).withWithRole(Optional.empty()));
    }
}
