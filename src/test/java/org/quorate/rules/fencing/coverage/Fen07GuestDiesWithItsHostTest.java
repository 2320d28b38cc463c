package org.quorate.rules.fencing.coverage;

import static org.quorate.rules.ExpectedProblem.on;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.Designs;
import org.quorate.rules.RuleVerdict;

class Fen07GuestDiesWithItsHostTest {

    private final Fen07GuestDiesWithItsHost rule = new Fen07GuestDiesWithItsHost();

    @Test
    void aHypervisorElsewhere() {
        RuleVerdict.of(rule, Designs.cluster().nodes(2).guest("vm1", "g1").param("vm1", "hypervisor", "qemu+ssh://other/system"))
                .finds(on("vm1").at("hypervisor").stating("g1", "qemu+ssh://other/system")).about("vm1").everyFixRemoves();
    }

    @ParameterizedTest
    @ValueSource(strings = {"esx://esx1.example.org/?no_verify=1", "esx://esx1", "vpx://center/hall/esx1", "hyperv://one?transport=http"})
    void aHypervisorThatNeedsAServerHasOnlyAManualFix(String uri) {
        RuleVerdict.of(rule, Designs.cluster().nodes(2).guest("vm1", "g1").param("vm1", "hypervisor", uri))
                .finds(on("vm1").at("hypervisor").ofCase("server")).offersNothing();
    }

    @Test
    void theNodeItself() {
        RuleVerdict.of(rule, Designs.cluster().nodes(2).guest("vm1", "g1").param("vm1", "hypervisor", "qemu:///system")
                .guest("vm2", "g2")).findsNothing();
    }

    @Test
    void anOpaqueVmIsNoGuest() {
        RuleVerdict.of(rule, Designs.cluster().nodes(2).opaque("vm1").param("vm1", "hypervisor", "qemu+ssh://other/system")).findsNothing();
    }
}
