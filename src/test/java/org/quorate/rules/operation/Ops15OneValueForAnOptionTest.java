package org.quorate.rules.operation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.rules.ExpectedProblem.on;

import org.junit.jupiter.api.Test;
import org.quorate.Listings;
import org.quorate.RealTool;
import org.quorate.cli.CheckAnswer;
import org.quorate.cli.SimulateAnswer;
import org.quorate.rules.RuleVerdict;

class Ops15OneValueForAnOptionTest {

    private static String cluster(int first, int last) {
        return """
                node 1: n1
                node 2: n2
                primitive fence stonith:external/sbd
                primitive web Dummy
                location home web 100: n1
                rsc_defaults build-resource-defaults: resource-stickiness=%d
                rsc_defaults rsc-options: resource-stickiness=%d
                """.formatted(first, last);
    }

    @Test
    void differentValuesAreFound() {
        RuleVerdict.of("OPS-15", Listings.text(cluster(1, 1000))).finds(on().at("resource-stickiness"));
        assertThat(CheckAnswer.typing(cluster(1000, 1000)).rules()).contains("RES-24").doesNotContain("OPS-15");
    }

    @Test
    void otherRulesGoByTheValueThatPacemakerTakes() {
        RealTool.require("crm_simulate");
        String[] back = {"--engine", "crm_simulate", "--fail", "n1", "--then", "return:n1"};

        assertThat(CheckAnswer.typing(cluster(1, 1000)).rules()).doesNotContain("RES-42");
        assertThat(SimulateAnswer.typing(cluster(1, 1000), back).node("web")).isEqualTo("n2");
        assertThat(CheckAnswer.typing(cluster(1000, 1)).only("RES-42").states("n1").objects()).containsExactly("web");
        assertThat(SimulateAnswer.typing(cluster(1000, 1), back).node("web")).isEqualTo("n1");
    }
}
