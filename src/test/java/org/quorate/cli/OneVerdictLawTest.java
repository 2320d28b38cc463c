package org.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.quorate.analysis.Facts;
import org.quorate.model.Design;
import org.quorate.model.FailureKind;
import org.quorate.rules.Checker;
import org.quorate.rules.DesignCheck;
import org.quorate.rules.catalogue.RuleCatalogue;
import org.quorate.simulate.goal.GoalCell;
import org.quorate.simulate.goal.GoalMatrix;
import org.quorate.simulate.goal.GoalTrial;
import org.quorate.simulate.goal.GoalVerdict;
import org.quorate.simulate.goal.search.StepGoals;
import org.quorate.simulate.whatif.Outcome;
import org.quorate.simulate.whatif.WhatIf;
import org.quorate.simulate.whatif.timeline.Downtime;
import tools.jackson.databind.JsonNode;

/// For each service, failure and start state, all outputs have the same verdict and downtime, and they count findings alike.
class OneVerdictLawTest {

    private static final Checker CHECKER = new Checker(RuleCatalogue.standard());
    private static final List<String> DESIGNS = List.of("pair-lun-one-host", "reconnect-60", "pair-rack", "pair-slow-stop");
    private static final List<String> KINDS = List.of("crash", "host", "network", "power", "storage", "rack", "return", "cold-start");
    /// Each adds a fault, a doubt, a missing fact or an acceptance.
    private static final List<List<String>> EDITS = List.of(List.of("", ""), List.of("reconnect_interval: \\d+s", "reconnect_interval: 5s"),
            List.of("directory: /srv/stock, ", ""), List.of("(?m)^    - \\{name: shelf,", "    - {name: shelf2}\n$0"),
            List.of("\\z", "settings: {severities: {RES-67: 'off', REM-33: 'off'}}\n"));

    static IntStream seeds() {
        return IntStream.range(0, Integer.getInteger("quorate.seeds", 8));
    }

    private static String design(String name) throws IOException {
        return Files.readString(Path.of("src/test/resources/cases/verdicts", name + ".yaml"));
    }

