package org.quorate.rules.resources;

import static org.quorate.rules.ExpectedProblem.on;

import org.junit.jupiter.api.Test;
import org.quorate.Designs;
import org.quorate.rules.RuleVerdict;

class Res60PingAsksOutsideTest {

    private final Res60PingAsksOutside rule = new Res60PingAsksOutside();

    @Test
    void theNodesAreNoWitnesses() {
        RuleVerdict.of(rule, ping("node1 node2")).finds(on("p").ofCase("inward").at("host_list").stating("node1", "node2"));
        RuleVerdict.of(rule, ping("node1 gateway")).findsNothing();
    }

    @Test
    void silenceTakesLongerThanTheMonitorHas() {
        RuleVerdict.of(rule, ping("a b").param("p", "timeout", "10"))
                .finds(on("p").ofCase("slow").at("timeout").stating("24s", "20s"));
        RuleVerdict.of(rule, ping("a b").param("p", "timeout", "2")).findsNothing();
    }

    private static Designs ping(String hosts) {
        return Designs.cluster().nodes(2).resource("p", "ocf:pacemaker:ping").param("p", "host_list", hosts).operation("p", "monitor",
                "10s");
    }
}
