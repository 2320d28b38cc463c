package org.quorate.rules.operation;

import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.rules.Problem;
import org.quorate.rules.RequiredInputs;
import org.quorate.rules.Rule;

final class Ops15OneValueForAnOption implements Rule {

    @Override
    public String id() {
        return "OPS-15";
    }

    @Override
    public RequiredInputs inputs() {
        return RequiredInputs.CIB.only();
    }

    @Override
    public Stream<Problem> check(Facts facts) {
        return facts.ties().stream()
                .map(tie -> Problem.of("%s has conflicting values in several sets of %s.".formatted(tie.option(), tie.where()),
                        tie.owner().stream().toList())
                        .at(tie.option()).because(
                                "The sets have the same score. Pacemaker 2.1.5 uses the last one, and other versions may use the first."));
    }
}
