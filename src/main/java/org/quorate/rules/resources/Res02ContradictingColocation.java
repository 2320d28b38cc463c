package org.quorate.rules.resources;

import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.constraints.Colocations;
import org.quorate.model.Score;
import org.quorate.rules.BuiltInRule;
import org.quorate.rules.FixExemption;
import org.quorate.rules.GoalImpact;
import org.quorate.rules.Problem;
import org.quorate.rules.Remedy;

final class Res02ContradictingColocation extends BuiltInRule {

    Res02ContradictingColocation() {
        super(declare("RES-02").goalImpact(GoalImpact.SIMULATED).fixExemption(FixExemption.LIFTS_REPORTED_BAN));
    }

    @Override
    public Stream<Problem> check(Facts facts) {
        Colocations colocations = facts.colocations();
        return colocations.constraints().stream()
                .filter(each -> each.weight() <= -Score.LIMIT && colocations.areTied(each.resource(), each.with()))
                .map(each -> Problem.of("%s and %s must run both on the same node and on different nodes."
                        .formatted(each.resource(), each.with()), each.id())
                        .because("%s separates them and contradicts their colocation, so one of them never starts.".formatted(each.name()))
                        .fix(Remedy.remove(each)));
    }
}
