package org.quorate.rules.fencing.coverage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.rules.ExpectedProblem.on;

import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.quorate.Designs;
import org.quorate.analysis.Facts;
import org.quorate.model.Design;
import org.quorate.model.Host;
import org.quorate.model.ManagementController;
import org.quorate.model.Network;
import org.quorate.rules.RuleVerdict;

class Fen03ClusterNodesCoveredTest {

    private final Fen03ClusterNodesCovered rule = new Fen03ClusterNodesCovered();

    @Test
    void oneIsForgotten() {
        RuleVerdict.of(rule, Designs.cluster().nodes(2).fenceEach().node("node3"))
                .finds(on("node3")).about("node3");
    }

    @Test
    void aControllerWithAnAddressGetsADeviceLikeTheOthers() {
        RuleVerdict.of(rule, Designs.cluster().hosts(2).fenceEach().host("host3").node("node3").on("node3", "host3")
                .network("m", Network.Purpose.MANAGEMENT).switches("s", "m").controller("host3", "10.8.0.3", "m", "s"))
                .finds(on("node3")).everyFixRemoves();
    }

    @Test
    void aManagementServerTakesAnotherName() {
        RuleVerdict.of(rule, Designs.cluster().nodes(3).fence("vc", "fence_vmware_rest", "node1", "node2"))
                .finds(on("node3")).everyFixRemoves();
    }

    @Test
    void aDisabledDeviceDoesNotCount() {
        RuleVerdict.of(rule, Designs.cluster().nodes(2).fenceEach().meta("fence-node2", "target-role", "Stopped"))
                .finds(on("node2"));
    }

    @Test
    void everyNodeHasOne() {
        RuleVerdict.of(rule, Designs.cluster().nodes(3).fenceEach()).findsNothing();
    }

    @Test
    void namesCompareWithoutCase() {
        RuleVerdict.of(rule, Designs.cluster().nodes(1).fence("f", "fence_ipmilan", "NODE1")).findsNothing();
    }

    @Test
    void aNodeWithoutItsHost() {
        RuleVerdict.of(rule, Designs.cluster().hosts(2).fenceEach().node("new"))
                .cites("new");
    }

    @Test
    void aNodeWithAWatchdogIsListedAsItsLikeIs() {
        Designs designs = Designs.cluster().hosts(3).sbd().property("stonith-watchdog-timeout", "10s")
                .fenceAt("f1", "fence_ipmilan", "node1").param("f1", "username", "admin").fence("watchdog", "fence_watchdog", "node1", "node2")
                .change(Host.class, "host3", host -> host.withController(
                        Optional.of(new ManagementController(Optional.of("10.9.9.3"), Optional.empty(), Optional.empty(),
                                Optional.empty()))));
        assertThat(stepsOnceMended(designs)).containsExactly("fence-node3");
        assertThat(stepsOnceMended(designs.change(Host.class, "host3", host -> host.withWatchdog(Optional.of("/dev/watchdog")))))
                .containsExactly("fence-node3", "watchdog");
    }

    private Stream<String> stepsOnceMended(Designs designs) {
        Design mended = rule.check(designs.facts()).findFirst().orElseThrow().fixes().getFirst().edit().apply(designs.design());
        return Facts.of(mended.topology()).fencing().steps("node3").stream().flatMap(step -> step.devices().stream());
    }
}
