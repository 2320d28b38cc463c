package org.quorate.simulate.sweep;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.quorate.analysis.Facts;
import org.quorate.analysis.FaultTree;
import org.quorate.analysis.Node;
import org.quorate.analysis.Outage;
import org.quorate.analysis.Part;
import org.quorate.model.Machine;
import org.quorate.simulate.sweep.RandomRacks.Difference;
import org.quorate.simulate.sweep.RandomRacks.Workload;
import org.quorate.simulate.whatif.Outcome;
import org.quorate.simulate.whatif.WhatIf;
import org.quorate.simulate.whatif.event.Event;
import org.quorate.simulate.whatif.fencing.FencingPlan;
import org.quorate.simulate.whatif.impact.ServiceImpact;
import org.quorate.simulate.whatif.impact.ServiceResult;

/// The shortcuts of a sweep give the same results as a simulation of each failure. `-Dquorate.sweep.seeds=N` tries more designs.
@Tag("slow")
class EquivalentFailuresLawTest {

    private static final int PAIRS = 30;

    /// 60 consecutive seeds combine each workload with each difference.
    static IntStream seeds() {
        return IntStream.range(0, Integer.getInteger("quorate.sweep.seeds", 15));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void shortcutsChangeNoResult(int seed) {
        Facts facts = RandomRacks.of(List.of(Workload.values()).get(seed % Workload.values().length),
                List.of(Difference.values()).get(seed % Difference.values().length), seed);
        WhatIf whatIf = WhatIf.of(facts);
        Effects effects = new Effects(facts, whatIf, Effects.Detail.TIMES);
        for (List<Part> alike : EquivalentFailures.of(whatIf).classes(Candidates.of(facts, false))) {
            assertThat(alike.stream().map(part -> compare(whatIf, effects, List.of(part))).distinct()).as("%s", alike).hasSize(1);
        }
        FailureTrials untimed = new FailureTrials(facts, whatIf);
        assertThat(Sweep.timed(facts, whatIf, false).run(1, (_, _) -> {}, () -> false).failures())
                .allSatisfy(each -> assertThat(untimed.failure(each.failed()).down()).isEqualTo(each.down()));
        List<Part> machines = new ArrayList<>(facts.topology().all(Machine.class).map(each -> Part.of(each.id())).toList());
        Random random = new Random(seed);
        for (int i = 0; i < PAIRS; i++) {
            Collections.shuffle(machines, random);
            compare(whatIf, effects, List.copyOf(machines.subList(0, 2)));
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"CLONE", "PAIRS", "GUESTS"})
    void alikeNodesShareAClass(Workload workload) {
        Facts facts = RandomRacks.of(workload, Difference.NONE, 1);
        List<Part> machines = facts.remotes().stream().map(each -> Part.of(each.node().machine().orElseThrow())).toList();

        assertThat(EquivalentFailures.of(WhatIf.of(facts)).classes(machines)).hasSizeLessThan(machines.size());
    }

    /// Compares an effect with its simulation, and returns what equivalent failures have in common.
    private static List<?> compare(WhatIf whatIf, Effects effects, List<Part> failed) {
        FaultTree tree = whatIf.facts().faultTree();
        BitSet numbers = new BitSet();
        failed.forEach(part -> numbers.set(tree.number(part).orElseThrow()));
        Effect effect = effects.of(numbers);
        Outage outage = tree.outage(failed);
        FencingPlan plan = whatIf.plan(whatIf.running(), outage);
        Outcome outcome = whatIf.next(whatIf.running(), failed.stream().<Event>map(Event.Fail::new).toList());
        ServiceImpact impact = ServiceImpact.of(whatIf, outcome);
        List<String> down = impact.results().stream().filter(ServiceResult::isDown).map(ServiceResult::name).toList();
        RecoveryTimes times = RecoveryTimes.of(outcome, impact);

        assertThat(whatIf.plan(outage).situation()).as("%s", failed).isEqualTo(plan.situation());
        assertThat(effects.described(failed, effect).down()).as("%s", failed).containsExactlyInAnyOrderElementsOf(down);
        if (failed.size() == 1) {
            assertThat(effect.times()).as("%s", failed).contains(times);
        }
        plan.winner().ifPresent(winner -> compareFencing(whatIf, effects.targets(), effect, plan));
        return List.of(times, down.size(), outcome.fenced().size(), impact.lostRedundancy().size());
    }

    private static void compareFencing(WhatIf whatIf, List<Node> targets, Effect effect, FencingPlan plan) {
        List<Node> executors = whatIf.fencingStage().nodes(plan.membership().partitions().get(plan.winner().orElseThrow()));
        Outage outage = plan.failures().outage();
        List<Node> expected = whatIf.facts().nodes().of(Node.Kind.REMOTE)
                .filter(node -> !whatIf.facts().fenceAvailability().outlook(node, executors, outage).possible()).toList();

        assertThat(effect.unfenceable().stream().mapToObj(targets::get).filter(node -> !node.isClusterNode()).toList())
                .as("%s", outage.failed()).isEqualTo(expected);
    }
}
