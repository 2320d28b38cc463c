package org.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.simulate.goal.RestartGoalsTest;
import tools.jackson.databind.ObjectMapper;

/// Tests the goals `return` and `cold-start` in the subcommands.
class RestartGoalsCommandTest {

    @TempDir
    private Path folder;

    private String file(String name, String text) throws IOException {
        return Files.writeString(folder.resolve(name), text).toString();
    }

    @Test
    void checkListsManualStepsOnlyForTheNewKinds() throws IOException {
        CheckAnswer answer = CheckAnswer.to(file("a.yaml", RestartGoalsTest.failingBack("{survive: [host, return, cold-start]}")));

        assertThat(GoalCases.verdicts(answer)).containsExactly("web host met", "web return met", "web cold-start met");
        assertThat(answer.json().path("goals")).map(goal -> goal.has("manualSteps") ? goal.path("manualSteps").size() : -1)
                .containsExactly(-1, 1, 0);
    }

    @Test
    void sweepSimulatesThemOnRequest() throws IOException {
        String design = file("a.yaml", RestartGoalsTest.failingBack(""));

        assertThat(Answer.to("sweep", design).out()).doesNotContain("RETURN", "COLD-START");
        assertThat(Answer.to("sweep", design, "--format", "json").out()).doesNotContain("restarts");
        assertThat(Answer.to("sweep", design, "--restarts").out()).contains("RETURN", "COLD-START", "stonith-action=off");
        assertThat(new ObjectMapper().readTree(Answer.to("sweep", design, "--restarts", "--format", "json").out()).path("restarts"))
                .map(cell -> cell.path("kind").asString()).containsExactly("return", "cold-start");
    }

    @Test
    void diffReportsALostColdStart() throws IOException {
        String before = RestartGoalsTest.failingBack("{survive: [return, cold-start]}");
        String after = before + "  corosync: {quorum: {wait_for_all: 1}}\n";

        assertThat(Answer.to("diff", file("a.yaml", before), file("b.yaml", after)).out()).containsIgnoringWhitespaces("(cold-start)");
    }

    @Test
    void aMissedColdStartIsNoSingleFailure() throws IOException {
        String waiting = RestartGoalsTest.failingBack("{survive: [cold-start]}") + "  corosync: {quorum: {wait_for_all: 1}}\n";

        assertThat(Answer.to("sweep", file("a.yaml", waiting)).out()).contains("NOT MET").doesNotContain("if resources run on other");
    }

    @Test
    void theReportNamesTheCauseOfEachMiss() throws IOException {
        String slow = file("a.yaml", RestartGoalsTest.failingBack("{survive: [host, return], within: 1}"));
        String lossy = file("b.yaml", RestartGoalsTest.replicatingText("asynchronous"));

        assertThat(Answer.to("export", slow, "--format", "report").out()).contains("survive the failure and return of any host within 1");
        assertThat(Answer.to("export", lossy, "--format", "report").out())
                .containsPattern("without data loss\\. drbd may lose its last commits").doesNotContain("The longest step");
    }

    @Test
    void theReportPromisesAndTestsThem() throws IOException {
        String design = file("a.yaml", RestartGoalsTest.failingBack("{survive: [return, cold-start], within: 300, loseData: false}"));

        assertThat(Answer.to("export", design, "--format", "report").out()).contains("the failure and return of a host, and a cold start",
                "can need an administrator", "A host fails and returns", "counting both outages", "Restore the power");
    }
}
