package org.quorate.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.RealTool.Outcome;
import org.quorate.cli.Answer;

/// Change scripts remove cluster nodes and a remote node from a cluster with a quorum device, also after an interruption.
@Tag("realcluster")
@Tag("full")
class RemovalOnAClusterTest {
    private static final String SPECIFICATION = """
            {"cluster_name": "leave", "corosync_conf": "first.conf", "pcsd": ["ash1", "ash2", "ash3", "ash4", "judge"],
             "shim_fence": ["fence_ipmilan"],
             "networks": [{"cidr": "10.93.0.0/24", "gateway": "10.93.0.1", "nic": "eth0"}],
             "nodes": [{"name": "ash1", "addrs": ["10.93.0.11"], "bmc": "10.93.0.111"},
                       {"name": "ash2", "addrs": ["10.93.0.12"], "bmc": "10.93.0.112"},
                       {"name": "ash3", "addrs": ["10.93.0.13"], "bmc": "10.93.0.113"},
                       {"name": "ash4", "addrs": ["10.93.0.14"], "bmc": "10.93.0.114"}],
             "remotes": [{"name": "far", "addr": "10.93.0.31", "bmc": "10.93.0.131"}],
             "guests": [{"name": "hut", "addr": "10.93.0.51", "vm": "vm", "domain": "vm", "config": "/etc/libvirt/qemu/vm.xml"}],
             "others": [{"name": "judge", "addr": "10.93.0.5"}]}
            """;
    /// A line is removed with the node that its comment names.
    private static final String DESIGN = """
            quorate: 6
            design: {pacemaker: "2.1.5"}
            cluster:
              name: leave
              corosync: {totem: {token: 10000}}
              nodes:
                - {node: ash1, nodeId: 1, addresses: [10.93.0.11]}
                - {node: ash2, nodeId: 2, addresses: [10.93.0.12]}
                - {node: ash3, nodeId: 3, addresses: [10.93.0.13]} # ash3
                - {node: ash4, nodeId: 4, addresses: [10.93.0.14]} # ash4
              resourceDefaults: {resource-stickiness: 50}
              resources:
                - {primitive: fence-ash1, IPMI: 10.93.0.111, pcmk_host_list: ash1}}
                - {primitive: fence-ash2, IPMI: 10.93.0.112, pcmk_host_list: ash2}}
                - {primitive: fence-ash3, IPMI: 10.93.0.113, pcmk_host_list: ash3}} # ash3
                - {primitive: fence-ash4, IPMI: 10.93.0.114, pcmk_host_list: ash4}} # ash4
                - {primitive: fence-far, IPMI: 10.93.0.131, pcmk_host_list: far}} # far
                - {primitive: far, agent: "ocf:pacemaker:remote", parameters: {server: 10.93.0.31}} # far
                - primitive: vm
                  agent: ocf:heartbeat:VirtualDomain
                  parameters: {config: /etc/libvirt/qemu/vm.xml}
                  meta: {remote-node: hut, remote-addr: 10.93.0.51}
                - {primitive: ledger, agent: "ocf:pacemaker:Dummy"}
                - {primitive: web, agent: "ocf:pacemaker:Dummy"}
                - {primitive: mail, agent: "ocf:pacemaker:Dummy"}
              constraints:
                - {location: vm-home, resource: vm, node: ash3, score: 500} # ash3
                - {location: web-home, resource: web, node: ash4, score: 500} # ash4
                - {location: mail-home, resource: mail, node: far, score: 500} # far
                - {location: ledger-home, resource: ledger, node: hut, score: INFINITY}
            """.replace("IPMI:", "agent: 'stonith:fence_ipmilan', parameters: {username: admin, password_script: /bin/true, ip:");
    private static final String DEVICE = "  quorumDevices: [{name: qd, net: {host: 10.93.0.5, algorithm: lms}}]\n";
    private static final String CFGTOOL = "/usr/sbin/corosync-cfgtool";

    @TempDir
    private Path folder;

    private String design = DESIGN;

    private String designFile() throws IOException {
        return Files.writeString(folder.resolve("design.yaml"), design).toString();
    }

    private Answer diff(RealCluster cluster) throws IOException {
        Path files = Files.createDirectories(folder.resolve("files"));
        Files.writeString(files.resolve("cib.xml"), cluster.output("ash1", "cibadmin --query"));
        Files.writeString(files.resolve("corosync.conf"), cluster.output("ash1", "cat /etc/corosync/corosync.conf"));
        return Answer.to("diff", files.toString(), designFile(), "--format", "pcs", "--allow-unsafe");
    }

