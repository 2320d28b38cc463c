package org.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.StreamSupport;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.designfile.DesignText;
import org.quorate.diff.MetadataChanges;
import org.quorate.diff.Restoration;
import org.quorate.finding.UnusableFileException;
import org.quorate.model.Design;
import org.quorate.model.Primitive;
import org.quorate.model.TypicalTimes;
import org.quorate.simulate.goal.GoalVerdict;
import org.quorate.simulate.goal.search.StepGoals;
import org.quorate.simulate.goal.search.StepGoalsTest;
import tools.jackson.databind.JsonNode;

class TypicalTimesTest {

    private static final String CIB = "src/test/resources/workloads/recorded-times.xml";

    private static String hana(String times) throws IOException {
        return CloudZonesTest.inZones().replace("- primitive: hana\n", "- primitive: hana\n      times: {" + times + "}\n");
    }

    private static List<StepGoals.Line> failover(String text) throws UnusableFileException {
        Design design = DesignText.parse("design", text).design();
        return StepGoalsTest.lines(design, "zone1");
    }

    private static TypicalTimes times(Path file) throws IOException, UnusableFileException {
        return DesignText.parse("design", Files.readString(file)).design().topology().named(Primitive.class, "db").orElseThrow().times();
    }

    @Test
    void theGoalNeedsTheTimeOfTheOperationThatRuns() throws Exception {
        assertThat(failover(hana("start: 60"))).map(StepGoals.Line::verdict).containsExactly(GoalVerdict.UNKNOWN);
        assertThat(failover(hana("promote: 60"))).map(StepGoals.Line::verdict).containsExactly(GoalVerdict.MET);
        assertThat(failover(hana("promote: 600"))).map(StepGoals.Line::verdict).containsExactly(GoalVerdict.NOT_MET);
    }

    @Test
    void aLowerBoundCanMissTheGoal() throws Exception {
        assertThat(failover(hana("").replace("failOver: 300", "failOver: 30"))).map(StepGoals.Line::verdict)
                .containsExactly(GoalVerdict.NOT_MET);
    }

    @Test
    void theTimelineUsesEachTime() throws IOException {
        SimulateAnswer answer = SimulateAnswer.typing(hana("start: 311, stop: 47, promote: 83"), "--do", "crash:hana@hana1");
        assertThat(durations(answer)).contains(47, 83);
        assertThat(durations(SimulateAnswer.typing(hana("start: 311"), "--do", "crash:hana@hana2"))).contains(311);
    }

    private static List<Integer> durations(SimulateAnswer answer) {
        return StreamSupport.stream(answer.json().get("timeline").spliterator(), false)
                .map(step -> step.get("typical").asInt() - step.get("begin").asInt()).toList();
    }

    @Test
    @Tag("wording")
    void theReportGivesNoVerdictWithoutATime() throws IOException {
        assertThat(Answer.typing(hana(""), "export", "-", "--format", "report").out())
                .contains("s own recovery", "starts and is promoted within")
                .containsPattern("class=\"n\">&gt;.\\d+.s<").doesNotContain("is not met").doesNotContainPattern("is met(?! only)");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ''        | [[host:node2]]                                       | 600 | false | true
            ''        | [[host:node2]]                                       | 5   | false | false
            start: 30 | [[host:node2]]                                       | 600 | true  | false
            ''        | [[host:node1]]                                       | 600 | true  | false
            ''        | [[host:node1, standby:node2], ["return:host:node1"]] | 600 | false | true
            """)
    void aTimeLimitNeedsTheTimeOfADatabaseThatStarts(String times, String steps, int limit, boolean met, boolean unknown)
            throws IOException {
        String design =
                Files.readString(Path.of("src/test/resources/fixed-designs/two-node-qdevice.yaml")).replace("quorate: 1", "quorate: 3")
                        .replace("- primitive: db1\n", "- primitive: db1\n      times: {" + times + "}\n")
                        + "  - {scenario: limit, steps: %s, expect: {within: %d}}\n".formatted(steps, limit);
        JsonNode check = SimulateAnswer.typing(design, "--scenario", "limit").json().get("expected").get(0);

        assertThat(check.path("met").asBoolean()).isEqualTo(met);
        assertThat(check.path("unknown").asBoolean()).isEqualTo(unknown);
        assertThat(Answer.typing(design, "simulate", "-", "--scenario", "limit").code()).isEqualTo(met ? 0 : 1);
    }

    @Test
    void impossibleTimesAreReported() throws IOException {
        assertThat(Answer.typing(hana("start: -1"), "check", "-").code()).isEqualTo(2);
        assertThat(SimulateAnswer.typing(hana("promote: 4000"), "--fail", "zone1").promoted()).isEmpty();
        CheckAnswer.typing(hana("promote: 4000")).only("RES-70").states("hana", "4000s");
    }

    @Test
    void aComparisonListsAndRevertsTimes() throws Exception {
        Design before = DesignText.parse("design", hana("")).design();
        Design after = DesignText.parse("design", hana("start: 5")).design();
        assertThat(Restoration.of(MetadataChanges.between(before, after), before).apply(after)).isEqualTo(before);
    }

    @Test
    void anImportOffersSuccessfulOperationsAndKeepsSpecifiedTimes(@TempDir Path folder) throws Exception {
        Path file = folder.resolve("design.yaml");
        Answer offered = Answer.to("import", CIB, "-o", file.toString());
        assertThat(offered.out() + offered.err()).contains("--times");
        assertThat(times(file)).isEqualTo(TypicalTimes.UNKNOWN);
        Answer.to("import", CIB, "-o", file.toString(), "--times");
        assertThat(times(file)).isEqualTo(new TypicalTimes(Optional.of(13), Optional.of(4), Optional.empty()));
        Files.writeString(file, Files.readString(file).replace("start: 13", "start: 15"));
        Answer.to("import", CIB, "-o", file.toString(), "--times");
        assertThat(times(file).start()).contains(15);
    }
}
