package org.quorate.analysis.fencing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.io.IOException;
import java.io.OutputStream;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.quorate.Designs;
import org.quorate.RealTool;
import org.quorate.analysis.Facts;

/// The real fence agents give up on a device that never answers when the catalogue says so. The devices are sockets of this test on the
/// loopback address.
@Tag("full")
class SilentDeviceTest {

    private static final int PATIENCE_SECONDS = 70;
    private static final List<String> DEVICES = List.of("fence_ipmilan", "fence_ipmilan lanplus=1", "fence_ipmilan ipmitool_timeout=4",
            "fence_ipmilan lanplus=1 ipmitool_timeout=4", "fence_ipmilan lanplus=1 disable_timeout=0", "fence_idrac", "fence_ilo4",
            "fence_apc_snmp plug=1", "fence_redfish ssl_insecure=1", "fence_vmware_rest ssl_insecure=1 plug=vm",
            "fence_vmware_rest ssl_insecure=1 plug=vm disable_timeout=0", "fence_vmware_soap ssl_insecure=1 plug=vm",
            "fence_rhevm ssl_insecure=1 plug=vm", "fence_virsh plug=vm", "fence_virsh plug=vm disable_timeout=0 login_timeout=12");

    @Test
    void agentsGiveUpAsTheCatalogueSays() throws Exception {
        List.of("fence_ipmilan", "ipmitool", "snmpget", "ssh").forEach(RealTool::require);
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            List<Future<Optional<Long>>> measured = new ArrayList<>();
            for (String device : DEVICES) {
                measured.add(threads.submit(() -> measure(List.of(device.split(" ", -1)))));
            }
            for (int i = 0; i < DEVICES.size(); i++) {
                Optional<Long> predicted = predict(List.of(DEVICES.get(i).split(" ", -1)));
                Optional<Long> millis = measured.get(i).get();
                assertThat(millis.isPresent()).as(DEVICES.get(i)).isEqualTo(predicted.isPresent());
                // All interpreters start at once, which takes some seconds.
                assertThat(millis.orElse(0L)).as(DEVICES.get(i)).isCloseTo(predicted.map(each -> each + 3_000).orElse(0L), within(4_000L));
            }
        }
    }

    private static Optional<Long> predict(List<String> words) {
        Designs design = Designs.cluster().nodes(2).fence("device", words.getFirst(), "node1");
        words.stream().skip(1).map(word -> word.split("=", 2)).forEach(pair -> design.param("device", pair[0], pair[1]));
        Facts facts = design.facts();
        return facts.fenceTimeouts().times(facts.fencing().device("device").orElseThrow()).silence();
    }

    /// Returns the ms until the agent fails; empty if it still waits.
    private static Optional<Long> measure(List<String> words) throws IOException, InterruptedException {
        InetAddress loopback = InetAddress.getLoopbackAddress();
        try (DatagramSocket udp = new DatagramSocket(0, loopback); ServerSocket tcp = new ServerSocket(0, 9, loopback)) {
            boolean isUdp = words.getFirst().matches("fence_(ipmilan|idrac|ilo4|\\w+_snmp)");
            List<String> options = new ArrayList<>(List.of("ip=" + loopback.getHostAddress(), "username=test", "password=test",
                    "action=reboot", "ipport=" + (isUdp ? udp.getLocalPort() : tcp.getLocalPort())));
            options.addAll(words.subList(1, words.size()));
            ProcessBuilder builder = new ProcessBuilder(RealTool.require(words.getFirst()).program().toString()).redirectErrorStream(true)
                    .redirectOutput(ProcessBuilder.Redirect.DISCARD);
            // The agents disable their own timeouts when Pacemaker calls them.
            builder.environment().put("PCMK_service", "pacemaker-fenced");
            long start = System.nanoTime();
            Process agent = builder.start();
            try (OutputStream input = agent.getOutputStream()) {
                input.write((String.join("\n", options) + "\n").getBytes(StandardCharsets.UTF_8));
            }
            boolean hasEnded = agent.waitFor(PATIENCE_SECONDS, TimeUnit.SECONDS);
            long millis = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - start);
            agent.descendants().forEach(ProcessHandle::destroyForcibly);
            agent.destroyForcibly();
            return hasEnded ? Optional.of(millis) : Optional.empty();
        }
    }
}
