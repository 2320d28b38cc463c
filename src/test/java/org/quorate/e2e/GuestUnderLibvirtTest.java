package org.quorate.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.RealTool;
import org.quorate.RealTool.Outcome;
import org.quorate.cli.Answer;
import org.quorate.cli.SimulateAnswer;

/// Deploys a freshly installed, emulated guest under the real libvirt and VirtualDomain, and then kills its VM and its hypervisor.
/// The hypervisors are hosts of a [RealCluster]. They have no systemd, so the host script only checks them.
@Tag("realcluster")
@Tag("full")
class GuestUnderLibvirtTest {

    private static final String DESIGN = "src/test/resources/machines/guest.yaml";
    private static final String DEFINITION = "/etc/pacemaker/fir1.xml";
    private static final List<String> HYPERVISORS = List.of("pine1", "pine2");
    private static final Map<String, String> SECRETS = Map.of("HACLUSTER_PASSWORD", "hacluster", "SECRET_BMC_PASSWORD", "example");
    private static final String GUEST_SCRIPT = "HACLUSTER_PASSWORD=hacluster bash hosts.sh";
    private static final String SSH = "ssh -F none -i /srv/images/key -o BatchMode=yes -o StrictHostKeyChecking=no -o LogLevel=error"
            + " -o ConnectTimeout=60 -o KexAlgorithms=curve25519-sha256 root@198.51.100.31";

    @TempDir
    Path folder;

    private RealCluster cluster;

    @Test
    void aGuestNodeIsDeployedAndRecoveredAsPredicted() throws IOException {
        RealTool.require("libvirtd");
        Path images = new TestBed("guest").buildImages();
        Path disks = Files.createDirectory(folder.resolve("disks"));
        try (RealCluster started = RealCluster.up(folder, specification(images, disks))) {
            cluster = started;
            prepareWorkstation();
            for (String node : HYPERVISORS) {
                prepareHypervisor(node);
            }
            prepareGuest();
            deploy();
            assertNoDriftOrFailedItem();
            assertRecovery("crash:vm1", () -> run("pine2", "kill -KILL $(cat /run/libvirt/qemu/fir1.pid)"));
            assertRecovery("pine2", () -> cluster.kill("pine2"));
        }
    }

    private void prepareWorkstation() throws IOException {
        cluster.write("workstation", "/root/hosts.sh", export("hosts"));
        cluster.write("workstation", "/root/time_server.py", Files.readString(Path.of("src/test/machines/time_server.py")));
        run("workstation", "setsid --fork python3 /root/time_server.py 198.51.100.1");
        run("workstation", "qemu-img create -f qcow2 -F raw -b /srv/images/remote.img /srv/disks/fir1.qcow2");
    }

    private void prepareHypervisor(String node) throws IOException {
        cluster.write(node, "/root/hosts.sh", export("hosts"));
        String fresh = check(node);
        assertThat(fresh).containsPattern("(?m)^failed +" + DEFINITION + " does not exist");
        run(node, correction(fresh, "libvirt does not run"));
        cluster.write(node, DEFINITION, Files.readString(Path.of(DESIGN).resolveSibling("fir1.xml")));

        run(node, "virsh define " + DEFINITION + " && virsh autostart fir1");
        run(node, correction(check(node), "fir1 has autostart"));

        assertThat(run(node, "virsh list --all --autostart --name")).isEmpty();
        assertLibvirtItemsPass(node);
    }

    private void prepareGuest() {
        run("pine1", "virsh start fir1");
        cluster.until("fir1 has booted", () -> inGuest("systemctl is-system-running --wait"), state -> !state.output().isBlank());
        run("workstation", SSH + " 'cat > hosts.sh' < /root/hosts.sh");

        assertThat(output(inGuest(GUEST_SCRIPT + " --apply"))).contains("systemctl disable --now pacemaker_remote", "chpasswd");

        run("pine1", "qemu=$(cat /run/libvirt/qemu/fir1.pid) && virsh shutdown fir1 && timeout 300 tail --pid $qemu -f /dev/null");
    }

    private void deploy() {
        // As in the images: an emulated pcsd needs more than a minute for some requests.
        run("pine1", "echo 'default_request_timeout = 600' >> /usr/lib/python3/dist-packages/pcs/settings.py");
        cluster.write("pine1", "/root/deploy.sh", export("pcs"));

        assertThat(run("pine1", "bash /root/deploy.sh")).contains("fir1 has joined.", "Everything runs.");

        assertRunsOnlyOn("pine2");
    }

