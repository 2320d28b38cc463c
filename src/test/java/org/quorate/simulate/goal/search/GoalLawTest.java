package org.quorate.simulate.goal.search;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.quorate.Designs;
import org.quorate.ProofSize;
import org.quorate.RandomShop;
import org.quorate.analysis.Facts;
import org.quorate.analysis.packets.RandomCabling;
import org.quorate.designfile.DesignFile;
import org.quorate.designfile.DesignText;
import org.quorate.finding.UnusableFileException;
import org.quorate.model.Design;
import org.quorate.model.FailureKind;
import org.quorate.model.Resource;
import org.quorate.model.ServiceGoal;
import org.quorate.model.Topology;
import org.quorate.rules.RandomMachineRoom;
import org.quorate.simulate.goal.GoalCell;
import org.quorate.simulate.goal.GoalMatrix;
import org.quorate.simulate.goal.GoalMiss;
import org.quorate.simulate.goal.GoalTrial;
import org.quorate.simulate.goal.GoalVerdict;
import org.quorate.simulate.goal.ServiceEffects;
import org.quorate.simulate.goal.search.EveryFailure.Witness;
import org.quorate.simulate.sweep.RandomRacks;
import org.quorate.simulate.whatif.Outcome;
import org.quorate.simulate.whatif.WhatIf;
import org.quorate.simulate.whatif.event.Event;
import org.quorate.simulate.whatif.impact.ServiceImpact;
import org.quorate.simulate.whatif.impact.Services;
import org.quorate.simulate.whatif.state.Warning;

/// Compares the verdicts with plain simulations of every failure at every resting place.
class GoalLawTest {

    private static final LocalDate TODAY = LocalDate.of(2030, 1, 1);
    /// Makes a small design take the shortcuts of a large one.
    private static final SearchLimits WITH_SHORTCUTS = new SearchLimits(0, Long.MAX_VALUE);
    private static final SearchLimits CUT_SHORT = new SearchLimits(0, 10_000);
    private static final int IDLE_NODES = 20;

    enum Family {
        ROOM, SHOP, CABLING, RACKS, FLEET;

        Topology create(int seed) throws IOException, UnusableFileException {
            RandomRacks.Workload[] workloads = RandomRacks.Workload.values();
            RandomRacks.Difference[] differences = RandomRacks.Difference.values();
            return switch (this) {
                case ROOM -> RandomMachineRoom.of(seed).topology();
                case SHOP -> RandomShop.of(seed).topology();
                case CABLING -> DesignText.parse("cabling", RandomCabling.design(seed)).design().topology();
                case RACKS -> RandomRacks.of(workloads[seed % workloads.length], differences[seed % differences.length], seed).topology();
                case FLEET -> RandomFleet.of(seed);
            };
        }
    }

    static IntStream manySeeds() {
        return IntStream.range(0, ProofSize.CURRENT.of(100));
    }

    @Tag("full")
    @ParameterizedTest
    @MethodSource("manySeeds")
    void holdForManyDesigns(int seed) throws IOException, UnusableFileException {
        for (Family family : Family.values()) {
            holdForRandomDesigns(family, seed);
            if (seed % 5 == 0) {
                holdForReturnsAndColdStarts(family, seed);
            }
        }
    }

    /// In machine room 92, a service stays down only if another one has moved before the failure.
    @ParameterizedTest
    @CsvSource({"ROOM, 0", "ROOM, 92", "SHOP, 0", "SHOP, 1", "CABLING, 0", "RACKS, 1", "FLEET, 0", "FLEET, 1"})
    void holdForRandomDesigns(Family family, int seed) throws IOException, UnusableFileException {
        compare(family.create(seed), FailureKind.SINGLE, false);
    }

    /// In cabling 30, a VM of the cluster serves the SBD disk.
    @ParameterizedTest
    @CsvSource({"ROOM, 0", "SHOP, 1", "RACKS, 1", "FLEET, 0", "CABLING, 30"})
    void holdForReturnsAndColdStarts(Family family, int seed) throws IOException, UnusableFileException {
        Topology topology = family.create(seed);
        compare(topology, FailureKind.RESTARTS, false);

        // With all nodes, a cold start ends like the first start, unless the start needs something that the cluster itself provides.
        WhatIf whatIf = WhatIf.of(Facts.of(topology));
        Outcome start = whatIf.next(whatIf.running(), List.of(new Event.ColdStart(Optional.empty())));
        boolean hasCircle = start.warnings().stream().anyMatch(Warning.StartCircle.class::isInstance);
        if (!hasCircle) {
            assertThat(down(whatIf, start)).isSubsetOf(down(whatIf, whatIf.next(whatIf.running(), List.of())));
        }
    }

