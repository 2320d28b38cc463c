package org.quorate.simulate.goal.cause;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.quorate.advice.Advise;
import org.quorate.cli.GoalCases;
import org.quorate.rules.DesignCheck;
import org.quorate.simulate.safety.CheckedDesign;

class RestartingGuestTest {

    private static String cause(String guests) throws IOException {
        String text = Files.readString(Path.of("src/test/resources/cases/drafts/address-waits-for-guest.yaml"));
        CheckedDesign checked = DesignCheck.of(Advise.CHECKER, GoalCases.parsed(text.replace("\"#kind\", operation: eq, value: container",
                guests)));
        return GoalCause.of(checked.facts(), checked.goals().misses()).getFirst().chain().summary();
    }

    @Test
    void aServiceWaitsForItsGuestAlthoughAnotherIsRunning() throws IOException {
        assertThat(cause("\"#kind\", operation: eq, value: container"))
                .startsWith("Pacemaker keeps vip on the restarting guest node box1, although box2 is running");
    }

    @Test
    void aServiceWithOneGuestNeedsNoSuchExplanation() throws IOException {
        assertThat(cause("\"#uname\", operation: eq, value: box1")).startsWith("The longest step");
    }
}