    private void assertNoDriftOrFailedItem() throws IOException {
        output(inGuest(GUEST_SCRIPT));
        HYPERVISORS.forEach(this::assertLibvirtItemsPass);
        Path cib = Files.writeString(folder.resolve("live.xml"), run("pine1", "cibadmin --query"));
        Answer diff = Answer.to("diff", cib.toString(), DESIGN);
        assertThat(diff.code()).as(diff.out() + diff.err()).isZero();
        assertThat(run("pine1", "bash /root/deploy.sh")).contains("Nothing to do");
    }

    private void assertRecovery(String event, Runnable failure) {
        SimulateAnswer predicted = SimulateAnswer.to(DESIGN, "--do", event);
        String boot = output(inGuest("sync; cat /proc/sys/kernel/random/boot_id"));
        Instant failed = Instant.now();

        failure.run();

        String start = "application on " + predicted.node("application");
        Map<String, Double> starts = cluster.until(start + " starts again", this::startsWhenStable,
                times -> times.getOrDefault(start, 0.0) > failed.getEpochSecond());
        System.out.printf("%s: the application was down for %.0f s%n", event, starts.getOrDefault(start, 0.0) - failed.getEpochSecond());
        assertRunsOnlyOn(predicted.node("vm1"));
        assertThat(output(inGuest("cat /proc/sys/kernel/random/boot_id"))).isNotEqualTo(boot);
        List<String> fenced = predicted.fenced().stream().map(each -> each.substring(0, each.indexOf(' '))).toList();
        assertThat(HYPERVISORS).filteredOn(this::wasFenced).isEqualTo(fenced);
    }

    private Map<String, Double> startsWhenStable() {
        return ClusterStatus.starts(run("pine1", "crm_resource --wait --timeout=500s >&2 && cibadmin --query --scope status"));
    }

    private boolean wasFenced(String node) {
        return cluster.events().stream().anyMatch(event -> event.contains("fence_ipmilan") && event.contains("\"host\": \"" + node + "\""));
    }

    private void assertRunsOnlyOn(String hypervisor) {
        assertThat(ClusterStatus.running(cluster.status())).containsEntry("vm1", hypervisor).containsEntry("application", "fir1");
        assertThat(HYPERVISORS).filteredOn(node -> run(node, "virsh list --name").equals("fir1")).containsExactly(hypervisor);
        assertThat(output(inGuest("ls /run"))).contains("application.state");
    }

    private void assertLibvirtItemsPass(String node) {
        String report = check(node);
        for (String item : List.of("libvirt listens", DEFINITION, "fir1 has no autostart", "/srv/disks/fir1.qcow2", "bridge eth0")) {
            assertThat(report).containsPattern("(?m)^passed .*" + item);
        }
    }

    /// Returns the command that the host script has printed below a failed item.
    private static String correction(String report, String item) {
        String pattern = "(?s).*\nfailed [^\n]*" + item + "[^\n]*(?:\n  to do: [^\n]*)?\n  run: ([^\n]*).*";
        assertThat(report).matches(pattern);
        return report.replaceFirst(pattern, "$1");
    }

    private static String export(String format) {
        Answer answer = Answer.to("export", DESIGN, "--format", format);
        assertThat(answer.code()).as(answer.err()).isZero();
        return answer.out();
    }

    private String check(String node) {
        return cluster.run(node, SECRETS, "bash", "/root/hosts.sh").output();
    }

    private Outcome inGuest(String command) {
        return cluster.run("workstation", Map.of(), "sh", "-c", SSH + " \"$0\"", command);
    }

    private String run(String host, String command) {
        return output(cluster.run(host, SECRETS, "bash", "-c", command));
    }

    private static String output(Outcome outcome) {
        assertThat(outcome.exit()).as(outcome.said()).isZero();
        return outcome.output().strip();
    }

    private static String specification(Path images, Path disks) {
        return """
                {"mode": "bare", "pcsd": "nodes", "shim_fence": ["fence_ipmilan"], "libvirt": true, "hosts": {"fir1": "198.51.100.31"},
                 "shared": [{"folder": "%s", "at": "/srv/images"}, {"folder": "%s", "at": "/srv/disks", "writable": true}],
                 "nodes": [{"name": "pine1", "addr": "198.51.100.21", "bmc": "203.0.113.21"},
                           {"name": "pine2", "addr": "198.51.100.22", "bmc": "203.0.113.22"}],
                 "others": [{"name": "workstation", "addr": "198.51.100.1"}]}
                """.formatted(images, disks);
    }
}
