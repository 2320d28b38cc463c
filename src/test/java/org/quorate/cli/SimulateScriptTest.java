package org.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Simulates pcs commands, which leave parts of the cluster unknown.
@Tag("wording")
class SimulateScriptTest {
    private static final String CLUSTER = """
            pcs cluster setup c n1 n2 n3
            pcs resource create app ocf:heartbeat:Dummy
            """;
    private static final String SBD = """
            pcs stonith sbd enable SBD_WATCHDOG_TIMEOUT=5
            pcs property set stonith-watchdog-timeout=10s
            """;

    @Test
    void theWatchdogFencesIfTheScriptShowsNoDevice() {
        assertThat(Answer.typing(CLUSTER + SBD, "simulate", "-", "--fail", "n1").out()).containsPattern("n1 +watchdog")
                .contains("assuming that the watchdog fences", "n1 is assumed fenced");
    }

    @Test
    void withoutSbdADeviceIsAssumed() {
        assertThat(Answer.typing(CLUSTER, "simulate", "-", "--fail", "n1").out()).containsPattern("n1 +an assumed device");
    }

    @Test
    void nothingElseLeavesOnlyTheOperationsThatPcsAdds() {
        assertThat(Answer.typing(CLUSTER + SBD, "simulate", "-", "--fail", "n1", "--assume", "rest=none").out())
                .contains("operations that pcs adds").doesNotContain("may not show");
    }
}
