package org.quorate.rules.network;

import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.corosync.CorosyncRefusals;
import org.quorate.rules.BuiltInRule;
import org.quorate.rules.GoalImpact;
import org.quorate.rules.Problem;

final class Net20OptionsFit extends BuiltInRule {

    Net20OptionsFit() {
        super(declare("NET-20").goalImpact(GoalImpact.SIMULATED));
    }

    @Override
    public Stream<Problem> check(Facts facts) {
        return CorosyncRefusals.of(facts)
                .map(refusal -> Problem.of("Corosync does not start: %s.".formatted(refusal.text())).at(refusal.option()));
    }
}
