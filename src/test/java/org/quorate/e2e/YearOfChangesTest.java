package org.quorate.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.RealTool.Outcome;
import org.quorate.cli.Answer;

/// Remote and guest nodes are added, readdressed, renamed, converted and removed with change scripts that are made from the cluster's CIB.
/// Each change interrupts the services that its header announces, fences nothing, and keeps the settings of operators.
@Tag("realcluster")
@Tag("full")
class YearOfChangesTest {
    private static final String SPECIFICATION = """
            {"cluster_name": "year", "token": 10000, "shim_fence": ["fence_ipmilan"],
             "networks": [{"cidr": "10.87.0.0/24", "gateway": "10.87.0.1", "nic": "eth0"}],
             "nodes": [{"name": "pine1", "addrs": ["10.87.0.11"], "bmc": "10.87.0.111"},
                       {"name": "pine2", "addrs": ["10.87.0.12"], "bmc": "10.87.0.112"},
                       {"name": "pine3", "addrs": ["10.87.0.13"], "bmc": "10.87.0.113"}],
             "remotes": [{"name": "far", "addr": "10.87.0.31", "bmc": "10.87.0.131"}],
             "guests": [{"name": "inner", "addr": "10.87.0.51", "vm": "vm", "domain": "vm", "config": "/etc/libvirt/qemu/vm.xml"}]}
            """;
    private static final List<String> NODES = List.of("pine1", "pine2", "pine3");
    private static final List<String> SERVICES = List.of("web", "mail", "steady", "vm");
    private static final String LOG = "/var/log/pacemaker/pacemaker.log";

    /// A remote or guest node.
    private record Endpoint(String name, String address, int port) {
        static final Endpoint NONE = new Endpoint("", "", 0);
    }

    @TempDir
    private Path folder;

    private RealCluster cluster;
    private Endpoint remote = Endpoint.NONE;
    private Endpoint guest = Endpoint.NONE;

    private static String fenceDevice(String node, int bmc) {
        return """
                    - primitive: fence-%s
                      agent: stonith:fence_ipmilan
                      parameters: {ip: 10.87.0.%d, username: admin, password_script: /bin/true, pcmk_host_list: %1$s}
                """.formatted(node, bmc);
    }

    /// web prefers the remote node, and mail the guest node.
    private String design() throws IOException {
        StringBuilder resources = new StringBuilder(fenceDevice("pine1", 111) + fenceDevice("pine2", 112) + fenceDevice("pine3", 113));
        StringBuilder constraints = new StringBuilder();
        for (String service : List.of("web", "mail", "steady", "paused")) {
            resources.append("    - {primitive: %s, agent: ocf:heartbeat:Dummy}\n".formatted(service));
            constraints.append("    - {location: %s-home, resource: %1$s, node: pine1, score: 10}\n".formatted(service));
        }
        resources.append("    - primitive: vm\n      agent: ocf:heartbeat:VirtualDomain\n");
        resources.append("      parameters: {config: /etc/libvirt/qemu/vm.xml}\n");
        constraints.append("    - {location: vm-home, resource: vm, node: pine2, score: 500}\n");
        if (!guest.equals(Endpoint.NONE)) {
            resources.append(
                    "      meta: {remote-node: %s, remote-addr: %s, remote-port: %d}\n".formatted(guest.name(), guest.address(),
                            guest.port()));
            constraints.append("    - {location: mail-in-guest, resource: mail, node: %s, score: 200}\n".formatted(guest.name()));
        }
        if (!remote.equals(Endpoint.NONE)) {
            resources.append(fenceDevice(remote.name(), 131));
            resources.append("    - {primitive: %s, agent: ocf:pacemaker:remote, parameters: {server: %s, port: %d}}\n"
                    .formatted(remote.name(), remote.address(), remote.port()));
            constraints.append("    - {location: web-on-remote, resource: web, node: %s, score: 200}\n".formatted(remote.name()));
        }
        return Files.writeString(folder.resolve("design.yaml"), """
                quorate: 4
                design: {pacemaker: "2.1.5"}
                cluster:
                  name: year
                  nodes: [{node: pine1, nodeId: 1}, {node: pine2, nodeId: 2}, {node: pine3, nodeId: 3}]
                  resourceDefaults: {resource-stickiness: 100}
                  resources:
                %s  constraints:
                %s""".formatted(resources, constraints)).toString();
    }

    private String shell(String commands) {
        return cluster.output("pine1", "cd /root; " + commands);
    }

    private String log() {
        StringBuilder text = new StringBuilder();
        NODES.forEach(node -> text.append(cluster.output(node, "cat %s; : >%1$s".formatted(LOG))));
        return text.toString();
    }

