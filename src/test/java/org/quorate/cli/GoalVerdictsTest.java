package org.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.cli.output.Display;
import tools.jackson.databind.JsonNode;

/// Checks that `check`, `sweep`, `simulate`, `diff` and scripts give the same verdict.
@Tag("wording")
class GoalVerdictsTest {

    private static final String SAMPLES = "src/test/resources/fixed-designs/";

    private static String[] simulate(String file, JsonNode goal) {
        return Stream.concat(Stream.of("simulate", file), goal.path("replay").valueStream().map(JsonNode::asString)).toArray(String[]::new);
    }

    private static Answer diff(Path folder, String before, String after) throws IOException {
        return Answer.to("diff", Files.writeString(folder.resolve("a.yaml"), before).toString(),
                Files.writeString(folder.resolve("b.yaml"), after).toString());
    }

    @Test
    void aSoundDesignStaysClean() {
        Answer answer = Answer.to("check", GoalCases.file("base"), "--fail-on", "warning");
        assertThat(answer.code()).isZero();
        assertThat(answer.out()).contains("1 of 1 service meets its goals.").doesNotContain("GOAL-", "not checked");
        assertThat(Answer.typing(GoalCases.text("base"), "check", "-").out()).containsPattern("Survival was not checked.*sweep");
    }

    @ParameterizedTest
    @CsvSource({"array-in-one-room, site, null", "service-in-one-room, site, null", "survive-two, nodes, null", "slow-start, host, 421",
            "switches-in-one-room, site, null", "qnetd-on-node, nodes, null", "idle-node, power, 148"})
    void aMissedIntentionIsAWarningThatReplays(String name, String kind, String downtime) {
        String file = GoalCases.file(name);
        CheckAnswer answer = CheckAnswer.to(file);
        assertThat(answer.code()).isZero();
        assertThat(answer.only("GOAL-01")).matches(finding -> finding.severity().equals("warning") && finding.line() == 4);
        JsonNode goal = answer.json().path("goals").valueStream().filter(each -> each.path("kind").asString().equals(kind)).findFirst()
                .orElseThrow();
        assertThat(List.of(goal.path("verdict").asString(), goal.path("downtime").toString())).containsExactly("not-met", downtime);
        assertThat(Answer.to(simulate(file, goal)).lines("Goal:").getLast()).contains("not met");
        assertThat(Answer.to("sweep", file).out()).startsWith("1 of 1 service misses a goal.")
                .contains("NOT MET").containsIgnoringWhitespaces(answer.only("GOAL-01").json().path("message").asString());
    }

    @ParameterizedTest
    @CsvSource({"two-node-qdevice, 178, 120", "stretched-two-site, 319, 180", "scale-out-16-64-64, 655, 300"})
    void theEarlierSamplesMissTheirFailoverTime(String sample, String actual, String limit) {
        CheckAnswer answer = CheckAnswer.to(SAMPLES + sample + ".yaml", "--fail-on", "warning");
        answer.only("GOAL-01").states(actual, limit);
        assertThat(answer.errors()).isEmpty();
        assertThat(answer.code()).isEqualTo(1);
    }

    @Test
    void theSlowestFailoverCountsEveryRestingPlace() {
        assertThat(Answer.to("sweep", GoalCases.file("idle-node"), "--verbose").out())
                .containsPattern("Slowest failover: about 148 s.*active\\son\\sn3")
                .containsPattern("only after +move:\\S+@n3");
    }

    @Test
    void theMatrixFitsAndDestroyedVmsAreNotCounted() {
        String sample = SAMPLES + "three-node-remotes-guests.yaml";
        for (int width : List.of(100, 70)) {
            String matrix = Answer.shown(new Display(width, false, false), "", "sweep", sample).out().split("Slowest failover", -1)[0];
            assertThat(matrix).containsSubsequence("CRASH", "HOST", "SITE", "NODES");
            assertThat(matrix.lines()).allMatch(line -> line.length() <= width);
        }
        assertThat(Answer.to("sweep", sample).out()).contains("Slowest failover: about 251 s", "12 of 77 single",
                "Not counted: 4 more failures");
        assertThat(Answer.to("simulate", sample, "--fail", "rack-a").out()).contains("about 251 s").doesNotContain("destroyed");
        assertThat(Answer.to("simulate", sample, "--fail", "guest1").out()).contains("guest1 is destroyed", "--do crash:guest1");
    }

