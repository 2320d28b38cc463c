package org.quorate.rules.operation;

import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.rules.BuiltInRule;
import org.quorate.rules.Problem;
import org.quorate.rules.RequiredInputs;

final class Ops15OneValueForAnOption extends BuiltInRule {

    Ops15OneValueForAnOption() {
        super(declare("OPS-15").inputs(RequiredInputs.CIB.only()));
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
