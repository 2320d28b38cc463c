package org.quorate.rules;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.ShrinkingMode;
import net.jqwik.api.Tag;
import org.quorate.simulate.schedule.CrmSimulate;

/// Checks that no fix makes a design with a random fault worse.
@Tag("slow")
class RandomFaultLawTest {

    @Property(tries = 20, seed = "10", shrinking = ShrinkingMode.OFF)
    void onADesignWithAFault(@ForAll long seed) {
        Fault fault = Fault.any(seed);
        assertThat(RemedyLaw.broken(fault.design(), Optional.empty())).as(fault.name()).isEmpty();
    }

    @Property(tries = 1000, seed = "11", shrinking = ShrinkingMode.OFF)
    @Tag("full")
    void onAThousandFaults(@ForAll long seed) {
        Fault fault = Fault.any(seed);
        assertThat(RemedyLaw.broken(fault.design(), CrmSimulate.find(60))).as(fault.name()).isEmpty();
    }
}
