package org.quorate.rules.capacity;

import static org.quorate.rules.ExpectedProblem.on;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.quorate.Designs;
import org.quorate.rules.RuleVerdict;

class Cap06VirtualDomainUtilizationTest {

    private final Cap06VirtualDomainUtilization rule = new Cap06VirtualDomainUtilization();

    @Test
    void hostsDeclareOtherNames() {
        RuleVerdict.of(rule, host("cpu", "memory").opaque("vm1"))
                .finds(on("node1", "vm1").stating("host_memory", "hv_memory")).about("node1", "vm1")
                        .everyFixRemoves();
    }

    @Test
    void allThreeOrSwitchedOff() {
        RuleVerdict.of(rule, host("cpu", "host_memory", "hv_memory").opaque("vm1")).findsNothing();
        RuleVerdict.of(rule, host("memory").opaque("vm1").param("vm1", "autoset_utilization_cpu", "false")
                .param("vm1", "autoset_utilization_host_memory", "false").param("vm1", "autoset_utilization_hv_memory", "no")).findsNothing();
        RuleVerdict.of(rule, Designs.cluster().nodes(1).opaque("vm1")).findsNothing();
    }

    private static Designs host(String... names) {
        Designs designs = Designs.cluster().nodes(1).property("placement-strategy", "balanced");
        List.of(names).forEach(name -> designs.capacity("node1", name, "64"));
        return designs;
    }

    @Test
    void nodeUtilizationMeasuresAllThreeOnXen() {
        RuleVerdict.of(rule, measured(host()).param("vm1", "hypervisor", "xen:///system")).findsNothing();
        RuleVerdict.of(rule, measured(host("hv_memory"))).findsNothing();
    }

    @Test
    void nodeUtilizationOverwritesADeclaredCapacityWithZero() {
        RuleVerdict.of(rule, measured(host("hv_memory")).param("vm1", "hypervisor", "qemu:///system"))
                .finds(on("node1", "vm1").ofCase("measured").stating("hv_memory").omitting("cpu")).everyFixRemoves();
    }

    @Test
    void aCapacityThatNodeUtilizationSkipsIsMissing() {
        RuleVerdict.of(rule, measured(host()).param("measure", "utilization_cpu", "false"))
                .finds(on("node1", "vm1").stating("cpu").omitting("host_memory")).everyFixRemoves();
    }

    private static Designs measured(Designs designs) {
        return designs.opaque("vm1").resource("measure", "ocf:heartbeat:NodeUtilization").clone("measure-all", "measure");
    }

    @Test
    void anUnknownHypervisorMakesTheFindingConditional() {
        RuleVerdict.of(rule, measured(host())).finds(on("node1", "vm1").ofCase("unknown-hypervisor").stating("hv_memory", "Xen"))
                .everyFixRemoves();
    }

    @Test
    void aCertainCauseOmitsTheCapacityThatMayBeMeasured() {
        RuleVerdict.of(rule, measured(host()).param("measure", "utilization_cpu", "false"))
                .finds(on("node1", "vm1").stating("cpu").omitting("hv_memory"));
    }
}
