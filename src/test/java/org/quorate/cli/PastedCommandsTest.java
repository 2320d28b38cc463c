package org.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.quorate.RealTool;

/// `simulate` and `fix` on pcs commands that confine a service to a guest node by a rule.
class PastedCommandsTest {

    private static final String COMMANDS = "guest-by-rule.sh";

    private static void assertRestarts(String engine) {
        SimulateAnswer answer = SimulateAnswer.to(COMMANDS, "--fail", "kvm1", "--engine", engine);

        assertThat(answer.resources("lost")).isEmpty();
        assertThat(answer.resources("restarted")).anyMatch(line -> line.startsWith("app "));
    }

    @Test
    void aRuleOnTheNameOfAGuestNodeStillMatchesAfterItsHostFails() {
        assertRestarts("builtin");
    }

    @Test
    void crmSimulateAgrees() {
        RealTool.require("crm_simulate");
        assertRestarts("crm_simulate");
    }

    @Test
    void aFindingThatNeedsAnAssumptionCanBeAccepted() {
        assertThat(Answer.to("fix", COMMANDS, "FEN-28", "--accept", "tested", "-o", "-").out()).doesNotContain("tested");
        assertThat(Answer.to("fix", COMMANDS, "FEN-28", "--accept", "tested", "--assume", "rest=none", "-o", "-").out()).contains("tested");
    }
}
