package org.quorate.rules.operation;

import java.util.stream.Stream;
import org.quorate.agents.RuntimeWriters;
import org.quorate.analysis.Facts;
import org.quorate.model.LocationConstraint;
import org.quorate.rules.BuiltInRule;
import org.quorate.rules.GoalImpact;
import org.quorate.rules.Problem;

final class Ops08DrbdIsInSync extends BuiltInRule {

    private static final String HANDLER = "drbd-fence-by-handler-";

    Ops08DrbdIsInSync() {
        super(declare("OPS-08").warnsOfFailedRecovery().goalImpact(GoalImpact.SIMULATED));
    }

    @Override
    public Stream<Problem> check(Facts facts) {
        RuntimeWriters writers = new RuntimeWriters(facts.topology());
        return facts.topology().all(LocationConstraint.class)
                .filter(each -> each.name().startsWith(HANDLER) || writers.find(each).isPresent())
                .map(each -> Problem.of("The DRBD fencing constraint %s allows %s to be promoted on only one node."
                        .formatted(each.name(), String.join(", ", each.resources())), each.id())
                        .because("The resource cannot fail over until DRBD has synchronised and removed the constraint."));
    }
}