    private static List<String> down(WhatIf whatIf, Outcome outcome) {
        return ServiceImpact.of(whatIf, outcome).down().stream().map(Services.Unit::name).toList();
    }

    @ParameterizedTest
    @CsvSource({"three-node-remotes-guests", "three-nodes-by-hand", "two-node-qdevice", "stretched-two-site"})
    void holdForTheSamples(String sample) throws IOException, UnusableFileException {
        compare(sample(sample), FailureKind.SINGLE, false);
    }

    @Tag("full")
    @Test
    void holdForTheReferenceDeployment() throws IOException, UnusableFileException {
        compare(sample("scale-out-16-64-64"), List.of(FailureKind.RACK), false);
    }

    @ParameterizedTest
    @CsvSource({"ROOM, 12", "SHOP, 3"})
    void holdForSeveralLossesAndDuringMaintenance(Family family, int seed) throws IOException, UnusableFileException {
        Topology topology = family.create(seed);

        compare(Designs.from(topology).survive(2).design().topology(), List.of(FailureKind.NODES), false);
        compare(topology, List.of(FailureKind.HOST), true);
        compare(topology, List.of(FailureKind.COLD_START), true);
    }

    @Tag("full")
    @Test
    void holdDuringTheMaintenanceOfRemoteNodes() throws IOException, UnusableFileException {
        compare(Family.FLEET.create(1), List.of(FailureKind.HOST), true);
    }

    @Tag("full")
    @ParameterizedTest
    @MethodSource("manySeeds")
    void holdForManyDesignsWithSeveralLosses(int seed) throws IOException, UnusableFileException {
        holdForSeveralLossesAndDuringMaintenance(seed % 2 == 0 ? Family.ROOM : Family.SHOP, seed);
    }

