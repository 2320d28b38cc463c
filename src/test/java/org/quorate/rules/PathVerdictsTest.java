package org.quorate.rules;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.analysis.paths.CabledDesigns.design;
import static org.quorate.rules.Checked.allGoalsAre;
import static org.quorate.rules.Checked.findings;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.analysis.Facts;
import org.quorate.analysis.hardware.Part;
import org.quorate.model.Design;
import org.quorate.model.VirtualMachine;
import org.quorate.rules.catalogue.RuleCatalogue;
import org.quorate.simulate.goal.GoalVerdict;
import org.quorate.simulate.sweep.FailureList;
import org.quorate.simulate.whatif.Outcome;
import org.quorate.simulate.whatif.WhatIf;
import org.quorate.simulate.whatif.event.Event;

/// Checks the verdicts for virtual ports, for VMs that are services, and for network shares.
class PathVerdictsTest {

    @Test
    void aVirtualPortFailsOnlyOnRequest() {
        Design design = design("virtual-nic");
        Facts facts = Facts.of(design.topology());
        WhatIf whatIf = WhatIf.of(facts);
        Part port = Part.port(design.topology().named(VirtualMachine.class, "lb3").orElseThrow().id(), 3);
        Outcome outcome = whatIf.next(whatIf.running(), List.of(new Event.Fail(port)));

        assertThat(allGoalsAre(GoalVerdict.MET, design)).isTrue();
        assertThat(FailureList.parts(FailureList.of(facts).all(whatIf.running(), true))).doesNotContain(port);
        assertThat(outcome.unavailable()).isNotEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"purpose: service", "purpose: cluster"})
    void clientsMustReachAVmThatIsAService(String purpose) {
        assertThat(allGoalsAre(GoalVerdict.NOT_MET, design("plain-vm-one-cable", "purpose: service", purpose))).isTrue();
    }

    @Test
    void theCauseIsThePortOfTheHost() {
        Design design = design("plain-vm-one-cable");
        Facts facts = Facts.of(design.topology());
        Checker checker = new Checker(RuleCatalogue.standard());
        CheckResult result = DesignCheck.of(checker, design, facts).assess(GoalScope.REQUIRED).result();

        assertThat(result.findings()).filteredOn(each -> each.rule().equals("GOAL-01")).flatMap(each -> each.caseId().stream().toList())
                .containsExactly("network", "port");
    }

    @Test
    void aBondOfItsHostsProtectsTheVm() {
        Design bonded = design("plain-vm-one-cable", "networks: [ring1]", "networks: [ring1, lan]", "{network: lan, through: dc-sw1",
                "{network: lan, through: dc-sw2}, {network: lan, through: dc-sw1");
        assertThat(allGoalsAre(GoalVerdict.MET, bonded)).isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = {"auto", "nfs", "glusterfs"})
    void aDeviceNamesItsServerWhateverTheType(String type) {
        assertThat(allGoalsAre(GoalVerdict.NOT_MET, design("nfs-fstype-auto", "fstype: auto", "fstype: " + type))).isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = {"auto", "nfs", "nfs4"})
    void aShareHasNoSecondWriter(String type) {
        assertThat(allGoalsAre(GoalVerdict.MET, design("nfs-clone-two-writers", "fstype: nfs", "fstype: " + type))).isTrue();
    }

    @Test
    void vmsCanHaveTheirDisksOnOneShare() {
        String vms = "  virtualMachines: [{name: a, disks: ['172.20.30.240:/www']}, {name: b, disks: ['172.20.30.240:/www']}]\n";
        assertThat(findings(design("nfs-clone-two-writers", "cluster:\n", vms + "cluster:\n"), "RES-49")).isEmpty();
    }
}
