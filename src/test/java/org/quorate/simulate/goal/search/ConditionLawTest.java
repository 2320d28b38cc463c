package org.quorate.simulate.goal.search;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.ProofSize;
import org.quorate.analysis.Facts;
import org.quorate.analysis.hardware.Part;
import org.quorate.analysis.paths.FaultTree;
import org.quorate.designfile.DesignFile;
import org.quorate.finding.UnusableFileException;
import org.quorate.model.Design;
import org.quorate.model.Element;
import org.quorate.model.FailureKind;
import org.quorate.model.ServiceGoal;
import org.quorate.model.SharedStorage;
import org.quorate.model.Switch;
import org.quorate.model.Topology;
import org.quorate.model.edit.Edit;
import org.quorate.rules.Checker;
import org.quorate.rules.DesignCheck;
import org.quorate.rules.catalogue.RuleCatalogue;
import org.quorate.simulate.goal.GoalCell;
import org.quorate.simulate.goal.GoalGap;
import org.quorate.simulate.goal.GoalMatrix;
import org.quorate.simulate.goal.GoalTrial;
import org.quorate.simulate.goal.GoalVerdict;

/// Deleting an optional key of the hardware, or all switches or all storage, never turns Not met into Met. A key is deleted from one
/// object, with a comparison for each of its answers, and from all objects at once.
class ConditionLawTest {

    private static final Checker CHECKER = new Checker(RuleCatalogue.standard());
    private static final String COMPLETE = "src/test/resources/cases/conditions/complete.yaml";
    private static final List<FailureKind> KINDS = FailureKind.OF_GOALS.stream().filter(kind -> kind != FailureKind.CRASH).toList();
    private static final List<FailureKind> NODE_LOSSES =
            List.of(FailureKind.HOST, FailureKind.NODES, FailureKind.RETURN, FailureKind.COLD_START);

    private static final String OBSERVED =
            "The key records how a system is set up. Without it, the system is assumed to be set up as the cluster requires.";

    /// The deletions that can turn Not met into Met, each with its reason.
    private static final List<Exemption> EXEMPTIONS = List.of(
            new Exemption("Lun.users", KINDS, "Without the key, the design states that all machines can access the volume."),
            new Exemption("SiteLink.networks", KINDS, "Without the key, the design states that the link carries all networks."),
            new Exemption("ManagementController.power", KINDS, "Without the key, the design states that the BMC has the host's power."),
            new Exemption("VirtualMachine.drifting", KINDS, "Without the flag, the design states that the VM stays on its host."),
            new Exemption("Host.interfaces", KINDS, OBSERVED), new Exemption("VirtualMachine.interfaces", KINDS, OBSERVED),
            new Exemption("Host.resolves", KINDS, OBSERVED), new Exemption("VirtualMachine.resolves", KINDS, OBSERVED),
            new Exemption("Network.openPorts", KINDS, OBSERVED),
            new Exemption("SharedStorage.place", NODE_LOSSES,
                    "Storage without a place can be in a spare machine, but is assumed not to be in one that runs a node or qnetd."),
            new Exemption("Primitive.times", KINDS, "Only a database has no default time. ConditionsTest covers that condition."),
            new Exemption("all Switch", NODE_LOSSES, "A design without switches needs none for the loss of a host."),
            new Exemption("all SharedStorage", NODE_LOSSES,
                    "A design without storage has none inside a host. Disks that must move are a condition even then."));

    private record Exemption(String deletion, List<FailureKind> kinds, String reason) {
    }

    static IntStream manySeeds() {
        return IntStream.range(0, ProofSize.CURRENT.of(20));
    }

    static List<String> smallSamples() {
        return List.of("three-node-remotes-guests", "three-nodes-by-hand", "two-node-qdevice", "stretched-two-site");
    }

