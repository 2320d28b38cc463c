package org.quorate.export.flows;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.quorate.cli.Answer;

class FlowsExporterTest {

    private static final String DESIGN = """
            quorate: 3
            topology:
              networks:
                - {name: ring, purpose: cluster, subnet: 10.0.0.0/24}
                - {name: data, purpose: service, subnet: 10.0.5.0/24}
              hosts:
                - {name: n1, ports: [{network: ring, address: 10.0.0.1}, {network: data, address: 10.0.5.1}]}
                - {name: n2, ports: [{network: ring, address: 10.0.0.2}, {network: data, address: 10.0.5.2}]}
            cluster:
              nodes: [{node: n1}, {node: n2}]
              resources:
            """;
    private static final String PROMOTABLE = "{clone: db-clone, of: db, meta: {promotable: true}}";
    private static final String VIP = "{primitive: vip, agent: 'ocf:heartbeat:IPaddr2', parameters: {ip: 10.0.5.80, nic: eth1}}";

    @Test
    void listsTheDaemonsOfTheCluster() {
        assertThat(export("{primitive: dlm, agent: 'ocf:pacemaker:controld'}").out()).isEqualTo("""
                purpose,source,source address,destination,destination address,protocol,port,network
                Membership,n1,10.0.0.1,n2,10.0.0.2,udp,5405,ring
                Membership,n2,10.0.0.2,n1,10.0.0.1,udp,5405,ring
                Administration,n1,10.0.0.1,n2,10.0.0.2,tcp,2224,ring
                Administration,n2,10.0.0.2,n1,10.0.0.1,tcp,2224,ring
                DLM,n1,10.0.0.1,n2,10.0.0.2,tcp,21064,ring
                DLM,n2,10.0.0.2,n1,10.0.0.1,tcp,21064,ring
                """);
    }

    @Test
    void replicationUsesTheAddressesOfThePeers() {
        assertThat(rows("Replication", PROMOTABLE,
                "{primitive: db, agent: 'ocf:heartbeat:galera', parameters: {cluster_host_map: 'n1:10.0.5.1;n2:10.0.5.2'}}"))
                .hasSize(6).contains("n1,10.0.5.1,n2,10.0.5.2,tcp,4567,data");
    }

    @Test
    void replicationWithUnknownAddressesIsReportedAsMissing() {
        Answer answer = export(PROMOTABLE, "{primitive: db, agent: 'ocf:linbit:drbd', parameters: {drbd_resource: r0}}");

        assertThat(answer.out()).doesNotContain("Replication");
        assertThat(answer.err()).containsPattern("not exported: .* db");
    }

    @Test
    void onlyAMigratingVmNeedsMigrationPorts() {
        String vm =
                "{primitive: vm, agent: 'ocf:heartbeat:VirtualDomain', parameters: {migration_transport: ssh}, meta: {allow-migrate: X}}";

        assertThat(rows("Live migration", vm.replace("X", "true"))).contains("n1,,n2,n2,tcp,22,", "n2,,n1,n1,tcp,49152-49215,");
        assertThat(rows("Live migration", vm.replace("X", "false"))).isEmpty();
    }

    @Test
    void anInterfaceHasTheNetworkOfItsFloatingAddress() {
        String monitor = "{primitive: link, agent: 'ocf:heartbeat:ethmonitor', parameters: {interface: eth1}}";

        assertThat(rows("Connectivity test", monitor, VIP)).contains("n1,10.0.5.1,eth1,,arp,,data");
        assertThat(rows("Connectivity test", monitor)).isEmpty();
    }

    @Test
    void aKnownServicePortDoesNotHideAnUnknownOne() {
        assertThat(rows("Clients", VIP, "{primitive: db, agent: 'ocf:heartbeat:pgsql'}", "{primitive: app, agent: 'systemd:app'}",
                "{group: shop, members: [vip, db, app]}"))
                .contains("clients,,n1,10.0.5.80,tcp,5432,data", "clients,,n1,10.0.5.80,unknown,unknown,data");
    }

    @Test
    void healthProbesComeFromTheLoadBalancer() {
        String group = "{group: shop, members: [vip, probe, db]}";
        String database = "{primitive: db, agent: 'ocf:heartbeat:pgsql'}";

        assertThat(rows("Clients", VIP, group, database, "{primitive: probe, agent: 'ocf:heartbeat:azure-lb'}"))
                .containsExactly("clients,,n1,10.0.5.80,tcp,5432,data", "clients,,n2,10.0.5.80,tcp,5432,data",
                        "load balancer,168.63.129.16,n1,10.0.5.1,tcp,61000,data", "load balancer,168.63.129.16,n2,10.0.5.2,tcp,61000,data");
        assertThat(rows("Clients", VIP, group, database, "{primitive: probe, agent: 'ocf:heartbeat:gcp-ilb'}")).hasSize(6)
                .contains("load balancer,35.191.0.0/16,n1,10.0.5.80,tcp,60000,data",
                        "load balancer,130.211.0.0/22,n2,10.0.5.80,tcp,60000,data");
    }

