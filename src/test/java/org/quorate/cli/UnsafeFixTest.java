package org.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class UnsafeFixTest {

    private static final String CRM = "src/test/resources/safety/ordered-apart.crm";
    private static final String COROSYNC = "src/test/resources/safety/three.conf";
    private static final String PRICE = "Unsafe: archive would stay stopped.";

    @Test
    void fixWithholdsItAndSaysWhyEvenIfTheRuleIsNamed() {
        for (Answer answer : new Answer[] {Answer.to("fix", CRM, COROSYNC, "-o", "-"),
                Answer.to("fix", CRM, COROSYNC, "RES-11", "-o", "-")}) {
            assertThat(answer.err()).contains("The fix for RES-11 was not applied", PRICE).doesNotContain("reveals");
            assertThat(answer.out()).contains("fs-with-vg").doesNotContain("with: index-fs");
        }
    }

    @Test
    void askStatesThePriceFirst() {
        Answer answer = Answer.typing("1\n", "fix", CRM, COROSYNC, "RES-11", "--ask", "-o", "-");

        assertThat(answer.err()).containsSubsequence(PRICE, "Your choice", "causes RES-22");
        assertThat(answer.out()).contains("with: index-fs");
    }

    @Test
    void checkDoesNotPromiseIt() throws IOException {
        assertThat(Answer.to("check", CRM, COROSYNC).out()).contains("Possible fix: Colocate archive").doesNotContain("automatic fix");
        assertThat(Answer.to("check", CRM, COROSYNC, "--format", "json").findings("RES-11").getFirst().path("fixable").asBoolean(true))
                .isFalse();
    }

    @Test
    void maintenanceDoesNotLetItThrough(@TempDir Path folder) throws IOException {
        Path paused = Files.writeString(folder.resolve("paused.crm"), Files.readString(Path.of(CRM)).strip() + " maintenance-mode=true\n");

        Answer answer = Answer.to("fix", paused.toString(), COROSYNC, "-o", "-");

        assertThat(answer.err()).contains(PRICE);
        assertThat(answer.out()).doesNotContain("with: index-fs", "maintenance-mode");
    }

    @Test
    void theImportedStatusCounts(@TempDir Path folder) throws IOException {
        Path cib = Files.writeString(folder.resolve("cib.xml"), """
                <cib validate-with="pacemaker-3.0" have-quorum="0" dc-uuid="1"><configuration>
                <crm_config><cluster_property_set id="options"><nvpair id="policy" name="no-quorum-policy" value="ignore"/>
                <nvpair id="fencing" name="stonith-enabled" value="false"/></cluster_property_set></crm_config>
                <nodes><node id="1" uname="alder"/><node id="2" uname="birch"/><node id="3" uname="cedar"/></nodes>
                <resources><primitive id="web" class="ocf" provider="heartbeat" type="Dummy"/></resources><constraints/></configuration>
                <status><node_state id="1" uname="alder" in_ccm="true" crmd="online" join="member" expected="member"/></status></cib>""");

        assertThat(Answer.to("fix", cib.toString(), "QUO-22", "--dry-run").err())
                .contains("web would stay stopped with the imported cluster status");
    }

    @Test
    void aGoalFixStatesItsPriceFirst(@TempDir Path folder) throws IOException {
        String text = GoalCases.inCloud(Path.of("src/test/resources/safety/remote-racks.yaml"));

        assertThat(Answer.typing("\n", "fix", Files.writeString(folder.resolve("racks.yaml"), text).toString(), "GOAL-01",
                "--ask", "--dry-run").err())
                .containsSubsequence("Enable watchdog fencing", "(unsafe)", "Unsafe: work1 and work2", "Result", "Your choice");
    }
}
