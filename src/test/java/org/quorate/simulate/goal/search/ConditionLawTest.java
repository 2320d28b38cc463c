package org.quorate.simulate.goal.search;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.analysis.Facts;
import org.quorate.analysis.Part;
import org.quorate.designfile.DesignFile;
import org.quorate.finding.UnusableFileException;
import org.quorate.model.Design;
import org.quorate.model.Element;
import org.quorate.model.FailureKind;
import org.quorate.model.ServiceGoal;
import org.quorate.model.Topology;
import org.quorate.simulate.goal.GoalCell;
import org.quorate.simulate.goal.GoalGap;
import org.quorate.simulate.goal.GoalMatrix;
import org.quorate.simulate.goal.GoalTrial;
import org.quorate.simulate.goal.GoalVerdict;

/// Forgets one fact of a complete design, and compares the verdicts with those for each of its answers.
class ConditionLawTest {

    private static final String COMPLETE = "src/test/resources/cases/conditions/complete.yaml";
    private static final List<FailureKind> KINDS = FailureKind.OF_GOALS.stream().filter(kind -> kind != FailureKind.CRASH).toList();

    static IntStream manySeeds() {
        return IntStream.range(0, 20);
    }

    static List<String> smallSamples() {
        return List.of("three-node-remotes-guests", "three-nodes-by-hand", "two-node-qdevice", "stretched-two-site");
    }

    @Test
    void theCompleteDesignHasNoCondition() throws IOException, UnusableFileException {
        assertThat(matrix(read(COMPLETE), KINDS).cells()).hasSameSizeAs(KINDS).allMatch(cell -> cell.is(GoalVerdict.MET));
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void holdInRandomDesigns(int seed) throws IOException, UnusableFileException {
        check(withRandomFaults(seed), seed, 6);
    }

    @ParameterizedTest
    @MethodSource("smallSamples")
    void holdInTheSamples(String sample) throws IOException, UnusableFileException {
        check(read("samples/" + sample + ".yaml"), 0, 1);
    }

    @Tag("full")
    @ParameterizedTest
    @MethodSource("manySeeds")
    void holdForEachFactOfManyDesigns(int seed) throws IOException, UnusableFileException {
        check(withRandomFaults(seed), seed, Integer.MAX_VALUE);
    }

    @Tag("full")
    @ParameterizedTest
    @MethodSource("smallSamples")
    void holdForManyFactsOfTheSamples(String sample) throws IOException, UnusableFileException {
        check(read("samples/" + sample + ".yaml"), 1, 40);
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

    private static GoalMatrix matrix(Topology topology, List<FailureKind> kinds) {
        Design design = Design.of(topology).withGoals(List.of(new ServiceGoal(List.of(), kinds, Optional.of(300))));
        return GoalSearch.of(Facts.of(topology)).matrix(design, LocalDate.EPOCH, kinds);
    }

    private static void check(Topology complete, int seed, int mostFacts) {
        List<StatedFact> facts = new ArrayList<>(StatedFact.in(complete));
        Collections.shuffle(facts, new Random(seed));
        List<String> broken = new ArrayList<>();
        for (StatedFact fact : facts.subList(0, Math.min(mostFacts, facts.size()))) {
            Topology without = with(complete, fact.forgotten());
            List<GoalCell> promises = matrix(without, KINDS).cells().stream()
                    .filter(cell -> cell.is(GoalVerdict.MET) || isConditionalOnlyOn(cell, fact.forgotten())).toList();
            for (StatedFact.Answer answer : fact.answers()) {
                List<GoalCell> applying = promises.stream().filter(cell -> satisfies(without, answer, cell)).toList();
                GoalMatrix stated = matrix(with(complete, answer.object()), applying.stream().map(GoalCell::kind).distinct().toList());
                for (GoalCell cell : applying) {
                    GoalCell now = stated.cell(cell.service().name(), cell.kind()).orElseThrow();
                    // In the stretched sample, a rack in the third site brings a fence race, which no fact decides.
                    boolean isRace = now.trials().stream().anyMatch(trial -> trial.effect().doubt().isPresent());
                    boolean isKept = now.is(GoalVerdict.MET) || now.isConditional() || isRace;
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
        return answer.value().filter(Facts.of(topology).faultTree().outage(avoided)::works).isPresent();
    }
}