    private void writeScript(RealCluster cluster) throws IOException {
        Answer script = diff(cluster);
        assertThat(script.out()).as(script.err()).isNotEmpty();
        cluster.write("ash1", "/root/change.bash", script.out());
    }

    private void writeScriptWithout(RealCluster cluster, String node) throws IOException {
        design = design.replaceAll(".* # " + node + "\n", "");
        writeScript(cluster);
    }

    private static Outcome run(RealCluster cluster, String functions) {
        return cluster.run("ash1", Map.of("HACLUSTER_PASSWORD", "hacluster"), "sh", "-ec",
                "cd /root; PATH=/root/bin:$PATH; for name in %s; do bash change.bash $name; done".formatted(functions));
    }

    private static String apply(RealCluster cluster, String functions) {
        Outcome outcome = run(cluster, functions);
        assertThat(outcome.exit()).as(outcome.said()).isZero();
        return outcome.output();
    }

    /// Kills the script when it calls a command.
    private static void interruptAt(RealCluster cluster, String command, String functions) {
        cluster.output("ash1", "mkdir /root/bin; cd /root/bin; printf '#!/bin/sh\\nkill -KILL $PPID\\n' >%s; chmod +x *".formatted(
                command));
        Outcome outcome = run(cluster, functions);
        assertThat(outcome.exit()).as(outcome.said()).isEqualTo(137);
        cluster.output("ash1", "rm -r /root/bin");
    }

    private void finish(RealCluster cluster, String node) throws IOException {
        assertThat(cluster.output("ash1", "cibadmin --query")).contains("uname=\"" + node + "\"");
        writeScript(cluster);
        apply(cluster, "build push verify");
        assertRemoved(cluster, node);
    }

    private void assertRemoved(RealCluster cluster, String node) throws IOException {
        assertThat(cluster.output("ash2", "cibadmin --query; corosync-cmapctl nodelist; crm_node --list")).doesNotContain("\"" + node
                + "\"", " " + node);
        Answer remaining = diff(cluster);
        assertThat(remaining.code()).as(remaining.err()).isZero();
    }

    private static void onRemainingNodes(RealCluster cluster, String commands) {
        for (int node = 1; node <= 3; node++) {
            cluster.output("ash" + node, commands);
        }
    }

    @Test
    void everyServiceRunsAfterInterruptedRemovalsAndARestart() throws IOException {
        Files.writeString(folder.resolve("first.conf"), Answer.to("export", designFile(), "--format", "corosync").out());
        try (RealCluster cluster = RealCluster.up("leave", folder, SPECIFICATION)) {
            cluster.output("ash1", "pcs host auth ash1 ash2 ash3 ash4 -u hacluster -p hacluster");
            cluster.output("judge", "pcs qdevice destroy net || true; pcs qdevice setup model net --enable --start");
            cluster.push(Answer.to("export", designFile(), "--format", "cib").out());
            design += DEVICE;
            writeScript(cluster);
            apply(cluster, "corosync");

            writeScriptWithout(cluster, "ash4");
            cluster.output("ash1", "pcs node maintenance ash4");
            assertThat(run(cluster, "corosync").error()).contains("pcs node unmaintenance ash4", "Nothing has been changed");
            assertThat(cluster.output("ash4", "crm_resource --locate -r web; pcs node unmaintenance ash4")).contains("on: ash4");

            onRemainingNodes(cluster, "mv %s /root/cfgtool; ln -s /bin/false %1$s".formatted(CFGTOOL));
            interruptAt(cluster, "sleep", "corosync");
            onRemainingNodes(cluster, "mv /root/cfgtool " + CFGTOOL);
            assertThat(cluster.output("ash4", "find /run -name 'Dummy-web*'")).isBlank();
            finish(cluster, "ash4");

            writeScriptWithout(cluster, "far");
            interruptAt(cluster, "crm_node", "build push");
            finish(cluster, "far");

            writeScriptWithout(cluster, "ash3");
            assertThat(apply(cluster, "corosync build push verify")).containsPattern("This interrupts .*ledger");
            assertRemoved(cluster, "ash3");

            cluster.output("ash1", "pcs cluster stop --all; pcs cluster start --all --wait=200; crm_resource --wait");
            assertThat(cluster.output("ash1", "crm_mon -1r")).containsPattern("ledger.*Started hut").doesNotContain("Stopped", "UNCLEAN",
                    "OFFLINE", "FAILED");
            assertThat(cluster.events()).noneMatch(event -> event.contains("DOUBLE-START") || event.contains("fence"));
        }
    }
}
