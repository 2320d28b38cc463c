package org.quorate.rules.fencing.devices;

import static org.quorate.rules.ExpectedProblem.on;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.quorate.Designs;
import org.quorate.model.NvSet;
import org.quorate.model.Value;
import org.quorate.rules.RuleVerdict;

class Fen54MeasuredMonitorsTest {

    private final Fen54MeasuredMonitors rule = new Fen54MeasuredMonitors();

    private static Designs device(String agent) {
        return Designs.cluster().nodes(2).fence("f1", agent, "node1");
    }

    @Test
    void everyFewSeconds() {
        RuleVerdict.of(rule, device("fence_ipmilan").operation("f1", "monitor", "5s"))
                .finds(on("f1").ofCase("too-often").at("op").stating("12")).everyFixRemoves();
    }

    @Test
    void manyDevicesOfOnePdu() {
        Designs designs = Designs.cluster().nodes(4);
        for (int i = 1; i <= 4; i++) {
            designs.fence("f" + i, "fence_apc_snmp", "node" + i).param("f" + i, "ip", "10.9.0.1").operation("f" + i, "monitor", "20s");
        }
        RuleVerdict.of(rule, designs).finds(on("f1", "f2", "f3", "f4").ofCase("too-often").at("op").stating("12"))
                .everyFixRemoves();
    }

    @Test
    void tooLittleTime() {
        RuleVerdict.of(rule, device("fence_ipmilan").operation("f1", "monitor", "60s", "timeout", "5s"))
                .finds(on("f1").ofCase("short-timeout").at("op").stating("monitor", "5s", "20s")).everyFixRemoves();
    }

    @Test
    void oneOfSeveralDisks() {
        Designs designs = device("external/sbd").operation("f1", "monitor", "15s", "timeout", "20s");
        RuleVerdict.of(rule, designs.sbd("/dev/sda", "/dev/sdb", "/dev/sdc"))
                .finds(on("f1").ofCase("several-disks").at("op").stating("monitor", "3")).everyFixRemoves();
        RuleVerdict.of(rule, device("fence_sbd").operation("f1", "monitor", "60s").sbd("/dev/sda")).findsNothing();
    }

    @Test
    void cloudsTakeLonger() {
        RuleVerdict.of(rule, device("fence_azure_arm").operation("f1", "monitor", "3600s"))
                .finds(on("f1").ofCase("short-timeout").at("op").stating("monitor", "20s", "120s")).everyFixRemoves();
    }

    @Test
    void theDeviceSaysHowMuchTimeItsMonitorHas() {
        Designs hurried = device("fence_ipmilan").operation("f1", "monitor", "60s", "timeout", "5s");
        RuleVerdict.of(rule, hurried.param("f1", "pcmk_monitor_timeout", "60s")).findsNothing();
        RuleVerdict.of(rule, device("fence_ipmilan").operation("f1", "monitor", "60s").param("f1", "pcmk_monitor_timeout", "5s"))
                .finds(on("f1").ofCase("short-timeout").at("op").stating("monitor", "5s", "20s")).everyFixRemoves();
    }

    @Test
    void theDefaultsOfAllOperationsCount() {
        Designs silent = device("fence_ipmilan").operation("f1", "monitor", "60s");
        RuleVerdict
                .of(rule,
                        silent.cluster(
                                cluster -> cluster.withOperationDefaults(NvSet.with(List.of(), "timeout", Optional.of(Value.of("5s"))))))
                .finds(on("f1").ofCase("short-timeout").at("op").stating("monitor", "5s", "20s")).everyFixRemoves();
    }

    @Test
    void atAMeasuredPace() {
        RuleVerdict.of(rule, device("fence_ipmilan").operation("f1", "monitor", "60s", "timeout", "20s")).findsNothing();
        RuleVerdict.of(rule, device("fence_virsh").operation("f1", "monitor", "10s")).findsNothing();
        RuleVerdict.of(rule, device("fence_ipmilan")).findsNothing();
    }
}