    private static String random(int seed) throws IOException {
        Random random = new Random(seed * 7919L);
        List<String> kinds = new ArrayList<>(KINDS);
        Collections.shuffle(kinds, random);
        String goal = "  - {survive: %s, within: %d}".formatted(kinds.subList(0, 3), 60 + 40 * random.nextInt(4));
        List<String> edit = EDITS.get(seed % EDITS.size());
        return design(DESIGNS.get(seed % DESIGNS.size())).replaceFirst("(?m)^  - \\{survive.*$", goal).replaceAll(edit.get(0), edit.get(1));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void allOutputsAgree(int seed, @TempDir Path folder) throws IOException {
        String text = random(seed);
        String file = Files.writeString(folder.resolve("design.yaml"), text).toString();
        Design design = GoalCases.parsed(text);
        Facts facts = Facts.of(design.topology());
        GoalMatrix inWindow = DesignCheck.of(CHECKER, design, facts).verdicts().including(FailureKind.SINGLE);
        CheckAnswer check = CheckAnswer.to(file);

        assertThat(inWindow.required()).isNotEmpty().allSatisfy(cell -> assertReplays(cell, design, facts));
        assertThat(check.json().path("goals").valueStream().map(OneVerdictLawTest::describe))
                .containsExactlyElementsOf(inWindow.required().stream().map(OneVerdictLawTest::describe).toList());
        assertThat(Answer.to("sweep", file).out()).startsWith(inWindow.headline());
        String other = Files.writeString(folder.resolve("other.yaml"), text.replace("stickiness: 100", "stickiness: 101")).toString();
        assertThat(Answer.to("diff", other, file).out()).contains("Goals: " + inWindow.headline());

        String report = Answer.to("export", file, "--format", "report").out().replaceAll("<[^>]*>", "");
        if (check.errors().isEmpty()) {
            assertThat(report).containsIgnoringCase(inWindow.headline());
        } else {
            assertThat(report).contains("Not ready");
        }
        assertThat(report).containsPattern(
                "(design has|Not ready:) %d errors?, %d warning".formatted(check.errors().size(), check.warnings().size()));
    }

    private static String describe(JsonNode goal) {
        return String.join(" ", goal.path("service").asString(), goal.path("kind").asString(), goal.path("verdict").asString(),
                goal.path("downtime").toString());
    }

    private static String describe(GoalCell cell) {
        return String.join(" ", cell.service().name(), cell.kind().word(), cell.verdict().orElseThrow().word(),
                cell.worst().flatMap(trial -> trial.effect().downtime()).map(Downtime::seconds).map(String::valueOf).orElse("null"));
    }

    /// `simulate` and What-if show the downtime of each trial, and their worst verdict is that of the cell.
    private static void assertReplays(GoalCell cell, Design design, Facts facts) {
        WhatIf whatIf = WhatIf.of(facts);
        StepGoals goals = DesignCheck.of(CHECKER, design, whatIf.facts()).verdicts().ofSteps(whatIf);
        List<GoalVerdict> verdicts = new ArrayList<>();
        for (GoalTrial trial : cell.trials()) {
            List<Outcome> steps = trial.outcomes(whatIf);
            Optional<StepGoals.Result> result = goals.results(steps.subList(0, steps.size() - 1), steps.getLast()).stream()
                    .filter(each -> each.kind() == cell.kind() && each.service().name().equals(trial.service())).findFirst();
            if (!trial.failure().events().isEmpty()) {
                assertThat(result).as("%s: %s", cell.kind(), trial.replay()).isPresent();
                assertThat(result.orElseThrow().effect().downtime()).as("%s", trial.replay()).isEqualTo(trial.effect().downtime());
                verdicts.add(result.orElseThrow().verdict());
            }
        }
        if (!verdicts.isEmpty()) {
            assertThat(cell.verdict()).as(describe(cell)).contains(Collections.min(verdicts));
        }
    }

    @Test
    void aMergedRowOfADiffShowsItsWorstMember(@TempDir Path folder) throws IOException {
        String text = design("reconnect-60");
        Path before = Files.writeString(folder.resolve("before.yaml"), text.replace("directory: /srv/stock, ", ""));
        Path after = Files.writeString(folder.resolve("after.yaml"), text);

        assertThat(Answer.to("diff", before.toString(), after.toString(), "--verbose").out())
                .containsPattern("Goal of stock \\(crash, host\\)\\s+Before: .*\\s+After: +met: 77 s");
    }

    @Test
    void aSweepShowsTheFencingThatATimeoutCauses() throws IOException {
        assertThat(Answer.typing(design("pair-slow-stop"), "sweep", "-", "--verbose").out()).contains("A crash gets fern1 fenced")
                .containsPattern("Fencing +Fenced +Fenced");
    }

    @Test
    void aVerdictNamesTheTypicalAndTheWorstTime() throws IOException {
        String text = design("reconnect-60");

        assertThat(List.of(Answer.typing(text, "check", "-"), Answer.typing(text, "sweep", "-"),
                Answer.typing(text, "simulate", "-", "--fail", "host:fern1"), Answer.typing(text, "export", "-", "--format", "report")))
                .allSatisfy(answer -> assertThat(answer.out().replace('\n', ' '))
                        .containsPattern("typical times? \\(.*77 s\\), not to .*3\\d\\d s"));
    }

    @Test
    void sbdCanFenceClusterNodesWithoutAHostList() throws IOException {
        String text = design("sbd-on-witness");

        assertThat(Answer.typing(text, "export", "-", "--format", "report").out()).doesNotContain("unknown whether fence-sbd");
        assertThat(Answer.typing(text, "simulate", "-", "--fail", "host:oak1").out()).doesNotContain("targets of fence-sbd");
    }
}
