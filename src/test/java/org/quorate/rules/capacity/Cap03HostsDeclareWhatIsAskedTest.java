package org.quorate.rules.capacity;

import static org.quorate.rules.ExpectedProblem.on;

import org.junit.jupiter.api.Test;
import org.quorate.Designs;
import org.quorate.finding.Severity;
import org.quorate.rules.RuleVerdict;

class Cap03HostsDeclareWhatIsAskedTest {

    private final Cap03HostsDeclareWhatIsAsked rule = new Cap03HostsDeclareWhatIsAsked();

    @Test
    void oneHostDeclaresNothing() {
        RuleVerdict.of(rule, heeded().capacity("node1", "memory", "4096").opaque("vm1").demand("vm1", "memory", "2048"))
                .finds(on("node2", "vm1").at("memory")).about("node2", "vm1");
    }

    @Test
    void everyHostDeclaresItOrIsBanned() {
        RuleVerdict.of(rule, heeded().capacity("node1", "memory", "4096").capacity("node2", "memory", "4096").opaque("vm1").demand("vm1",
                "memory", "2048")).findsNothing();
        RuleVerdict.of(rule, heeded().capacity("node1", "memory", "4096").opaque("vm1").demand("vm1", "memory", "2048")
                .location("vm1", "node2", "-INFINITY")).findsNothing();
    }

    private static Designs heeded() {
        return Designs.cluster().nodes(2).property("placement-strategy", "balanced");
    }

    @Test
    void anAntiColocationWithACloneKeepsItOffTheNode() {
        RuleVerdict.of(rule, heeded().capacity("node1", "memory", "4096").opaque("vm1").demand("vm1", "memory", "2048").resource("vote")
                .clone("votes", "vote").location("votes", "node1", "-INFINITY").colocation("vm1", "votes", "-INFINITY")).findsNothing();
    }

    @Test
    void nodeUtilizationSetsItLater() {
        RuleVerdict.of(rule, heeded().capacity("node1", "cpu", "4").opaque("vm1").demand("vm1", "cpu", "2")
                .resource("measure", "ocf:heartbeat:NodeUtilization").clone("measure-all", "measure"))
                .finds(on("node2", "vm1").ofCase("measured").at("cpu").as(Severity.INFO));
    }

    @Test
    void anUnknownHypervisorMakesTheConsequenceConditional() {
        RuleVerdict.of(rule, heeded().capacity("node1", "hv_memory", "4096").opaque("vm1").demand("vm1", "hv_memory", "2048")
                .resource("measure", "ocf:heartbeat:NodeUtilization").clone("measure-all", "measure"))
                .finds(on("node2", "vm1").ofCase("unknown-hypervisor").at("hv_memory"));
    }
}
