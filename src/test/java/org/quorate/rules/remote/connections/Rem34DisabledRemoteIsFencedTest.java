package org.quorate.rules.remote.connections;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.rules.ExpectedProblem.on;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.quorate.Designs;
import org.quorate.diff.Hazard;
import org.quorate.diff.Hazards;
import org.quorate.model.Design;
import org.quorate.rules.RuleVerdict;

class Rem34DisabledRemoteIsFencedTest {

    private static Designs disabled() {
        return Designs.cluster().hosts(3).remote("edge").fenceEach().meta("edge", "target-role", "Stopped");
    }

    @Test
    void aDisabledConnection() {
        RuleVerdict.of("REM-34", disabled().design()).finds(on("edge").at("target-role")).everyFixRemoves();
    }

    @Test
    void nothingIsFencedWithoutStartupFencingOrManagement() {
        RuleVerdict.of("REM-34", disabled().property("startup-fencing", "false").design()).findsNothing();
        RuleVerdict.of("REM-34", disabled().meta("edge", "is-managed", "false").design()).findsNothing();
    }

    @Test
    void onlyANewNodeIsARiskOfTheChange() {
        Design without = Designs.cluster().hosts(3).fenceEach().design();
        Design enabled = Designs.cluster().hosts(3).remote("edge").fenceEach().design();

        assertThat(Hazards.of(without, disabled().design())).map(Hazard::nodes).containsExactly(List.of("edge"));
        assertThat(Hazards.of(enabled, disabled().design())).isEmpty();
    }
}
