package org.quorate.rules.fencing.devices;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.rules.ExpectedProblem.on;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.Designs;
import org.quorate.RealTool;
import org.quorate.analysis.Facts;
import org.quorate.analysis.fencing.availability.FencingMatrix;
import org.quorate.rules.RuleVerdict;

class Fen58AgentsAcceptTheirValuesTest {

    private final Fen58AgentsAcceptTheirValues rule = new Fen58AgentsAcceptTheirValues();

    @ParameterizedTest
    @CsvSource({"delay,15", "delay,15s", "power_wait,4s", "privlvl,admin", "privlvl,OPERATOR", "method,off", "method,cycle"})
    void asTheAgentItselfSays(String name, String value, @TempDir Path folder) {
        int exit = RealTool.require("fence_ipmilan").run(folder, "--action=validate-all", "--ip=localhost",
                "--" + name.replace('_', '-') + "=" + value).exit();
        Facts facts = device().param("f", name, value).facts();
        assertThat(rule.check(facts)).hasSize(exit == 0 ? 0 : 1);
        assertThat(FencingMatrix.of(facts).byDevice().flatMap(row -> row.ways().stream()).map(way -> way.verdict().isPossible()))
                .containsExactly(exit == 0);
    }

    @Test
    void aDelayBeyondTheTimeout() {
        RuleVerdict.of(rule, device().param("f", "delay", "90"))
                .finds(on("f").ofCase("long-wait").at("delay").stating("94s", "60s"));
        RuleVerdict.of(rule, device().param("f", "delay", "90")).everyFixRemoves();
        RuleVerdict.of(rule, device().param("f", "delay", "90").property("stonith-timeout", "150")).findsNothing();
    }

    private static Designs device() {
        return Designs.cluster().nodes(2).fenceAt("f", "fence_ipmilan", "node1");
    }
}
