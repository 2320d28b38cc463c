package org.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.cli.output.Display;

/// Tests that `check` names the real cause of a finding, and gives advice that fits it.
class GoalCausesCommandTest {

    private static final Path CASES = Path.of("src/test/resources/goal-causes");

    @TempDir
    private Path folder;

    private static String check(Path design) {
        return Answer.to("check", design.toString()).out().replaceAll("\\s+", " ");
    }

    private static String check(String name) {
        return check(CASES.resolve(name + ".yaml"));
    }

    private Path changed(String name, String pattern, String replacement) throws IOException {
        String text = Files.readString(CASES.resolve(name + ".yaml"));
        return Files.writeString(folder.resolve(name + ".yaml"), text.replaceAll(pattern, replacement));
    }

    @Test
    void aNodeThatAMoveFencesIsNotMissingAfterwards() {
        assertThat(check("move-fences")).contains("RES-70").doesNotContain("GOAL-01");
    }

    @Test
    void failuresAreStillSimulatedAfterAMoveThatFences() throws IOException {
        Path design = changed("move-fences", "(?s)  constraints:.*", "goals: [{services: [till], survive: [host], within: 1}]\n");

        assertThat(Answer.to("check", design.toString(), "--verbose").out()).contains("after a move: elk2 and elk3.")
                .doesNotContain("Quorum is lost");
    }

    @Test
    void aFailbackNamesItsTimeout() {
        assertThat(check("failback-times-out")).contains("the stop of books needs 150s", "so Pacemaker fences elk3")
                .doesNotContain("Quorum is lost");
    }

    @Test
    void otherFailuresNameTheirMove() {
        assertThat(check("missed-after-move")).contains("miss the goal while reps is active on elk2: cold-start-without:host:elk2")
                .doesNotContain("miss the goal:");
    }

    @Test
    void theReplicaWithoutAModeIsNamed() {
        assertThat(check("mode-missing")).contains("Met if rep replicates synchronously to elk1, whose");
    }

    @Test
    void aRestartIsNoFailback() {
        assertThat(check("no-interleave")).contains("tills is ordered after bases, which starts", "interleave=true prevents that")
                .doesNotContain("stickiness");
    }

    @Test
    void aSlowLevelNamesItsDevices() {
        assertThat(check("kdump-first")).contains("(level 1 fails); kd (fence_kdump, timeout=120): typically 1 attempt of 120s");
    }

    @Test
    void aRemoteNodeHasNoCorosyncLinks() {
        String out = Answer.to("check", CASES.resolve("remote-shares-network.yaml").toString(), "--verbose").out().replaceAll("\\s+", " ");

        assertThat(out).contains("The remote connection and all fence devices of fox1", "used by the remote connection of fox1")
                .doesNotContain("corosync links of fox1");
    }

    @Test
    void fixLeavesAnUnhealthyNodeToTheAdministratorAsCheckDoes() {
        String cib = CASES.resolve("health-red.crm").toString();
        String corosync = CASES.resolve("cloud.conf").toString();
        Answer fixed = Answer.to("fix", cib, corosync, "-o", "-");

        assertThat(Answer.to("check", cib, corosync, "--format", "json").out()).contains("RES-72", "FEN-18")
                .doesNotContain("Allow fence-cloud");
        assertThat(fixed.err()).doesNotContain("OPS-17", "Allow fence-cloud");
        assertThat(fixed.out()).contains("loc-health", "-1000000");
    }

    @Test
    void severalSlowFenceDevicesAreNamedWithoutTheirTimes() throws IOException {
        String design = Files.readString(Path.of("samples/three-nodes-by-hand.yaml")).replaceAll("within: \\d+", "within: 100");

        assertThat(Answer.shown(Display.PLAIN, design, "check", "-").out().replaceAll("\\s+", " "))
                .contains("it waits for fence-node3 (fence_ipmilan), fence-pdu-a3").doesNotContain("at worst;");
    }
}
