package org.quorate.simulate.whatif;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.analysis.paths.CabledDesigns.design;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.analysis.Facts;
import org.quorate.analysis.fencing.availability.FenceAvailability;
import org.quorate.analysis.hardware.Part;
import org.quorate.analysis.nodes.Node;
import org.quorate.analysis.paths.FaultTree;
import org.quorate.analysis.paths.Outage;
import org.quorate.model.Design;
import org.quorate.simulate.whatif.fencing.FencingOutcome;
import org.quorate.simulate.whatif.reach.RemotesAtRisk;
import org.quorate.simulate.whatif.state.Warning;

/// sbd on a remote node does not see the cluster. The tests on emulated machines show the same with the real daemon.
class RemoteSbdTest {
    private static final String DESIGN = "remote-sbd";
    private static final Warning NOT_RESET = new Warning.NotReset(List.of("r1"), Warning.NotReset.Cause.REMOTE_NODE);

    private static Design withoutBmc(String pacemaker) {
        return design(DESIGN, "pcmk_host_list: r1", "pcmk_host_list: other", "2.1.8", pacemaker);
    }

    private static Design withDisks(String disks, String targets) {
        return design(DESIGN, "sbd: {", "sbd: {disks: [%s], ".formatted(disks), "stonith-watchdog-timeout: 10s", "stonith-timeout: 90s",
                "  resources:", "  resources:\n    - {primitive: disk, agent: 'stonith:fence_sbd', parameters: {pcmk_host_list: '%s'}}"
                        .formatted(targets));
    }

    @Test
    void theWatchdogAloneLeavesAnUnreachableNodeRunning() {
        assertThat(Play.on(withoutBmc("2.1.8")).then("host:r1/port1").warnings()).contains(NOT_RESET);
    }

    @Test
    void theWatchdogCoversANodeThatIsDown() {
        assertThat(Play.on(withoutBmc("2.1.8")).then("host:r1").warnings()).isEmpty();
    }

    @Test
    void olderVersionsAreNotAffected() {
        assertThat(Play.on(withoutBmc("2.0.3")).then("host:r1/port1").warnings()).isEmpty();
    }

    @Test
    void anIndependentDeviceLeavesOnlyADoubleFailure() {
        assertThat(Play.on(design(DESIGN)).then("host:r1/port1").warnings()).isEmpty();
        assertThat(Play.on(design(DESIGN)).then("host:r1/port1", "host:r1/bmc").warnings()).contains(NOT_RESET);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            /dev/a                 | n1 n2 n3 r1 | san-a       | true
            /dev/a                 | n1 n2 n3    | san-a       | false
            /dev/a, /dev/b         | n1 n2 n3 r1 | san-a       | false
            /dev/a, /dev/b         | n1 n2 n3 r1 | san-a san-b | true
            /dev/a, /dev/b, /dev/c | n1 n2 n3 r1 | san-c       | false
            /dev/a, /dev/b, /dev/c | n1 n2 n3 r1 | san-a san-c | true
            """)
    void aRemoteNodeIsLostWithItsDisks(String disks, String targets, String failed, boolean isLost) {
        Outcome outcome = Play.on(withDisks(disks, targets)).then(failed.split(" ", -1));

        assertThat(outcome.fenced()).extracting(FencingOutcome::node).isEqualTo(isLost ? List.of("r1") : List.of());
    }

    @Test
    void rulesSeeThatAnArrayPutsTheNodeAtRisk() {
        Design design = withDisks("/dev/a", "n1 n2 n3 r1");
        Facts facts = Facts.of(design.topology());
        Outage outage = FaultTree.of(facts).outage(List.of(Part.of(FenceAvailability.of(facts).storage("/dev/a").orElseThrow())));
        assertThat(RemotesAtRisk.after(facts, outage)).extracting(Node::name).containsExactly("r1");
    }

    @Test
    void aNodeWhoseConnectionCanRunNowhereKeepsRunningToo() {
        Design design = design(DESIGN, "pcmk_host_list: r1", "pcmk_host_list: other", "  constraints:", """
                  constraints:
                    - {location: not-n2, resource: r1, node: n2, score: -INFINITY}
                    - {location: not-n3, resource: r1, node: n3, score: -INFINITY}
                """);
        assertThat(Play.on(design).then("host:n1").warnings()).contains(NOT_RESET);
    }
}
