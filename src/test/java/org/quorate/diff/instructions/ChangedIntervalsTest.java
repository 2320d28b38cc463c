package org.quorate.diff.instructions;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.quorate.Designs;
import org.quorate.advice.Advise;
import org.quorate.model.Design;
import org.quorate.rules.DesignCheck;

class ChangedIntervalsTest {

    private static Designs monitored(String interval, String timeout) {
        return Designs.cluster().nodes(2).resource("cups").operation("cups", "monitor", interval, "timeout", timeout);
    }

    private static List<String> instructions(Designs before, Designs after) {
        Design old = before.design();
        Design now = after.design();
        return Instructions.brief(DesignCheck.of(Advise.CHECKER, old), DesignCheck.of(Advise.CHECKER, now)).headlines();
    }

    @Test
    void aNewIntervalIsOneInstruction() {
        assertThat(instructions(monitored("600s", "100s"), monitored("30s", "100s"))).containsExactly("Set monitor interval=30s on cups");
    }

    @Test
    void otherChangesOfTheOperationAreKept() {
        assertThat(instructions(monitored("600s", "100s"), monitored("30s", "20s")))
                .containsExactly("Set monitor interval=30s and monitor timeout=20s on cups");
    }

    @Test
    void aFurtherMonitorIsNoNewInterval() {
        Designs twice = monitored("600s", "100s").operation("cups", "monitor", "30s", "timeout", "20s");

        assertThat(instructions(monitored("600s", "100s"), twice)).containsExactly("Set monitor every 30s timeout=20s on cups");
    }
}
