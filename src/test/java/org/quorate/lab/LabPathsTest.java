package org.quorate.lab;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.analysis.Facts;
import org.quorate.designfile.DesignText;
import org.quorate.simulate.whatif.WhatIf;

/// Tests that the lab's connections and stand-ins follow the paths of a design.
class LabPathsTest {

    private record Bench(Facts facts, Hardware hardware, ResourceStandIns resources, Journal journal) {

        /// @param edits pairs of old and new text
        static Bench of(String name, String... edits) throws Exception {
            String design = Files.readString(Path.of("src/test/resources/paths", name + ".yaml")).replace("quorate: 3", "quorate: 4");
            for (int i = 0; i < edits.length; i += 2) {
                assertThat(design).contains(edits[i]);
                design = design.replace(edits[i], edits[i + 1]);
            }
            Facts facts = Facts.of(DesignText.parse(name, design).design().topology());
            Hardware hardware = new Hardware(facts);
            Journal journal = new Journal(() -> 0);
            return new Bench(facts, hardware, new ResourceStandIns(facts, hardware, journal), journal);
        }

        List<EventEffects.NodeCommand> apply(String event) throws Exception {
            return new EventEffects(facts, hardware, resources).apply(List.of(WhatIf.of(facts).words().event(event)));
        }

        Reply call(String node, String words) {
            return resources.answer(node, new Request(0, 0, "resource", "end " + words).call());
        }

        LabMachine machine(String name) {
            return hardware.machine(name).orElseThrow();
        }

        boolean reaches(String from, String to) {
            return resources.network().reaches(machine(from), machine(to));
        }
    }

    @Test
    void qnetdNeedsTheChainOfSites() throws Exception {
        Bench lab = Bench.of("qnetd-behind-room");
        lab.apply("a-b");
        assertThat(Stream.of("n1", "n2").filter(node -> lab.reaches("qnetd", node))).containsExactly("n1");
    }

    @Test
    void aGuestUsesThePortsOfItsHost() throws Exception {
        Bench lab = Bench.of("guest-net");
        lab.call("n2", "start vm-g1");
        lab.apply("sw-guests");
        assertThat(Stream.of("n1", "n2").filter(node -> lab.reaches(node, "g1"))).containsExactly("n2");
    }

    @Test
    void aBmcBehindACutLinkDoesNotFence() throws Exception {
        Bench lab = Bench.of("fence-over-cut-link");
        FenceStandIns fencing = new FenceStandIns(lab.facts(), lab.hardware(), lab.resources(), lab.journal());
        lab.apply("fibre");
        assertThat(fencing.answer("n1", new Request.Call(true, "reboot", "fence-n3", "n3", ""))).isEqualTo(Reply.ERROR);
        assertThat(fencing.answer("n1", new Request.Call(true, "reboot", "fence-n2", "n2", ""))).isEqualTo(Reply.SUCCESS);
    }

    @Test
    void oneNodeLosesItsSbdDisk() throws Exception {
        Bench lab = Bench.of("san-one-switch", "sbd: {", "sbd: {disks: [/dev/mapper/data], ");
        lab.apply("unreachable:array@n1");
        assertThat(Stream.of("n1", "n2").filter(node -> lab.resources().network().hasSbdDisks(lab.machine(node)))).containsExactly("n2");
    }

    @Test
    void onlyADeepMonitorNoticesLostStorage() throws Exception {
        Bench lab = Bench.of("san-one-switch");
        lab.call("n1", "start data");
        lab.apply("unreachable:array@n1");
        lab.resources().crashUnsupported();

        assertThat(lab.resources().awaitsMonitor()).isTrue();
        assertThat(lab.call("n1", "monitor data  0")).isEqualTo(Reply.SUCCESS);
        assertThat(lab.call("n1", "monitor data  20")).isEqualTo(Reply.ERROR);
        assertThat(lab.call("n1", "start data")).isEqualTo(Reply.ERROR);
        assertThat(lab.apply("return:array")).flatMap(EventEffects.NodeCommand::words)
                .containsExactly("crm_resource", "--cleanup", "--resource=data");
    }

