package org.quorate.advice;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.cli.GoalCases;
import org.quorate.rules.DesignCheck;
import org.quorate.rules.Rules;
import org.quorate.simulate.goal.GoalMiss;
import org.quorate.simulate.safety.CheckedDesign;
import org.quorate.simulate.whatif.event.UnclearEventException;

class ObstaclesTest {

    @Test
    void aSwitchWithoutPowerGetsThePowerCureAsInCheck() throws IOException {
        String text = Files.readString(Path.of("src/test/resources/cases/drafts/all-on-one-switch.yaml"));
        CheckedDesign design = DesignCheck.of(Advise.CHECKER, GoalCases.parsed(text.replace("survive: [network]", "survive: [power]")));
        Weakness weakness = Advise.goals(design.design()).proposals().getFirst().weakness();
        Rules rules = Advise.CHECKER.rules();

        NoAdvice none = new Obstacles(weakness, design, rules).noAdvice(true);

        assertThat(none.text()).contains(rules.page(GoalMiss.RULE).orElseThrow().fixOfCase("power").orElseThrow());
        assertThat(new Plan(List.of(none, none), true).summary()).contains("The plan has no cure for 2 causes.");
    }

    @ParameterizedTest
    @CsvSource({"leaf, network", "nimble, storage"})
    void noFurtherNodeIsProposedIfAllNodesFailWithASwitchOrAnArray(String failure, String cure) throws UnclearEventException {
        CheckedDesign design = DesignCheck.of(Advise.CHECKER, GoalCases.parsed("""
                quorate: 6
                topology:
                  networks: [{name: blk, purpose: storage}]
                  switches: [{name: leaf, networks: [blk]}]
                  storage: [{name: nimble, ports: [{network: blk, through: leaf}]}]
                  hosts: [{name: hv1..hv3, hypervisor: KVM, ports: [{network: blk, through: leaf}]}]
                  virtualMachines: [{name: led1..led3, host: "hv{n}", storage: [nimble]}]
                cluster:
                  name: ledger
                  nodes: [{node: led1..led3, machine: "led{n}"}]
                """));
        Aim aim = new ScenarioAim(List.of(Advise.instants(design.design(), failure)), Set.of(StepSymptom.Kind.NO_QUORUM));
        Rules rules = Advise.CHECKER.rules();

        NoAdvice none = new Obstacles(aim.weaknesses(design, Set.of()).getFirst(), design, rules).noAdvice(true);

        assertThat(none.text()).contains(rules.page(GoalMiss.RULE).orElseThrow().fixOfCase(cure).orElseThrow());
    }
}
