package org.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.cli.output.Display;

/// An assumption or a warning appears once, for all its objects.
@NullMarked
class SharedAssumptionsTest {

    private static final String CLUSTER = """
            pcs cluster setup shop alder addr=192.0.2.11 birch addr=192.0.2.12 cedar addr=192.0.2.13
            pcs stonith create bmc fence_ipmilan ip=198.51.100.11 lanplus=1 pcmk_host_list=alder
            """;

    /// Returns the sentences of a command's output that contain a phrase.
    private static List<String> sentences(String phrase, String input, String... arguments) {
        String output = Answer.shown(Display.PLAIN, input, arguments).out().replaceAll("\\s+", " ");
        return Stream.of(output.split("\\. ")).filter(sentence -> sentence.contains(phrase)).toList();
    }

    @Test
    void replicasShareAWarning() {
        assertThat(sentences("applies to", "", "simulate", "src/test/resources/cases/reports/many-replicas.sh", "--fail", "alder"))
                .singleElement().asString().contains("disk2", "disk6");
    }

    @Test
    void devicesThatPingOneAddressShareAnAssumption() {
        String commands = CLUSTER + """
                pcs stonith create ping1 fence_heuristics_ping ping_targets=192.0.2.1 pcmk_host_list=alder
                pcs stonith create ping2 fence_heuristics_ping ping_targets=192.0.2.1 pcmk_host_list=birch
                """;

        assertThat(sentences("not power off", commands, "sweep", "-", "--verbose")).singleElement().asString().contains("ping1", "ping2");
    }

    @Test
    void servicesWithOneIgnoredParameterShareAnAssumption() {
        String commands = CLUSTER + """
                pcs resource create nfs1 ocf:heartbeat:nfsserver nfsd_args=8 --group shares
                pcs resource create nfs2 ocf:heartbeat:nfsserver nfsd_args=8 --group shares
                pcs constraint location shares prefers alder
                """;

        assertThat(sentences("nfsd_args", commands, "simulate", "-", "--fail", "alder", "--verbose")).singleElement().asString()
                .contains("nfs1", "nfs2");
    }

    @Test
    void nodesWithoutAPortShareAnAssumption() {
        String design = """
                quorate: 4
                topology:
                  networks: [{name: ring0, purpose: cluster}, {name: ring1, purpose: cluster}]
                  switches: [{name: sw0, networks: [ring0]}, {name: sw1, networks: [ring1]}]
                  hosts:
                    - {name: alder, ports: [{network: ring0, through: sw0}]}
                    - {name: birch, ports: [{network: ring0, through: sw0}]}
                cluster:
                  corosync: {links: [{number: 0, network: ring0}, {number: 1, network: ring1}]}
                  nodes: [{node: alder, machine: alder}, {node: birch, machine: birch}]
                """;

        assertThat(sentences("no port on ring1", design, "simulate", "-", "--fail", "sw0", "--verbose")).singleElement().asString()
                .contains("alder", "birch");
    }

    @Test
    void nodesThatTheCibLacksShareAnAssumption(@TempDir Path folder) throws IOException {
        Path cib = Files.writeString(folder.resolve("cib.xml"), """
                <cib validate-with="pacemaker-3.9" epoch="1" num_updates="0" admin_epoch="0"><configuration>
                  <crm_config/><nodes><node id="1" uname="alder"/></nodes><resources/><constraints/>
                </configuration><status/></cib>
                """);
        Path corosync = Files.writeString(folder.resolve("corosync.conf"), """
                totem {
                  version: 2
                  cluster_name: shop
                }
                quorum {
                  provider: corosync_votequorum
                }
                nodelist {
                """ + node("alder", 1) + node("birch", 2) + node("cedar", 3) + "}\n");

        assertThat(sentences("not listed in the CIB", "", "simulate", cib.toString(), corosync.toString(), "--fail", "alder", "--verbose"))
                .singleElement().asString().contains("birch", "cedar");
    }

    private static String node(String name, int id) {
        return "node {\nname: %s\nnodeid: %d\nring0_addr: 192.0.2.%d\n}\n".formatted(name, id, id);
    }
}