    /// Pacemaker counts the connections and fence devices of idle nodes when it balances the load, so services can start on other nodes.
    /// Without stickiness, they cannot rest on their former nodes, and the goal is really met. The law then holds with stickiness.
    /// In cabling 22, vip is unreachable only after a move, during which nfs stops for a reason of its own.
    @ParameterizedTest
    @CsvSource({"ROOM, 92", "FLEET, 3", "CABLING, 7", "CABLING, 22", "CABLING, 37", "CABLING, 62", "CABLING, 72"})
    void idleNodesNeverMakeAMissedGoalMet(Family family, int seed) throws IOException, UnusableFileException {
        Topology topology = family.create(seed);
        List<String> met = metWithIdleNodes(topology);

        if (!met.isEmpty() && idleNodesChangeTheStart(topology)) {
            met = metWithIdleNodes(Designs.from(topology).resourceDefault("resource-stickiness", "1").design().topology());
        }
        assertThat(met).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"three-node-remotes-guests", "three-nodes-by-hand", "two-node-qdevice", "stretched-two-site"})
    void idleNodesNeverMakeAMissedGoalOfASampleMet(String sample) throws IOException, UnusableFileException {
        assertThat(metWithIdleNodes(sample(sample))).isEmpty();
    }

    @Tag("full")
    @ParameterizedTest
    @MethodSource("manySeeds")
    void idleNodesNeverMakeAMissedGoalMetInManyDesigns(int seed) throws IOException, UnusableFileException {
        idleNodesNeverMakeAMissedGoalMet(Family.values()[seed % Family.values().length], seed);
    }

    private static Topology sample(String name) throws IOException, UnusableFileException {
        return DesignFile.read(Path.of("samples", name + ".yaml")).design().topology();
    }

    private static boolean idleNodesChangeTheStart(Topology topology) {
        Map<String, String> with = WhatIf.of(Facts.of(withIdleNodes(topology))).running().placement();
        return !with.entrySet().containsAll(WhatIf.of(Facts.of(topology)).running().placement().entrySet());
    }

    private static Topology withIdleNodes(Topology topology) {
        List<String> resources = Services.of(Facts.of(topology)).units().stream().map(Services.Unit::resource).map(Resource::name).toList();
        Designs designs = Designs.from(topology);
        for (int number = 1; number <= IDLE_NODES; number++) {
            String node = "idle" + number;
            designs.resource(node, "ocf:pacemaker:remote").param(node, "server", node + ".example.org")
                    .fenceAt("fence-" + node, "fence_ipmilan", node);
            resources.forEach(resource -> designs.location(resource, node, "-INFINITY"));
        }
        return designs.design().topology();
    }

    /// Returns the services and kinds of failure whose missed goals are met after idle remote nodes are added.
    private static List<String> metWithIdleNodes(Topology topology) {
        List<ServiceGoal> goals = List.of(new ServiceGoal(List.of(), FailureKind.SINGLE, Optional.empty()));
        Topology larger = withIdleNodes(topology);

        GoalMatrix before = GoalSearch.of(Facts.of(topology)).required(Design.of(topology).withGoals(goals), TODAY);
        GoalMatrix after = GoalSearch.of(Facts.of(larger), WITH_SHORTCUTS).required(Design.of(larger).withGoals(goals), TODAY);

        List<String> met = new ArrayList<>();
        for (GoalCell cell : before.cells()) {
            if (cell.is(GoalVerdict.NOT_MET) && after.cell(cell.service().name(), cell.kind()).orElseThrow().is(GoalVerdict.MET)) {
                met.add(cell.service().name() + " " + cell.kind());
            }
        }
        return met;
    }

    private static void compare(Topology topology, List<FailureKind> kinds, boolean duringMaintenance) {
        Facts facts = Facts.of(topology);
        EveryFailure oracle = new EveryFailure(facts);
        for (FailureKind kind : kinds) {
            Map<String, Witness> worst = oracle.worst(kind, duringMaintenance);
            for (SearchLimits limits : List.of(SearchLimits.DEFAULT, WITH_SHORTCUTS, CUT_SHORT)) {
                for (GoalCell cell : cells(facts, limits, kind, goals(facts, kind, worst, -1, duringMaintenance))) {
                    Optional<Witness> witness = Optional.ofNullable(worst.get(cell.service().name()))
                            .filter(each -> kind != FailureKind.NODES || each.seconds() == EveryFailure.DOWN);
                    assertThat(witness.isPresent() && cell.is(GoalVerdict.MET))
                            .as("%s, %s, %s is met with %s, but %s", cell.service().name(), kind, limits, cell.value(), witness).isFalse();
                    cell.misses().stream().limit(2).forEach(miss -> assertReplays(GoalSearch.of(facts).whatIf(), miss));
                }
            }
            assertDecided(cells(facts, WITH_SHORTCUTS, kind, goals(facts, kind, worst, 0, duringMaintenance)), worst);
        }
    }

    /// Gives each service a limit that differs from its slowest recovery by some seconds.
    private static List<ServiceGoal> goals(Facts facts, FailureKind kind, Map<String, Witness> worst, int margin, boolean maintained) {
        List<ServiceGoal> goals = new ArrayList<>();
        for (String service : kind == FailureKind.NODES ? List.<String>of() : Services.of(facts).names().stream().sorted().toList()) {
            Optional<Integer> within = Optional.ofNullable(worst.get(service)).map(Witness::seconds)
                    .filter(seconds -> seconds < EveryFailure.DOWN).map(seconds -> (int) (seconds + margin));
            goals.add(new ServiceGoal(List.of(service), List.of(kind), within, Optional.empty(), maintained));
        }
        return goals;
    }

    private static List<GoalCell> cells(Facts facts, SearchLimits limits, FailureKind kind, List<ServiceGoal> goals) {
        return GoalSearch.of(facts, limits).matrix(Design.of(facts.topology()).withGoals(goals), TODAY, List.of(kind)).cells();
    }

    /// A search that leaves its verdicts unknown would satisfy the other laws.
    private static void assertDecided(List<GoalCell> cells, Map<String, Witness> worst) {
        Stream<GoalCell> cutShort = cells.stream().filter(GoalCell::isCutShort);
        assertThat(cutShort.map(cell -> cell.service().name() + " " + cell.kind())).isEmpty();
        for (GoalCell cell : cells) {
            Witness witness = worst.get(cell.service().name());
            if (witness != null && witness.seconds() == EveryFailure.DOWN && cell.verdict().isPresent()) {
                assertThat(cell.verdict()).as("%s, %s: %s", cell.service().name(), cell.kind(), witness).contains(GoalVerdict.NOT_MET);
            }
        }
    }

    private static void assertReplays(WhatIf whatIf, GoalMiss miss) {
        GoalTrial trial = miss.trial();
        assertThat(trial.service()).isEqualTo(miss.service().name());
        if (!trial.steps().isEmpty()) {
            assertThat(new ServiceEffects(whatIf).after(trial.outcomes(whatIf))).as("%s", trial.replay()).containsEntry(trial.service(),
                    trial.effect());
        }
    }
}