    @Test
    void aResourceFailsWhenNoNodeReachesItsStorage() throws Exception {
        Bench lab = Bench.of("san-one-switch");
        lab.call("n1", "start data");
        lab.apply("sw-san");
        lab.resources().crashUnsupported();
        assertThat(lab.resources().nodes("data")).isEmpty();
    }

    @Test
    void anyCopyOfAVolumeServes() throws Exception {
        Bench lab = Bench.of("san-one-switch", "device: /dev/mapper/data}]", "device: /dev/mapper/data, mirrors: [copy]}]", "  storage:",
                "  storage:\n    - {name: copy}");
        lab.apply("array");
        assertThat(lab.call("n1", "start data")).isEqualTo(Reply.SUCCESS);
        lab.apply("copy");
        assertThat(lab.call("n2", "start data")).isEqualTo(Reply.ERROR);
    }

    @Test
    void pingCountsItsTargetsAtEachMonitor() throws Exception {
        Bench lab = Bench.of("gateway", "192.0.2.254", "192.0.2.253 192.0.2.254, multiplier: 100, failure_score: 100");
        lab.call("n1", "start ping");
        lab.apply("unreachable:192.0.2.254@n1");
        assertThat(lab.resources().attributes("n1")).containsEntry("pingd", "200");
        assertThat(lab.resources().awaitsMonitor()).isTrue();

        assertThat(lab.call("n1", "monitor ping")).isEqualTo(Reply.SUCCESS);
        assertThat(lab.resources().attributes("n1")).containsEntry("pingd", "100");
        assertThat(lab.resources().awaitsMonitor()).isFalse();
        assertThat(lab.resources().dampening("pingd")).contains(5_000L);

        lab.apply("unreachable:192.0.2.253");
        assertThat(lab.call("n1", "monitor ping")).isEqualTo(Reply.ERROR);
        lab.apply("return:192.0.2.254");
        assertThat(lab.call("n1", "monitor ping")).isEqualTo(Reply.SUCCESS);
        assertThat(Omission.CONNECTIVITY.appliesTo(lab.facts())).isFalse();
    }

    @Test
    void aLiveMigrationNeedsItsPath() throws Exception {
        Bench lab = Bench.of("guest-net", "remote-node: g1", "allow-migrate: true, remote-node: g1");
        lab.call("n1", "start vm-g1");
        lab.apply("unreachable:n2@n1");
        assertThat(lab.call("n1", "migrate_to vm-g1 n2")).isEqualTo(Reply.ERROR);
        assertThat(lab.call("n1", "migrate_to vm-g1 n3")).isEqualTo(Reply.SUCCESS);
    }

    @ParameterizedTest
    @CsvSource({"join, true", "'split:n1/n2+n3', false"})
    void aReplicaWithoutAPathIsStaleIfThePrimaryCanRecordIt(String membership, boolean isStale) throws Exception {
        Bench lab = Bench.of("client-switch", "  constraints:", """
                    - {primitive: db, agent: 'ocf:heartbeat:pgsql', parameters: {rep_mode: sync, master_ip: 192.0.2.80}}
                    - {clone: db-clone, of: db, meta: {promotable: true}}
                  constraints:
                """);
        lab.call("n1", "start db");
        lab.call("n2", "start db");
        lab.call("n1", "promote db");
        lab.resources().replicate();
        assertThat(lab.resources().attributes("n2").get("master-db")).doesNotStartWith("-");

        lab.apply(membership);
        lab.apply("sw-public");
        lab.resources().replicate();
        assertThat(lab.resources().attributes("n2").getOrDefault("master-db", "").startsWith("-")).isEqualTo(isStale);
    }
}
