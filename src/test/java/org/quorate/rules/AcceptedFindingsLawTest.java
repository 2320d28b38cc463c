package org.quorate.rules;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.ProofSize;
import org.quorate.RandomShop;
import org.quorate.analysis.Facts;
import org.quorate.designfile.DesignFile;
import org.quorate.finding.Finding;
import org.quorate.finding.UnusableFileException;
import org.quorate.model.Design;
import org.quorate.model.FailureKind;
import org.quorate.model.ServiceGoal;
import org.quorate.model.Settings;
import org.quorate.rules.catalogue.RuleCatalogue;
import org.quorate.simulate.goal.GoalCell;
import org.quorate.simulate.goal.GoalMatrix;
import org.quorate.simulate.goal.GoalVerdict;

/// Accepting, downgrading or disabling a finding never turns another verdict into Met.
class AcceptedFindingsLawTest {

    private static final List<ServiceGoal> GOALS = List.of(new ServiceGoal(List.of(), FailureKind.SINGLE, Optional.empty()));
    private static final Checker CHECKER = new Checker(RuleCatalogue.standard());

    static IntStream manySeeds() {
        return IntStream.range(3, 3 + ProofSize.CURRENT.of(37));
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2})
    void holdsForRandomDesigns(int seed) {
        assertNothingBecomesMet(Design.of(RandomShop.of(seed).topology()).withGoals(GOALS));
        assertNothingBecomesMet(Design.of(RandomMachineRoom.of(seed).topology()).withGoals(GOALS));
    }

    @Tag("full")
    @ParameterizedTest
    @MethodSource("manySeeds")
    void holdsForManyDesigns(int seed) {
        holdsForRandomDesigns(seed);
    }

    @ParameterizedTest
    @ValueSource(strings = {"samples/three-node-remotes-guests", "samples/three-nodes-by-hand", "samples/two-node-qdevice",
            "samples/stretched-two-site", "src/test/resources/verdicts/too-little-memory"})
    void holdsForTheSamples(String name) throws IOException, UnusableFileException {
        assertNothingBecomesMet(DesignFile.read(Path.of(name + ".yaml")).design().withGoals(GOALS).withSettings(Settings.DEFAULT));
    }

    private static void assertNothingBecomesMet(Design design) {
        Facts facts = Facts.of(design.topology());
        GoalMatrix before = DesignCheck.of(CHECKER, design, facts).goals();
        List<String> rules = DesignCheck.of(CHECKER, design, facts).assess(GoalScope.REQUIRED).result().findings().stream().map(
                Finding::rule).distinct().toList();

        for (Settings settings : acceptances(rules)) {
            GoalMatrix after = DesignCheck.of(CHECKER, design.withSettings(settings), facts).goals();
            for (GoalCell cell : after.required().stream().filter(each -> each.is(GoalVerdict.MET)).toList()) {
                assertThat(before.cell(cell.service().name(), cell.kind()).orElseThrow().verdict())
                        .as("%s, %s before %s", cell.service().name(), cell.kind(), settings).contains(GoalVerdict.MET);
            }
        }
    }

    /// Accepts all rules together in each way, and each rule alone in one of the ways.
    private static List<Settings> acceptances(List<String> rules) {
        List<String> ways = List.of("waiver", "warning", "info", "off");
        List<Settings> all = new ArrayList<>(ways.stream().map(way -> accepting(rules, way)).toList());
        for (int i = 0; i < rules.size(); i++) {
            all.add(accepting(List.of(rules.get(i)), ways.get(i % ways.size())));
        }
        return all;
    }

    private static Settings accepting(List<String> rules, String way) {
        if (way.equals("waiver")) {
            return new Settings(rules.stream().map(rule -> new Settings.Waiver(rule, Optional.empty(), "known")).toList(), Map.of());
        }
        return new Settings(List.of(), rules.stream().collect(Collectors.toMap(rule -> rule, _ -> way)));
    }
}
