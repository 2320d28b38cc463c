package org.quorate.simulate.lasting;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.analysis.Facts;
import org.quorate.cli.GoalCases;
import org.quorate.simulate.goal.search.AlikeCrashes;
import org.quorate.simulate.whatif.WhatIf;
import org.quorate.simulate.whatif.event.Event;

/// Alike resources share a prediction, and get the results that their own would give.
class AlikeFaultsLawTest {

    private static final List<String> OPTIONS = List.of("", ", meta: {critical: false}", ", operations: [{name: stop, on-fail: block}]");

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2, 3, 4, 5})
    void sharedResultsEqualSeparateOnes(int seed) {
        Random random = new Random(seed);
        WhatIf whatIf = pairs(random.nextInt(3, 8), _ -> OPTIONS.get(random.nextInt(OPTIONS.size()) * (seed % 2)));
        FaultTrial trial = new FaultTrial(whatIf);
        List<Event.Crash> crashes = new AlikeCrashes(whatIf).all();
        Map<Event.Crash, FaultTrial.Result> separate = crashes.stream().collect(Collectors.toMap(crash -> crash, trial::of));

        assertThat(LastingFaults.of(whatIf)).isEqualTo(LastingFaults.of(crashes, trial, separate::get));
    }

    @Test
    void alikeResourcesFormOneGroup() {
        assertThat(new AlikeCrashes(pairs(12, _ -> "")).groups()).hasSize(2);
    }

    /// Each database prefers one of three nodes, and has a dependent.
    private static WhatIf pairs(int count, Function<Integer, String> options) {
        List<String> resources = new ArrayList<>();
        List<String> constraints = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            resources.add("{primitive: db%d, agent: 'systemd:db'}".formatted(i));
            resources.add("{primitive: app%d, agent: 'systemd:app'%s}".formatted(i, options.apply(i)));
            constraints.add("{colocation: with%d, resource: app%1$d, with: db%1$d, score: INFINITY}".formatted(i));
            constraints.add("{location: at%d, resource: db%1$d, node: n%2$d, score: 50}".formatted(i, i % 3));
        }
        return WhatIf.of(Facts.of(GoalCases.parsed("""
                quorate: 2
                topology:
                  hosts: [{name: n0..n2, controller: {address: "10.0.9.1{n}"}}]
                cluster:
                  name: law
                  nodes: [{node: n0..n2}]
                  resourceDefaults: {resource-stickiness: 100}
                  resources: %s
                  constraints: %s
                  fencing: {by: [controller], secret: bmc-password}
                """.formatted(resources, constraints)).topology()));
    }
}
