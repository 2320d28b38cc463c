package org.quorate.template;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.quorate.ProofSize;
import org.quorate.analysis.Facts;
import org.quorate.designfile.DesignFile;
import org.quorate.model.Design;
import org.quorate.model.FailureKind;
import org.quorate.simulate.goal.GoalCell;
import org.quorate.simulate.goal.GoalGap;
import org.quorate.simulate.goal.GoalMatrix;
import org.quorate.simulate.goal.GoalMiss;
import org.quorate.simulate.goal.GoalTrial;
import org.quorate.simulate.goal.GoalVerdict;
import org.quorate.simulate.goal.search.GoalSearch;
import org.quorate.simulate.whatif.timeline.Downtime;

/// Holds the samples and templates to their goals.
public class ShippedGoalsTest {

    /// Only the time limit of an intention may stay unknown, and only for lack of a database's own recovery time.
    public static GoalMatrix assertGoalsHold(Design design) {
        return assertGoalsHold(design, ShippedGoalsTest::lacksOnlyDatabaseTime);
    }

    private static GoalMatrix assertGoalsHold(Design design, Predicate<GoalCell> mayBeUnknown) {
        GoalMatrix matrix = GoalSearch.of(Facts.of(design.topology())).required(design, LocalDate.MAX);
        assertThat(matrix.required().stream()
                .filter(cell -> cell.is(GoalVerdict.NOT_MET) || (cell.is(GoalVerdict.UNKNOWN) && !mayBeUnknown.test(cell)))
                .map(ShippedGoalsTest::describe)).as(design.info().title()).isEmpty();
        assertThat(matrix.scenarios()).allMatch(scenario -> scenario.verdict() == GoalVerdict.MET);
        assertThat(design.goals()).isNotEmpty();
        assertThat(matrix.required().stream().map(GoalCell::service)).containsAll(matrix.services());
        assertThat(design.settings().waivers()).filteredOn(waiver -> waiver.rule().equals(GoalMiss.RULE)).as("accepted risks exist")
                .isSubsetOf(matrix.misses().stream().flatMap(miss -> miss.waiver().stream()).toList());
        return matrix;
    }

    private static boolean lacksOnlyDatabaseTime(GoalCell cell) {
        return !cell.requirement().orElseThrow().isGoal() && cell.requirement().orElseThrow().within().isPresent()
                && cell.trials().stream().anyMatch(trial -> trial.effect().downtime().filter(Downtime::isPartial).isPresent());
    }

    private static String describe(GoalCell cell) {
        return "%s, %s: %s %s %s".formatted(cell.service().name(), cell.kind().word(), cell.value(),
                cell.worst().map(GoalTrial::replay).orElse(List.of()), cell.gap().map(GoalGap::text).orElse(""));
    }

    static List<Path> samples() throws IOException {
        try (Stream<Path> files = Files.list(Path.of("samples"))) {
            return files.filter(file -> file.toString().endsWith(".yaml")).sorted().toList();
        }
    }

    /// `SamplesTest` shows that the samples are the templates' defaults.
    @ParameterizedTest
    @MethodSource("samples")
    void aSampleMeetsItsGoalsWithTimeToSpare(Path sample) throws Exception {
        for (GoalCell cell : assertGoalsHold(DesignFile.read(sample).design()).required()) {
            assertThat(cell.tightMargin()).as(describe(cell)).isEmpty();
        }
    }

    @Test
    void theClusterWideLimitAlsoCoversAFailureThatHasAGoal() throws Exception {
        GoalMatrix matrix = assertGoalsHold(DesignFile.read(Path.of("samples/two-node-qdevice.yaml")).design());
        Downtime rack = matrix.cell("shop1", FailureKind.RACK).flatMap(GoalCell::worst).orElseThrow().effect().downtime().orElseThrow();
        assertThat(matrix.timeBasis().orElseThrow()).contains("up to %d s".formatted(rack.seconds()));
    }

    @Test
    void theTimeOfTheDatabaseStaysUnknown() {
        GoalMatrix matrix = assertGoalsHold(new TwoNodes().create(Map.of()));
        assertThat(matrix.cell("shop1", FailureKind.RACK).orElseThrow().verdict()).contains(GoalVerdict.UNKNOWN);
    }

    @Test
    void theTimeLimitAllowsForTheRemoteNodesOfARack() {
        assertGoalsHold(new RemotesAndGuests().create(Map.of("remotes", 21, "guests", 1)));
    }

    /// Returns every combination of the least, default and largest values.
    static Stream<Arguments> sizes() {
        return Templates.all().stream().flatMap(template -> {
            Stream<Map<String, Integer>> sizes = Stream.of(Map.of());
            for (Parameter parameter : template.parameters()) {
                sizes = sizes.flatMap(size -> Stream.of(parameter.least(), parameter.byDefault(), parameter.most()).distinct()
                        .map(value -> with(size, parameter.name(), value)));
            }
            return ProofSize.CURRENT.sample(sizes.toList()).stream().map(size -> Arguments.of(template.name(), size));
        });
    }

    private static Map<String, Integer> with(Map<String, Integer> size, String name, int value) {
        Map<String, Integer> extended = new TreeMap<>(size);
        extended.put(name, value);
        return extended;
    }

    @Tag("full")
    @ParameterizedTest
    @MethodSource("sizes")
    void aTemplateMeetsItsGoalsAtEachSize(String template, Map<String, Integer> size) {
        // With 100 guest nodes, the search can reach its limit, as docs/goals.md states.
        boolean isLargest = size.getOrDefault("guests", 0) == 100;
        assertGoalsHold(Templates.named(template).orElseThrow().create(size),
                cell -> lacksOnlyDatabaseTime(cell) || (isLargest && cell.isCutShort()));
    }
}
