package org.quorate.rules.fencing.devices;

import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.fencing.availability.FencingMatrix;
import org.quorate.analysis.fencing.availability.Verdict.Cause;
import org.quorate.finding.Trait;
import org.quorate.rules.BuiltInRule;
import org.quorate.rules.GoalImpact;
import org.quorate.rules.Problem;

final class Fen27NotBySoftwareAlone extends BuiltInRule {

    Fen27NotBySoftwareAlone() {
        super(declare("FEN-27").goalImpact(GoalImpact.SIMULATED).traits(Trait.FENCING_METHOD));
    }

    @Override
    public Stream<Problem> check(Facts facts) {
        return FencingMatrix.of(facts).byDevice().filter(row -> row.dependsOn(Cause.NEEDS_SYSTEM))
                .map(row -> Problem.of("Every attempt to fence " + row.node().name()
                        + " needs a response from the node's own operating system.", row.node().element())
                        .because("If the node hangs, it cannot be fenced by " + row.possible().stream()
                                .map(way -> String.join(" + ", way.devices())).distinct()
                                .collect(Collectors.joining(", ")) + "."));
    }
}
