package org.quorate.rules.network;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.rules.ExpectedProblem.on;

import org.junit.jupiter.api.Test;
import org.quorate.Designs;
import org.quorate.cli.CheckAnswer;
import org.quorate.rules.RuleVerdict;

class Net01LinkLimitTest {

    private final Net01LinkLimit rule = new Net01LinkLimit();

    @Test
    void nine() {
        RuleVerdict.of(rule, Designs.cluster().nodes(2).links(9))
                .finds(on().ofCase("link-count").at("transport").stating("9", "knet", "8"));
    }

    @Test
    void twoOverUdpu() {
        RuleVerdict.of(rule, Designs.cluster().nodes(2).links(2).transport("udpu"))
                .finds(on().ofCase("link-count").at("transport").stating("2", "udpu", "1"));
    }

    @Test
    void aLinkThatCorosyncDoesNotKnow() {
        CheckAnswer answer = CheckAnswer.to("link8.conf");

        assertThat(answer.errors()).containsExactly("NET-01");
        answer.only("NET-01").states("ring8_addr", "10.8.0.1", "7");
        assertThat(answer.places("NET-01")).containsExactly("link8.conf:13");
    }

    @Test
    void eight() {
        RuleVerdict.of(rule, Designs.cluster().nodes(2).links(8)).findsNothing();
    }

    @Test
    void redundantRingsAreOfCorosync2() {
        Designs rings = Designs.cluster().nodes(2).links(2).transport("udpu");
        RuleVerdict.of(rule, rings.totem("rrp_mode", "none"))
                .finds(on().ofCase("link-count").at("transport").stating("2", "udpu", "1")).everyFixRemoves();
        RuleVerdict.of(rule, rings.totem("rrp_mode", "passive")).findsNothing();
        RuleVerdict.of(rule, rings.property("dc-version", "2.1.5+20221208.a3f44794f-150500.4.9")).findsNothing();
        RuleVerdict.of(rule, rings.property("dc-version", "2.1.7-5.el9"))
                .finds(on().ofCase("link-count").at("transport").stating("2", "udpu", "1"));
    }
}
