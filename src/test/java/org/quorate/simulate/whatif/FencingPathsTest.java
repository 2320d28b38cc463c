package org.quorate.simulate.whatif;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.analysis.paths.CabledDesigns.design;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.analysis.Facts;
import org.quorate.analysis.fencing.availability.FenceFailure;
import org.quorate.analysis.fencing.availability.FenceFailure.Kind;
import org.quorate.analysis.fencing.availability.FencingMatrix;
import org.quorate.analysis.fencing.availability.Verdict;
import org.quorate.designfile.DesignFile;
import org.quorate.finding.UnusableFileException;
import org.quorate.model.Design;

class FencingPathsTest {

    private static FenceFailure firstFailure(Outcome outcome) {
        return outcome.fenced().getFirst().attempts().getFirst().reason();
    }

    @ParameterizedTest
    @CsvSource({"fence-over-cut-link, fibre, n3, fibre", "fence-through-dead-esxi, esx1, n1, esx1", "vcenter-by-address, esx1, v1, esx1",
            "sbd-target-on-node, host:n1, n1, n1", "managed-server, host:n1, n1, n1"})
    void aDeviceWithoutAPathFailsAndNamesTheCause(String name, String event, String node, String cause) {
        Outcome outcome = Play.on(design(name)).then(event);
        assertThat(Play.fenced(outcome)).isEqualTo(node + " by nobody");
        assertThat(firstFailure(outcome).isAbout(cause)).isTrue();
    }

    @Test
    void theWatchdogFencesBehindACutSiteLink() throws IOException, UnusableFileException {
        Outcome outcome =
                Play.on(DesignFile.read(Path.of("src/test/resources/fixed-designs/stretched-two-site.yaml")).design()).then("north-south");
        assertThat(outcome.fenced()).isNotEmpty().allSatisfy(each -> assertThat(each.devices()).containsExactly("watchdog"));
    }

    @Test
    void anOutOfBandLinkKeepsTheBmcReachable() {
        assertThat(Play.fenced(Play.on(design("three-rooms")).then("first-ac", "first-bc", "second-ac", "second-bc"))).endsWith("1 bmc3");
    }

    @Test
    void theNodeWithAPathExecutesTheDevice() {
        assertThat(Play.fenced(Play.on(design("three-rooms")).then("host:n3", "n1/port3"))).isEqualTo("n3 by n2 level 1 bmc3");
        assertThat(Play.fenced(Play.on(design("three-rooms")).then("host:n3", "n2/port3"))).isEqualTo("n3 by n1 level 1 bmc3");
    }

    @Test
    void theNodeWithAPathToAnyCopyWritesTheSbdMessage() {
        assertThat(Play.fenced(Play.on(design("three-rooms")).then("c", "array-a", "n1/port5", "n1/port6")))
                .isEqualTo("n3 by n2 level 2 fence-sbd");
        assertThat(Play.fenced(Play.on(design("three-rooms")).then("c", "array-a", "array-b"))).isEqualTo("n3 by nobody");
    }

    @Test
    void onlyTheNodeThatLosesItsDiskIsResetAndOnlyIfSbdIgnoresQuorum() {
        assertThat(Play.on(design("three-rooms")).then("n1/port5", "n1/port6").fenced()).isEmpty();
        Outcome outcome = Play.on(design("three-rooms", "options: {", "options: {SBD_PACEMAKER: 'no', ")).then("n1/port5", "n1/port6");
        assertThat(Play.partitions(outcome)).isEqualTo("n2,n3+");
        assertThat(outcome.after().up()).containsExactly("n2", "n3");
        assertThat(outcome.after().placement().get("vip")).isIn("n2", "n3");
    }

    @Test
    void aManagedVmTakesTheDeviceToItsCurrentNode() {
        Play play = Play.on(design("managed-server"));
        play.then("standby:n1");
        assertThat(play.then("host:n1").fenced().getFirst().possible()).isTrue();
        Design stopped = design("managed-server", "machine: server,", "machine: server, meta: {target-role: Stopped},");
        assertThat(firstFailure(Play.on(stopped).then("host:n2"))).isEqualTo(FenceFailure.of(Kind.RESOURCE_STOPPED, "fence", "vm"));
    }

    @ParameterizedTest
    @CsvSource({"0, host:n3, 1", "0, unreachable:192.0.2.254, 2", "0, unreachable:192.0.2.254@n1, 1", "1, unreachable:192.0.2.254, 1",
            "1, public, 2"})
    void aPingDeviceNeedsItsTargets(int tolerated, String event, int level) {
        Design design = design("three-rooms", "[bmc3]", "[probe, bmc3]", "  resources:\n", """
                  resources:
                    - primitive: probe
                      agent: stonith:fence_heuristics_ping
                      parameters: {ping_targets: '192.0.2.253,inet:192.0.2.254', ping_maxfail: %d, pcmk_host_list: n3}
                """.formatted(tolerated));
        assertThat(Play.on(design).then("host:n3", event).fenced().getFirst().level()).contains(level);
    }

    @ParameterizedTest
    @CsvSource({"vcenter-by-address, NEEDS_TARGET_HOST, v1 v2 v3", "sbd-target-on-node, NEEDS_TARGET_HOST, n1",
            "managed-server, NEEDS_RESOURCE, n1 n2 n3", "fence-over-cut-link, CLUSTER_NETWORK, n3"})
    void theMatrixStatesTheCondition(String name, Verdict.Cause cause, String nodes) {
        assertThat(FencingMatrix.of(Facts.of(design(name).topology())).byDevice().filter(row -> row.verdict().has(cause))
                .map(row -> row.node().name())).containsExactly(nodes.split(" ", -1));
    }
}
