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

    private static String sweep(Path design) {
        return Answer.to("sweep", design.toString()).out().replaceAll("\\s+", " ");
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
    void anUnmanagedServiceIsNotSaidToStop() throws IOException {
        String maintenance = "(?s)  resources:.*";
        String ofCluster = "  properties: {maintenance-mode: true}\n  resources: [{primitive: web, agent: 'systemd:web'}]\n";

        assertThat(check("unmanaged")).contains("GOAL-01: Pacemaker neither starts nor recovers web web is unmanaged.");
        assertThat(check(changed("unmanaged", maintenance, ofCluster))).contains("neither starts nor recovers web")
                .doesNotContain("web stops");
        assertThat(sweep(CASES.resolve("unmanaged.yaml"))).contains("web Unmanaged").doesNotContain("web Stops");
    }

    @Test
    void anUnmanagedServiceHasAnotherCauseThanOneThatCannotStart() throws IOException {
        Path design = changed("unmanaged", "  resources:\n", """
                  constraints: [{location: ban-n1..ban-n3, resource: app, node: "n{n}", score: -INFINITY}]
                  resources:
                    - {primitive: app, agent: "systemd:app"}
                """);

        assertThat(check(design)).contains("Even if nothing fails, app stops", "neither starts nor recovers web");
    }

    @Test
    void aPlanThatManagesAServiceAgainNamesTheRisk() throws IOException {
        String design = Files.copy(CASES.resolve("unmanaged.yaml"), folder.resolve("unmanaged.yaml")).toString();
        Answer plan = Answer.typing("\n", "fix", design, "--ask");

        assertThat((plan.out() + plan.err()).replaceAll("\\s+", " "))
                .containsOnlyOnce("Risk: Pacemaker may start, stop or move web. Make sure that no administrator is working on it.");
    }

    @Test
    void theLossOfASiteIsNotListedUnderItsLink() {
        assertThat(sweep(Path.of("src/test/resources/cases/causes/erp-in-two-rooms.yaml")))
                .contains("If west fails, app stops. Quorum is lost (2 votes, 3 required). Other failures that miss the goal: east.")
                .contains("If fibre fails").doesNotContain("uses fibre. Other failures");
    }

    @Test
    void aMetGoalNamesTheMirrorThatItReliesOn() throws IOException {
        Path sample = Path.of("samples/stretched-two-site.yaml");
        String text = Files.readString(sample);
        Path slower = Files.writeString(folder.resolve("slower.yaml"), text.replace("stonith-timeout: 160s", "stonith-timeout: 170s"));
        Path hostsOnly = Files.writeString(folder.resolve("hosts.yaml"),
                text.replace("crash, host, network, power, storage, rack, site", "host").replace("  siteFailOver: true\n", ""));
        String premise = "the mirroring of lun-web is synchronous";

        assertThat(check(sample)).containsOnlyOnce(premise);
        assertThat(Answer.to("check", sample.toString(), "--verbose").out()).containsOnlyOnce(premise);
        assertThat(Answer.to("diff", sample.toString(), slower.toString()).out()).containsOnlyOnce(premise);
        assertThat(check(hostsOnly)).doesNotContain(premise);
    }

    @Test
    void aLoneUplinkExplainsTheOnlyWayToAnotherSite() throws IOException {
        assertThat(sweep(CASES.resolve("lone-uplink.yaml"))).contains("uses sw2, because sw1 lists sw2 in its uplinks");
        assertThat(sweep(changed("lone-uplink", "through: sw1", "through: sw2"))).contains("uses sw2").doesNotContain("in its uplinks");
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
