package org.quorate.rules.fencing.sbd;

import static org.quorate.rules.ExpectedProblem.on;

import org.junit.jupiter.api.Test;
import org.quorate.Designs;
import org.quorate.rules.RuleVerdict;

class Fen61SbdAsksPacemakerTest {

    private final Fen61SbdAsksPacemaker rule = new Fen61SbdAsksPacemaker();

    @Test
    void onlyTheDisksCount() {
        Designs design = Designs.cluster().nodes(3).sbd("/dev/a");
        RuleVerdict.of(rule, design).findsNothing();
        RuleVerdict.of(rule, design.sbdOption("SBD_PACEMAKER", "no"))
                .finds(on().at("SBD_PACEMAKER"));
    }
}
