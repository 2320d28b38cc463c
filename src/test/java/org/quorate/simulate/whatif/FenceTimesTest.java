package org.quorate.simulate.whatif;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.Designs;
import org.quorate.analysis.Facts;
import org.quorate.analysis.fencing.FenceDevice;
import org.quorate.analysis.fencing.availability.FenceDelays;
import org.quorate.analysis.fencing.availability.WatchdogWait;
import org.quorate.fencing.SbdDefaults;
import org.quorate.model.Design;
import org.quorate.simulate.whatif.timeline.TimelineStep;

/// The duration, timeout and consequence of fence devices and levels.
class FenceTimesTest {

    private static Designs withDevice(String agent, String parameters) {
        Designs design = Designs.cluster().hosts(3).resource("web").location("web", "node1", "100").fenceAt("first", agent, "node1");
        for (String parameter : parameters.isEmpty() ? List.<String>of() : List.of(parameters.split(" ", -1))) {
            design.param("first", parameter.split("=", 2)[0], parameter.split("=", 2)[1]);
        }
        return design;
    }

    private static Designs withFallback(String agent, String parameters) {
        return withDevice(agent, parameters).fence("second", "fence_site", "node1").level("node1", 1, "first").level("node1", 2, "second");
    }

    private static long firstStep(Outcome outcome) {
        TimelineStep step = outcome.timeline().stream().filter(each -> each.kind() == TimelineStep.Kind.FENCING).findFirst().orElseThrow();
        return (step.typical() - step.begin()) / 1000;
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            fence_ipmilan     | ''                                      | 21
            fence_ipmilan     | lanplus=1                               | 57
            fence_ilo4        | ''                                      | 57
            fence_ipmilan     | lanplus=1 pcmk_reboot_retries=1         | 28
            fence_ipmilan     | lanplus=1 ipmitool_timeout=1            | 41
            fence_ipmilan     | lanplus=1 ipmitool_timeout=4            | 44
            fence_ipmilan     | lanplus=1 delay=5                       | 60
            fence_ipmilan     | lanplus=1 pcmk_delay_base=5             | 62
            fence_apc_snmp    | ''                                      | 13
            fence_redfish     | ''                                      | 60
            fence_redfish     | pcmk_reboot_timeout=120                 | 120
            fence_virsh       | login_timeout=12                        | 60
            fence_virsh       | login_timeout=12 disable_timeout=false  | 25
            fence_kdump       | timeout=20                              | 41
            fence_ipmilan     | privlvl=admin                           | 1
            fence_ipmilan     | pcmk_host_list=node2                    | 0
            """)
    void aDeviceThatIsDownFailsAfterTheAttemptsOfItsAgent(String agent, String parameters, long seconds) {
        Outcome outcome = Play.on(withFallback(agent, parameters)).then("first", "host1");

        assertThat(outcome.fenced().getFirst().level()).contains(2);
        assertThat(firstStep(outcome)).isEqualTo(seconds);
    }

    @ParameterizedTest
    @CsvSource({"power_wait=10, 1, 28", "power_wait=30, 2, 60", "power_wait=30 method=cycle, 1, 38", "power_wait=20 delay=20, 2, 60",
            "power_wait=30 pcmk_reboot_timeout=90, 1, 68"})
    void configuredWaitsThatReachTheTimeoutFailTheLevel(String parameters, int level, long seconds) {
        Outcome outcome = Play.on(withFallback("fence_ipmilan", parameters)).then("host1");

        assertThat(outcome.fenced().getFirst().level()).contains(level);
        assertThat(firstStep(outcome)).isEqualTo(seconds);
    }

    @Test
    void withoutANextLevelRecoveryIsBlocked() {
        assertThat(Play.changes(Play.on(withDevice("fence_ipmilan", "power_wait=30")).then("host1"))).contains("web node1>- BLOCKED");
    }

    @ParameterizedTest
    @CsvSource({"pcmk_reboot_retries=1, 21", "pcmk_off_retries=1, 14"})
    void aLevelWithSeveralDevicesPowersThemOffInTurn(String parameters, long seconds) {
        Designs design = withDevice("fence_apc_snmp", parameters).fenceAt("other", "fence_apc_snmp", "node1")
                .fence("second", "fence_site", "node1").level("node1", 1, "other", "first").level("node1", 2, "second");

        assertThat(firstStep(Play.on(design).then("first", "host1"))).isEqualTo(seconds);
    }

    @Test
    void theMaximumDelayLimitsTheBase() {
        Facts facts = withDevice("fence_ipmilan", "pcmk_delay_base=30 pcmk_delay_max=10").facts();

        assertThat(FenceDelays.of(facts).base(facts.fencing().device("first").orElseThrow(), "node1")).isEqualTo(10_000);
    }

    @Test
    void aWatchdogDeviceWithoutAListCoversAllNodes() {
        Facts facts = Designs.cluster().hosts(3).fence("watchdog", "fence_watchdog").facts();

        assertThat(facts.fencing().device("watchdog").orElseThrow().reach("node1")).isEqualTo(FenceDevice.Reach.YES);
    }

    private static Designs beforeWatchdog(String agent, String parameters) {
        return withDevice(agent, parameters).property("dc-version", "2.1.5").sbd().level("node1", 1, "first").level("node1", 2, "watchdog");
    }

    private static boolean isFenced(Design design) {
        return Play.on(design).then("first", "host1").fenced().getFirst().possible();
    }

    @ParameterizedTest
    @CsvSource({"fence_ipmilan, lanplus=1, 30", "fence_ipmilan, lanplus=1 pcmk_reboot_retries=5, 70", "fence_redfish, '', 30",
            "fence_redfish, pcmk_delay_base=20, 10", "fence_redfish, pcmk_reboot_timeout=100, 30", "fence_apc_snmp, '', 70"})
    void raisedTimeoutsLetTheWatchdogFinishAfterAnyDevice(String agent, String parameters, String wait) {
        Designs design = beforeWatchdog(agent, parameters).property("stonith-watchdog-timeout", wait);

        assertThat(isFenced(design.design())).isFalse();
        assertThat(isFenced(WatchdogWait.withLongerTimeouts(design.design(), design.facts()))).isTrue();
    }

    @ParameterizedTest
    @CsvSource({"5", "6", "8", "20", "35"})
    void theDefaultsOfANewClusterLetItFinishAfterASilentBmc(int watchdogTimeout) {
        Designs design = beforeWatchdog("fence_ipmilan", "lanplus=1");
        for (Map.Entry<String, String> property : SbdDefaults.properties(watchdogTimeout).entrySet()) {
            design.property(property.getKey(), property.getValue());
        }

        assertThat(isFenced(design.design())).isTrue();
    }
}
