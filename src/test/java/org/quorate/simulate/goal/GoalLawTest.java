package org.quorate.simulate.goal;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.LocalDate;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BinaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.quorate.RandomShop;
import org.quorate.analysis.Facts;
import org.quorate.analysis.Lazy;
import org.quorate.analysis.Node;
import org.quorate.analysis.packets.RandomCabling;
import org.quorate.designfile.DesignText;
import org.quorate.finding.UnusableFileException;
import org.quorate.model.Design;
import org.quorate.model.FailureKind;
import org.quorate.model.ServiceGoal;
import org.quorate.model.Topology;
import org.quorate.rules.RandomMachineRoom;
import org.quorate.simulate.sweep.ConfigurationShapes;
import org.quorate.simulate.sweep.RandomRacks;
import org.quorate.simulate.whatif.Outcome;
import org.quorate.simulate.whatif.WhatIf;
import org.quorate.simulate.whatif.event.Event;
import org.quorate.simulate.whatif.impact.ServiceImpact;
import org.quorate.simulate.whatif.impact.ServiceResult;
import org.quorate.simulate.whatif.impact.Services;
import org.quorate.simulate.whatif.timeline.Downtime;

/// Compares the verdicts with plain simulations of every failure at every resting place.
class GoalLawTest {

    private static final LocalDate TODAY = LocalDate.of(2030, 1, 1);
    private static final long DOWN = Long.MAX_VALUE;

    static IntStream seeds() {
        return IntStream.range(0, 4);
    }

    /// Each of these designs takes several seconds.
    static IntStream fewSeeds() {
        return IntStream.range(0, 2);
    }

    static IntStream manySeeds() {
        return IntStream.range(0, 60);
    }

    @Tag("full")
    @ParameterizedTest
    @MethodSource("manySeeds")
    void holdForManyDesigns(int seed) throws UnusableFileException {
        holdInMachineRooms(seed);
        holdWithConstraints(seed);
        holdWithRandomCabling(seed);
        holdIfOneOfManyNodesDiffers(seed);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void holdInMachineRooms(int seed) {
        check(RandomMachineRoom.of(seed).topology());
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void holdWithConstraints(int seed) {
        check(RandomShop.of(seed).topology());
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void holdWithRandomCabling(int seed) throws UnusableFileException {
        check(DesignText.parse("cabling", RandomCabling.design(seed)).design().topology());
    }

    @ParameterizedTest
    @MethodSource("fewSeeds")
    void holdIfOneOfManyNodesDiffers(int seed) {
        RandomRacks.Workload[] workloads = RandomRacks.Workload.values();
        RandomRacks.Difference[] differences = RandomRacks.Difference.values();
        check(RandomRacks.of(workloads[seed % workloads.length], differences[seed % differences.length], seed).topology());
    }

    /// The second search treats the design as a large one.
    private static void check(Topology topology) {
        Facts facts = Facts.of(topology);
        WhatIf whatIf = WhatIf.of(facts);
        Collection<StableState> states = restingStates(whatIf);
        List<GoalSearch> searches = List.of(GoalSearch.of(facts), new GoalSearch(facts, 0));
        for (FailureKind kind : FailureKind.SINGLE) {
            Map<String, Witness> worst = worst(whatIf, states, kind);
            // Each service gets a limit that its slowest recovery misses by one second.
            List<ServiceGoal> goals = Services.of(facts).names().stream().sorted().map(name -> new ServiceGoal(List.of(name), List.of(kind),
                    Optional.ofNullable(worst.get(name)).map(Witness::seconds).filter(time -> time < DOWN).map(time -> (int) (time - 1))))
                    .toList();
            for (GoalSearch search : searches) {
                for (GoalCell cell : search.matrix(Design.of(topology).withGoals(goals), TODAY, List.of(kind)).cells()) {
                    if (cell.is(GoalVerdict.MET)) {
                        assertThat(worst.get(cell.service().name()))
                                .as("%s, %s, search %d: %s", cell.service().name(), kind, searches.indexOf(search), cell.value()).isNull();
                    }
                    cell.misses().stream().limit(2).forEach(miss -> checkReplay(whatIf, miss));
                }
            }
        }
    }

    private record Witness(long seconds, List<Event> moves, String failure) {
    }

    private static Map<String, Witness> worst(WhatIf whatIf, Collection<StableState> states, FailureKind kind) {
        GoalFailures failures = new GoalFailures(whatIf, new Lazy<>(() -> new ConfigurationShapes(whatIf)));
        Map<String, Witness> worst = new HashMap<>();
        for (StableState state : states) {
            for (GoalFailure failure : failures.of(kind, state.condition())) {
                downtimes(whatIf, whatIf.next(state.condition(), failure.events())).forEach((name, time) -> worst.merge(name,
                        new Witness(time, state.steps(), failure.name()),
                        BinaryOperator.maxBy(Comparator.comparingLong(Witness::seconds))));
            }
        }
        worst.values().removeIf(each -> each.seconds() == 0);
        return worst;
    }

    private static void checkReplay(WhatIf whatIf, GoalMiss miss) {
        GoalTrial trial = miss.trial();
        assertThat(trial.service()).isEqualTo(miss.service().name());
        if (!trial.steps().isEmpty()) {
            assertThat(new ServiceEffects(whatIf).of(trial.outcome(whatIf))).as("%s", trial.replay())
                    .containsEntry(trial.service(), trial.effect());
        }
    }

    private static Map<String, Long> downtimes(WhatIf whatIf, Outcome outcome) {
        return ServiceImpact.of(whatIf, outcome).results().stream().collect(
                Collectors.toMap(ServiceResult::name, each -> each.isDown() ? DOWN : each.downtime().map(Downtime::seconds).orElse(0L)));
    }

    private static Collection<StableState> restingStates(WhatIf whatIf) {
        Map<Object, StableState> states = new LinkedHashMap<>();
        states.put(whatIf.next(whatIf.running(), List.of()).placement(), new StableState(List.of(), whatIf.running()));
        for (Services.Unit unit : Services.of(whatIf.facts()).units()) {
            for (Node node : whatIf.facts().nodes().all()) {
                Outcome moved = whatIf.next(whatIf.running(), List.of(new Event.Move(unit.name(), node.name())));
                boolean stays = moved.fates().stream()
                        .anyMatch(fate -> unit.members().contains(fate.resource()) && fate.to().equals(Optional.of(node.name())));
                if (stays && moved.lost().isEmpty() && unit.kind() != Services.Kind.SUPPORT) {
                    states.putIfAbsent(moved.placement(), new StableState(moved.events(), moved.after()));
                }
            }
        }
        return states.values();
    }
}