    @Test
    void lustreNeedsNoFloatingAddress() {
        assertThat(rows("Clients", "{primitive: ost, agent: 'ocf:lustre:Lustre'}"))
                .containsExactly("clients,,n1,10.0.5.1,tcp,988,data", "clients,,n2,10.0.5.2,tcp,988,data");
        String mount = "{primitive: fs, agent: 'ocf:heartbeat:Filesystem', parameters: {fstype: lustre, device: 'X'}}";
        assertThat(rows("Clients", mount.replace("X", "/dev/sdb"))).hasSize(2);
        assertThat(rows("Clients", mount.replace("X", "mgs@tcp:/work"))).isEmpty();
    }

    @Test
    void onlyAnAgentWithoutRolesReplicatesInAPlainClone() {
        String clone = "{clone: db-clone, of: db}";

        assertThat(rows("Replication", clone, "{primitive: db, agent: 'ocf:heartbeat:rabbitmq-cluster'}")).hasSize(4)
                .anyMatch(row -> row.contains("tcp,25672"));
        assertThat(rows("Replication", clone, "{primitive: db, agent: 'ocf:heartbeat:redis'}")).isEmpty();
    }

    @Test
    void theRingsOfCorosync2ShareAPortUnlessTheyBroadcast() {
        String design = """
                quorate: 4
                cluster:
                  corosync: {transport: udp, totem: {rrp_mode: passive}, links: [{number: 0, options: {broadcast: "X"}}, {number: 1}]}
                  nodes:
                    - {node: a, addresses: [10.0.0.1, 10.0.1.1], platform: SLES 15}
                    - {node: b, addresses: [10.0.0.2, 10.0.1.2], platform: SLES 15}
                """;

        assertThat(Answer.typing(design.replace("X", "no"), "export", "-", "--format", "flows").out()).contains("10.0.1.2,udp,5405");
        assertThat(Answer.typing(design.replace("X", "yes"), "export", "-", "--format", "flows").out()).contains("10.0.1.2,udp,5407");
    }

    @Test
    void storageHasThePortsOfItsProtocol() {
        assertThat(Answer.to("export", "src/test/resources/fixed-designs/three-node-remotes-guests.yaml", "--format", "flows").out())
                .containsPattern("Storage,node1,.*,san-1,.*,tcp,3260,");
    }

    @Test
    void aBondHasOneRow() {
        String design = DESIGN.replace("address: 10.0.5.1}", "address: 10.0.5.1}, {network: data}")
                + "    - {primitive: far, agent: 'ocf:pacemaker:remote', parameters: {server: 10.0.5.9}}";

        assertThat(Answer.typing(design, "export", "-", "--format", "flows").out()).containsOnlyOnce("Remote connection,n1,")
                .contains("Remote connection,n1,10.0.5.1,far,");
    }

    @Test
    void someFenceAgentsListen() {
        assertThat(rows("Fencing", "{primitive: dump, agent: 'stonith:fence_kdump', parameters: {pcmk_host_list: n1}}"))
                .containsExactly("n1,10.0.0.1,n2,10.0.0.2,udp,7410,ring", "n1,10.0.5.1,n2,10.0.5.2,udp,7410,data");
        assertThat(rows("Fencing", "{primitive: xvm, agent: 'stonith:fence_xvm', parameters: {pcmk_host_list: n1}}"))
                .contains("n2,,xvm,225.0.0.12,udp,1229,", "xvm,,n2,10.0.0.2,tcp,1229,ring");
    }

    @Test
    void cellsContainNoFormulaOrPassword() {
        assertThat(export("{primitive: a, agent: 'stonith:fence_redfish', parameters: {pcmk_host_list: n1, ip: '=1+1'}}",
                "{primitive: b, agent: 'stonith:fence_redfish', parameters: {pcmk_host_list: n2, ip: 'root:hunter2@bmc'}}").out())
                .contains("'=1+1", ",bmc,").doesNotContain(",=", "hunter2");
    }

    @Test
    void manyPeersAreOneSource() {
        Stream<String> remotes = IntStream.range(0, 40).mapToObj(i -> "{primitive: r" + i + ", agent: 'ocf:pacemaker:remote'}");
        Stream<String> database = Stream.of(PROMOTABLE, "{primitive: db, agent: 'ocf:heartbeat:redis'}");

        assertThat(rows("Replication", Stream.concat(remotes, database).toArray(String[]::new))).hasSize(42);
    }

    private static List<String> rows(String purpose, String... resources) {
        return export(resources).out().lines().filter(line -> line.startsWith(purpose)).map(line -> line.split(",", 2)[1]).toList();
    }

    private static Answer export(String... resources) {
        Answer answer = Answer.typing(DESIGN + "    - " + String.join("\n    - ", resources), "export", "-", "--format", "flows");
        assertThat(answer.code()).as(answer.err()).isZero();
        return answer;
    }
}
