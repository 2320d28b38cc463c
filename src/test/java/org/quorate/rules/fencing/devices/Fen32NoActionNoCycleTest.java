package org.quorate.rules.fencing.devices;

import static org.quorate.rules.ExpectedProblem.on;

import org.junit.jupiter.api.Test;
import org.quorate.Designs;
import org.quorate.rules.RuleVerdict;

class Fen32NoActionNoCycleTest {

    private final Fen32NoActionNoCycle rule = new Fen32NoActionNoCycle();

    @Test
    void aFixedAction() {
        RuleVerdict.of(rule, Designs.cluster().nodes(1).fenceEach().param("fence-node1", "action", "off"))
                .finds(
                        on("fence-node1").at("action"))
                .because("A node that is to be rebooted stays off.").about("fence-node1").everyFixRemoves();
    }

    @Test
    void cycle() {
        RuleVerdict.of(rule, Designs.cluster().nodes(1).fenceEach().param("fence-node1", "method", "cycle"))
                .finds(on("fence-node1").at("method").stating("method=cycle"))
                .because("The agent can report success before the power is off, and services start elsewhere while the node still writes.",
                        "Many controllers refuse to cycle a machine that is off, which then cannot be fenced.")
                .everyFixRemoves();
    }

    @Test
    void onoff() {
        RuleVerdict.of(rule, Designs.cluster().nodes(1).fenceEach().param("fence-node1", "method", "onoff")).findsNothing();
    }
}
