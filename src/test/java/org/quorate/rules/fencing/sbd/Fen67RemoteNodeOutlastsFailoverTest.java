package org.quorate.rules.fencing.sbd;

import static org.quorate.analysis.paths.CabledDesigns.design;
import static org.quorate.rules.ExpectedProblem.on;

import org.junit.jupiter.api.Test;
import org.quorate.rules.RuleVerdict;

class Fen67RemoteNodeOutlastsFailoverTest {

    private static RuleVerdict verdict(String... edits) {
        return RuleVerdict.of("FEN-67", design("remote-sbd", edits));
    }

    @Test
    void anOldVersionIsAtRiskEvenWithADevice() {
        verdict("2.1.8", "2.0.3").finds(on("resource.r1"));
    }

    @Test
    void laterAndUnknownVersionsAreNotReported() {
        verdict().findsNothing();
        verdict("design: {pacemaker: 2.1.8}", "").findsNothing();
    }

    @Test
    void sbdThatIgnoresPacemakerDoesNotReset() {
        verdict("2.1.8", "2.0.3", "SBD_WATCHDOG_TIMEOUT: 5", "SBD_WATCHDOG_TIMEOUT: 5, SBD_PACEMAKER: 'no'").findsNothing();
    }
}