    private void change() throws IOException {
        change(() -> {}, () -> {});
    }

    /// @param before the header's manual steps before the script
    /// @param after  those after it
    private void change(Runnable before, Runnable after) throws IOException {
        Path cib = Files.writeString(folder.resolve("cib.xml"), shell("cibadmin --query"));
        Answer script = Answer.to("diff", cib.toString(), design(), "--format", "pcs");
        assertThat(script.out()).as(script.err()).isNotEmpty();
        String warning = script.out().lines().filter(line -> line.startsWith("# WARNING")).findFirst().orElse("");
        cluster.write("pine1", "/root/change.bash", script.out());
        log();

        before.run();
        Outcome outcome =
                cluster.run("pine1", Map.of("SETTLE_TIMEOUT", "200"), "sh", "-ec",
                        "cd /root; bash change.bash build; bash change.bash push");
        assertThat(outcome.exit()).as(outcome.said()).isZero();
        after.run();

        String log = log();
        List<String> announced = SERVICES.stream().filter(name -> Pattern.compile("\\b" + name + "\\b").matcher(warning).find()).toList();
        List<String> stopped = SERVICES.stream().filter(name -> log.contains("Result of stop operation for " + name + " ")).toList();
        assertThat(stopped).as(warning + "\n" + outcome.said()).isEqualTo(announced);
        assertThat(log).doesNotContain("Actions: Fence");
        assertThat(cluster.status()).doesNotContain("<failure ", "unclean=\"true\"");
        assertThat(shell("cibadmin --query -o configuration")).contains("cli-ban-web-on-pine2", "name=\"standby\" value=\"on\"",
                "paused-meta_attributes-target-role");
    }

    private void assertForgotten(String node) {
        assertThat(shell("cibadmin --query")).doesNotContain("\"" + node + "\"");
    }

    private void readdress() throws IOException {
        remote = new Endpoint("far", "10.87.0.32", 3121);
        change(() -> cluster.output("far", "ip addr add 10.87.0.32/24 dev eth0"),
                () -> cluster.output("far",
                        "echo 1 >/proc/sys/net/ipv4/conf/eth0/promote_secondaries; ip addr del 10.87.0.31/24 dev eth0"));

        // The header asks for a restart of the VM before the old address is removed, for this reason.
        guest = new Endpoint("inner", "10.87.0.52", 3121);
        change(() -> cluster.output("inner", "ip addr add 10.87.0.52/24 dev eth0"), () -> {});
        assertThat(cluster.output("pine2", "ss -tn")).contains("10.87.0.51:3121").doesNotContain("10.87.0.52:3121");
    }

    private void changePorts() throws IOException {
        remote = new Endpoint("far", "10.87.0.32", 3122);
        change(() -> {
            cluster.output("far", "echo PCMK_remote_port=3122 >>/etc/default/pacemaker");
            shell("pcs resource disable far --wait");
            cluster.output("far", "systemctl restart pacemaker_remote");
        }, () -> shell("pcs resource enable far --wait"));

        // The guest boots with its first address.
        guest = new Endpoint("inner", "10.87.0.51", 3123);
        change(() -> {
            cluster.output("inner", "echo PCMK_remote_port=3123 >>/etc/default/pacemaker");
            shell("pcs resource disable vm --wait");
        }, () -> shell("pcs resource enable vm --wait"));
    }

    @Test
    void eachChangeInterruptsWhatItAnnounces() throws IOException {
        try (RealCluster running = RealCluster.up(folder, SPECIFICATION)) {
            cluster = running;
            cluster.write("pine1", "/root/deploy.bash", Answer.to("export", design(), "--format", "pcs").out());
            shell("bash deploy.bash --replace --phase configure");
            shell("pcs node standby pine3; pcs resource ban web pine2; pcs resource disable paused; crm_resource --wait");

            remote = new Endpoint("far", "10.87.0.31", 3121);
            change();
            guest = new Endpoint("inner", "10.87.0.51", 3121);
            change();
            readdress();
            changePorts();

            remote = new Endpoint("near", remote.address(), remote.port());
            change();
            assertForgotten("far");
            guest = new Endpoint("within", guest.address(), guest.port());
            change();
            assertForgotten("inner");

            guest = Endpoint.NONE;
            change();
            assertForgotten("within");
            shell("pcs node standby near; crm_resource --wait");
            remote = Endpoint.NONE;
            change();
            assertForgotten("near");
            assertThat(cluster.events()).noneMatch(event -> event.contains("fence_ipmilan"));
        }
    }
}