    @Test
    void theCompleteDesignHasNoCondition() throws IOException, UnusableFileException {
        assertThat(verdicts(read(COMPLETE), KINDS).cells()).hasSameSizeAs(KINDS).allMatch(cell -> cell.is(GoalVerdict.MET));
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void holdInRandomDesigns(int seed) throws IOException, UnusableFileException {
        check(withRandomFaults(seed), seed, 3);
    }

    @ParameterizedTest
    @MethodSource("smallSamples")
    void holdInTheSamples(String sample) throws IOException, UnusableFileException {
        check(read("samples/" + sample + ".yaml"), 0, 1);
    }

    @ParameterizedTest
    @CsvSource({"verdicts/guests-sized, HOST", "window-ship/shop-switch, RACK", "conditions/virtual-nodes, POWER"})
    void holdIfAKeyIsDeletedEverywhere(String name, FailureKind missed) throws IOException, UnusableFileException {
        Topology faulty = read("src/test/resources/cases/" + name + ".yaml");

        assertThat(checkWholeDeletions(faulty, List.of(missed))).as("missed goals").isPositive();
    }

    @Test
    void eachExemptionNamesAnOptionalKey() {
        assertThat(EXEMPTIONS.stream().map(each -> each.deletion().split("\\.")).filter(parts -> parts.length == 2))
                .allMatch(parts -> StatedFact.isOptional(parts[0], parts[1]));
    }

    @Tag("full")
    @ParameterizedTest
    @ValueSource(strings = {"verdicts/guests-sized", "window-ship/shop-switch", "conditions/virtual-nodes"})
    void holdForEachFactOfFaultyDesigns(String name) throws IOException, UnusableFileException {
        Topology faulty = read("src/test/resources/cases/" + name + ".yaml");
        check(faulty, 0, ProofSize.CURRENT.of(StatedFact.in(faulty).size()));
        checkWholeDeletions(faulty, KINDS);
    }

    @Tag("full")
    @ParameterizedTest
    @MethodSource("manySeeds")
    void holdForEachFactOfManyDesigns(int seed) throws IOException, UnusableFileException {
        check(withRandomFaults(seed), seed, Integer.MAX_VALUE);
        checkWholeDeletions(withRandomFaults(seed), KINDS);
    }

    @Tag("full")
    @ParameterizedTest
    @MethodSource("smallSamples")
    void holdForManyFactsOfTheSamples(String sample) throws IOException, UnusableFileException {
        check(read("samples/" + sample + ".yaml"), 1, ProofSize.CURRENT.of(40));
    }

    private static Topology read(String file) throws IOException, UnusableFileException {
        return DesignFile.read(Path.of(file)).design().topology();
    }

    /// Gives some facts a random answer. Seed 0 changes nothing.
    private static Topology withRandomFaults(int seed) throws IOException, UnusableFileException {
        Random random = new Random(seed);
        Topology topology = read(COMPLETE);
        for (int fault = 0; fault < Math.min(seed, 2 + seed % 4); fault++) {
            List<StatedFact> facts = StatedFact.in(topology).stream().filter(fact -> fact.answers().size() > 1).toList();
            List<StatedFact.Answer> answers = facts.get(random.nextInt(facts.size())).answers();
            topology = with(topology, answers.get(random.nextInt(answers.size())).object());
        }
        return topology;
    }

    private static Topology with(Topology topology, Element changed) {
        return topology.withElements(topology.elements().with(changed));
    }

    private static GoalMatrix verdicts(Topology topology, List<FailureKind> kinds) {
        if (kinds.isEmpty()) {
            return GoalMatrix.EMPTY;
        }
        Design design = Design.of(topology).withGoals(List.of(new ServiceGoal(List.of(), kinds, Optional.of(300))));
        Facts facts = Facts.of(topology);
        GoalMatrix simulated = GoalSearch.of(facts).matrix(design, LocalDate.EPOCH, kinds);
        // The rules take longer than the search, and never make a verdict better.
        return simulated.cells().stream().anyMatch(cell -> cell.is(GoalVerdict.MET)) ? DesignCheck.of(CHECKER, design, facts).goals()
                : simulated;
    }

    private static boolean isExempt(String deletion, FailureKind kind) {
        return EXEMPTIONS.stream().anyMatch(each -> each.deletion().equals(deletion) && each.kinds().contains(kind));
    }

    /// @return the number of missed cells of the design
    private static int checkWholeDeletions(Topology faulty, List<FailureKind> kinds) {
        List<GoalCell> missed = verdicts(faulty, kinds).cells().stream().filter(cell -> cell.is(GoalVerdict.NOT_MET)).toList();
        Map<String, Topology> deletions = new LinkedHashMap<>();
        StatedFact.in(faulty).forEach(fact -> deletions.computeIfAbsent(fact.key(), key -> withoutKey(faulty, key)));
        deletions.put("all Switch", withoutAll(faulty, Switch.class));
        deletions.put("all SharedStorage", withoutAll(faulty, SharedStorage.class));
        List<String> broken = new ArrayList<>();
        deletions.forEach((deletion, topology) -> {
            List<GoalCell> binding = missed.stream().filter(cell -> !isExempt(deletion, cell.kind())).toList();
            GoalMatrix without = verdicts(topology, binding.stream().map(GoalCell::kind).distinct().toList());
            for (GoalCell cell : binding) {
                if (without.cell(cell.service().name(), cell.kind()).filter(now -> now.is(GoalVerdict.MET)).isPresent()) {
                    broken.add("without %s: %s is met for %s, despite %s".formatted(deletion, cell.kind(), cell.service().name(),
                            cell.worst().map(GoalTrial::replay)));
                }
            }
        });
        assertThat(broken).isEmpty();
        return missed.size();
    }

    private static Topology withoutKey(Topology topology, String key) {
        Optional<StatedFact> next = StatedFact.in(topology).stream().filter(fact -> fact.key().equals(key)).findFirst();
        return next.map(fact -> withoutKey(with(topology, fact.forgotten()), key)).orElse(topology);
    }

    private static Topology withoutAll(Topology topology, Class<? extends Element> type) {
        return Edit.remove("", topology.all(type).map(Element::id).toList()).apply(Design.of(topology)).topology();
    }

    private static void check(Topology complete, int seed, int mostFacts) {
        List<StatedFact> facts = new ArrayList<>(StatedFact.in(complete));
        Collections.shuffle(facts, new Random(seed));
        List<String> broken = new ArrayList<>();
        for (StatedFact fact : facts.subList(0, Math.min(mostFacts, facts.size()))) {
            Topology without = with(complete, fact.forgotten());
            List<GoalCell> promises = verdicts(without, KINDS).cells().stream().filter(cell -> !isExempt(fact.key(), cell.kind()))
                    .filter(cell -> cell.is(GoalVerdict.MET) || isConditionalOnlyOn(cell, fact.forgotten())).toList();
            for (StatedFact.Answer answer : fact.answers()) {
                List<GoalCell> applying = promises.stream().filter(cell -> satisfies(without, answer, cell)).toList();
                GoalMatrix stated = verdicts(with(complete, answer.object()), applying.stream().map(GoalCell::kind).distinct().toList());
                for (GoalCell cell : applying) {
                    GoalCell now = stated.cell(cell.service().name(), cell.kind()).orElseThrow();
                    // In the stretched sample, a rack in the third site brings a fence race, which no fact decides.
                    boolean isRace = now.trials().stream().anyMatch(trial -> trial.effect().doubt().isPresent());
                    boolean isKept = now.is(GoalVerdict.MET) || now.isConditional() || isRace || now.finding().isPresent();
                    if (now.is(GoalVerdict.NOT_MET) || (cell.isConditional() && !isKept)) {
                        broken.add("%s as %s: %s was %s, and is %s with %s".formatted(fact.name(), answer.value(), cell.kind(),
                                cell.gap().map(GoalGap::text).orElse("met"), now.value(), now.worst().map(GoalTrial::replay)));
                    }
                }
            }
        }
        assertThat(broken).isEmpty();
    }

    private static boolean isConditionalOnlyOn(GoalCell cell, Element object) {
        return cell.isConditional()
                && cell.conditions().stream().allMatch(each -> each.object().equals(Optional.of(object.id())) && !each.avoided().isEmpty());
    }

    /// An answer satisfies a condition if it does not fail with any object that the condition names.
    private static boolean satisfies(Topology topology, StatedFact.Answer answer, GoalCell cell) {
        if (!cell.isConditional()) {
            return true;
        }
        List<Part> avoided = cell.conditions().stream().flatMap(each -> each.avoided().stream()).map(Part::of).toList();
        return answer.value().filter(FaultTree.of(Facts.of(topology)).outage(avoided)::works).isPresent();
    }
}
