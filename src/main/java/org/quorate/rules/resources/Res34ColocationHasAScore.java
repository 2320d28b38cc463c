package org.quorate.rules.resources;

import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.model.ColocationConstraint;
import org.quorate.model.Score;
import org.quorate.model.edit.Edit;
import org.quorate.rules.BuiltInRule;
import org.quorate.rules.Problem;
import org.quorate.rules.Remedy;
import org.quorate.rules.RequiredInputs;

final class Res34ColocationHasAScore extends BuiltInRule {

    Res34ColocationHasAScore() {
        super(declare("RES-34").inputs(RequiredInputs.CIB.only()));
    }

    @Override
    public Stream<Problem> check(Facts facts) {
        return facts.topology().all(ColocationConstraint.class)
                .filter(each -> each.score().filter(score -> !score.text().equals("0")).isEmpty())
                .map(each -> problem(facts, each));
    }

    /// A score of 0 may be there to switch the constraint off.
    private static Problem problem(Facts facts, ColocationConstraint colocation) {
        Problem problem = Problem.of("Colocation constraint %s has %s, so %s and %s can run on different nodes."
                .formatted(colocation.name(),
                        colocation.score().isEmpty() ? "no score" : "score 0", colocation.resource(), colocation.with()), colocation.id())
                .withCase(colocation.score().isEmpty() ? "no-score" : "zero").at("score");
        Edit tie = Remedy.change("Colocate %s with %s, with score INFINITY"
                .formatted(colocation.resource(), colocation.with()), colocation.id(),
                ColocationConstraint.class, each -> each.withScore(Optional.of(Score.INFINITY)));
        // A mandatory colocation of a clone's member (RES-04) can abort the scheduler. Source: crm_simulate 2.1.5
        boolean namesMember = colocation.resources().stream().anyMatch(name -> facts.resources().cloneOf(name).isPresent());
        return colocation.score().isEmpty() && !namesMember ? problem.fix(tie) : problem.choice(tie);
    }
}
