package org.quorate.simulate.schedule;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;
import org.quorate.Designs;
import org.quorate.analysis.Facts;
import org.quorate.simulate.whatif.fencing.PendingRecovery;

class OwnAgentsInStatusTest {

    private final Facts facts = Facts.of(Designs.cluster().nodes(2).fenceEach().resource("probe", "ocf:shop:probe").design().topology()
            .withOwnAgents(Map.of("probe", "sets ready 1")));
    private final SchedulingProblem problem = SchedulingProblem.of(facts);
    private final Startup startup = Startup.of(problem);

    @Test
    void aLiveStatusIsScheduledWithTheUsersAgents() {
        assertThat(PendingRecovery.of(facts, StatusWriting.cib(startup.state())).completed().problem().items).extracting(item -> item.sets)
                .contains(Map.of("ready", "1"));
    }

    @Test
    void soIsAChangedConfiguration() {
        assertThat(startup.given(problem).problem().items).extracting(item -> item.sets).contains(Map.of("ready", "1"));
    }
}