    @ParameterizedTest
    @ValueSource(strings = {"{survive: [crash, host, storage, site], within: 30}", "{survive: [host], duringMaintenance: true, within: 5}"})
    void simulateRepeatsTheVerdictOfEachCell(String entry) {
        String design =
                GoalCases.text("array-in-one-room", entry) + "settings: {waivers: [{rule: GOAL-01, failure: array-a, reason: r}]}\n";
        Map<String, String> endings = Map.of("met", "met for this failure.", "not-met", "not met.", "accepted", "is accepted.");
        assertThat(CheckAnswer.typing(design).json().path("goals")).isNotEmpty()
                .allSatisfy(goal -> assertThat(Answer.typing(design, simulate("-", goal)).lines("Goal:")).singleElement().asString()
                        .contains(endings.getOrDefault(goal.path("verdict").asString(), "unknown.")));
    }

    @ParameterizedTest
    @CsvSource({"true, 1", "false, 0"})
    void aFailureAfterAShutdownConcernsOnlyGoalsForMaintenance(boolean duringMaintenance, int lines) {
        String design = GoalCases.text("base", "{survive: [host], duringMaintenance: " + duringMaintenance + "}");
        assertThat(Answer.typing(design, "simulate", "-", "--do", "shutdown:n1", "--then", "n2").lines("Goal:")).hasSize(lines);
    }

    @Test
    void diffShowsASlowerFailoverAndItsRepair(@TempDir Path folder) throws IOException {
        assertThat(Answer.to("diff", GoalCases.file("base"), GoalCases.file("slow-start")).out())
                .containsSubsequence("Worse afterwards: 1 goal result.", "warning Goal of app", "Before: met", "not met", "180 s", "Cause:",
                        "typical times", "Changes");
        assertThat(Answer.to("diff", GoalCases.file("slow-start"), GoalCases.file("base")).out()).contains("unknown Goal of app");
        String slow = Files.readString(Path.of(GoalCases.file("slow-start")));
        assertThat(diff(folder, slow, slow.replace("start: 400", "start: 10")).out()).contains("improved Goal of app");
        assertThat(Answer.to("diff", GoalCases.file("base"), GoalCases.file("scenario-fails")).out())
                .contains("warning Scenario \"two-down\"");
    }

    @Test
    void diffShowsAChangedGoalAlthoughTheClusterIsTheSame(@TempDir Path folder) throws IOException {
        String strict = GoalCases.text("base", "{services: [app], survive: [host], within: 5}");
        Answer tightened = diff(folder, strict.replace("within: 5", "within: 60"), strict);
        assertThat(tightened.out()).contains("error Goal of app (host)", "met: 23 s", "Cause:  goal for app", "within: 60 -> 5");
        assertThat(tightened.code()).isZero();
        assertThat(diff(folder, strict, GoalCases.text("base", "{survive: [crash]}")).out()).contains("- goal for app")
                .doesNotContain("improve");
    }

    @Test
    void everyScriptStatesTheVerdict() {
        String slow = GoalCases.file("slow-start");
        assertThat(List.of(Answer.to("export", slow, "--format", "pcs"), Answer.to("export", slow, "--format", "pcs", "--style", "plain"),
                Answer.to("export", slow, "--format", "ansible"), Answer.to("diff", GoalCases.file("base"), slow, "--format", "pcs")))
                .allSatisfy(script -> assertThat(script.out()).containsPattern("(?m)^#.*1 of 1 service misses a goal.\n#.*Not met: "));
    }
}
