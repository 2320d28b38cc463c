package org.quorate.rules.fencing.sbd;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.analysis.paths.CabledDesigns.design;
import static org.quorate.rules.ExpectedProblem.on;

import org.junit.jupiter.api.Test;
import org.quorate.analysis.Facts;
import org.quorate.analysis.fencing.SbdFacts;
import org.quorate.model.Design;
import org.quorate.rules.RuleVerdict;

class Fen66RemoteNodeIsResetTest {

    private static RuleVerdict verdict(String... edits) {
        return RuleVerdict.of("FEN-66", design("remote-sbd", edits));
    }

    @Test
    void theWatchdogAloneIsAnError() {
        verdict("pcmk_host_list: r1", "pcmk_host_list: other").finds(on("resource.r1").ofCase("no-device"));
    }

    @Test
    void olderVersionsAreNotAffected() {
        verdict("pcmk_host_list: r1", "pcmk_host_list: other", "2.1.8", "2.0.3").findsNothing();
    }

    @Test
    void anIndependentDeviceIsEnough() {
        verdict().findsNothing();
    }

    @Test
    void oneSwitchForTheConnectionAndTheBmcIsAnError() {
        verdict("through: sw-bmc", "through: sw-remote").finds(on("sw-remote", "resource.r1").ofCase("shared-failure"));
    }

    @Test
    void anUnknownVersionIsNamedAsAnAssumption() {
        Design design = design("remote-sbd", "pcmk_host_list: r1", "pcmk_host_list: other", "design: {pacemaker: 2.1.8}", "");
        assertThat(new Fen66RemoteNodeIsReset().check(Facts.of(design.topology())).flatMap(problem -> problem.because().stream()))
                .anyMatch(reason -> reason.contains(SbdFacts.BLIND_SINCE));
    }
}
