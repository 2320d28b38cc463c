package org.quorate.rules;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.ShrinkingMode;
import net.jqwik.api.Tag;
import net.jqwik.api.lifecycle.AfterProperty;
import org.quorate.ProofSize;
import org.quorate.simulate.schedule.CrmSimulate;

/// Checks that no fix makes a design with a random fault worse.
class RandomFaultLawTest {

    private final List<String> broken = new ArrayList<>();

    @Property(tries = 20, seed = "10", shrinking = ShrinkingMode.OFF)
    void onADesignWithAFault(@ForAll long seed) {
        Fault fault = Fault.any(seed);
        assertThat(RemedyLaw.broken(fault.design(), Optional.empty())).as(fault.name()).isEmpty();
    }

    @Example
    void withAPingCloneThatDefinesAGuestNode() {
        onADesignWithAFault(333);
    }

    @Example
    void withTheAddressOfAnotherPdu() {
        onADesignWithAFault(-33058);
    }

    @Example
    void inAnOptInClusterWithAWatchdogAndARemoteNode() {
        onADesignWithAFault(-4);
    }

    /// The exclusive location of a member does not confine its group. That shows only once the group can run in a guest node.
    @Example
    void withARemoteConnectionInTheGroupOfAConfinedService() {
        onADesignWithAFault(-34012);
    }

    @Example
    void withARemoteConnectionInTheGroupOfAServiceThatSharesItsUnit() {
        onADesignWithAFault(2446);
    }

    @Example
    void withARemoteConnectionInTheGroupOfAServiceWithOneNode() {
        onADesignWithAFault(995);
    }

    @Property(tries = 1000, seed = "11", shrinking = ShrinkingMode.OFF)
    @Tag("full")
    void onAThousandFaults(@ForAll long seed) {
        if (!ProofSize.CURRENT.includes(seed)) {
            return;
        }
        Fault fault = Fault.any(seed);
        RemedyLaw.broken(fault.design(), CrmSimulate.find(60))
                .forEach(each -> broken.add("%d, %s: %s".formatted(seed, fault.name(), each)));
    }

    /// The long run reports all its failing seeds, not only the first.
    @AfterProperty
    void nothingIsBroken() {
        assertThat(broken).isEmpty();
    }
}
