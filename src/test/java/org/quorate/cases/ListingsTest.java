package org.quorate.cases;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.RealTool;
import org.quorate.cli.Answer;

/// Verdicts, remedies and predictions for small listings of crmsh.
class ListingsTest {

    private static final String NODES = "node 1: a\nnode 2: b\n";

    @TempDir
    private Path folder;

    @Test
    void whatIsStoppedAtRestIsSaidWithItsReason() throws IOException {
        String listing = file("crm.txt", NODES + "primitive d Dummy\ngroup g d meta is-managed=false\nproperty stonith-enabled=false\n");
        assertThat(Answer.to("sweep", listing).out()).contains("stopped before any failure, and so not counted: d");
        RealTool.require("crm_simulate");
        assertThat(Answer.to("simulate", listing, "--engine", "crm_simulate").out()).contains("it is not managed");
    }

    @Test
    void anErrorWithItsOwnRemedyStandsForItself() throws IOException {
        String text = Files.readString(Path.of(corosync("transport: udpu\nnodeid: 7\n", "a", "b")));
        String conf = file("corosync.conf", text.replaceAll("(nodeid: [12]|ring1_addr.*)\n", ""));
        assertThat(Answer.to("check", conf).out()).containsSubsequence("NOD-02", "fix:", "NET-12");
    }

    @Test
    void theLastOfTwoHasQuorumAndIsReset() throws IOException {
        String listing = file("crm.txt", NODES + "primitive d Dummy\nproperty stonith-watchdog-timeout=10 have-watchdog=true\n");
        assertThat(Answer.to("simulate", listing, "--assume", "two_node=1", "--fail", "node:a").out())
                .contains("sbd is going to reset its node").doesNotContain("Without quorum");
    }

    @Test
    void whatNeedsSomethingThatStopsIsStoppedToo() throws IOException {
        String listing = file("crm.txt", NODES + """
                primitive first Dummy meta allow-migrate=true
                primitive fs Dummy
                primitive vm Dummy meta allow-migrate=true
                group g first fs vm
                property stonith-enabled=false
                """);
        assertThat(Answer.to("simulate", listing, "--do", "standby:a").out())
                .containsSubsequence("vm stops on a", "fs stops on a", "first migrates live to b", "fs runs on b", "vm runs on b");
    }

    @Test
    void aMigrationWaitsForWhatIsOrderedBeforeIt() throws IOException {
        String listing = file("crm.txt", NODES + """
                primitive d Dummy
                clone c d
                primitive vm Dummy meta allow-migrate=true
                order o Mandatory: c vm
                location l vm 100: b
                property stonith-enabled=false
                """);
        assertThat(Answer.to("simulate", listing, "--do", "standby:b", "--then", "unstandby:b").out())
                .containsPattern("12.5 s +vm migrates live to b");
    }

    @Test
    void anAddressEndsUpBesideItsServiceInAGuest() {
        assertThat(Answer.to("simulate", "address-in-guest.yaml", "--fail", "rack1").out()).contains("web1 and ip run on guest1");
    }

    @ParameterizedTest
    @ValueSource(strings = {"builtin", "crm_simulate"})
    void servicesThatAreKeptApartComeBackWithTheirGuests(String engine) throws IOException {
        if (!engine.equals("builtin")) {
            RealTool.require(engine);
        }
        String sample = Answer.to("new", "--template", "scale-out-16-64-64", "--set", "guests=4", "-o", "-").out();
        String design = file("apart.yaml", sample.replace("\n  fencingLevels:",
                "\n    - {colocation: apart, resource: db04, with: db03, score: -INFINITY}\n  fencingLevels:"));

        assertThat(Answer.to("simulate", design, "--fail", "node03,node04", "--engine", engine).out())
                .contains("restarted  db03 on guest03, db04 on guest04");
    }

    @Test
    void aRemedyNamesAllThatItChanges() {
        assertThat(Answer.to("check", "address-in-guest.yaml").out()).contains("Set allow-migrate=true on vm1 and vm2");
    }

    @Test
    void aNodeThatOnlyCorosyncHas() throws IOException {
        String listing = file("crm.txt", NODES + "property stonith-enabled=false\n");
        String conf = corosync("", "a", "b", "old");
        String design = folder.resolve("design.yaml").toString();
        Answer.to("import", listing, conf, "-o", design);
        assertThat(Answer.to("check", design).out()).contains("old is in corosync.conf, and the CIB has no such node.");
        assertThat(Answer.to("simulate", design, "--fail", "node:a").out()).contains("old, which the CIB lacks");
        assertThat(Answer.to("export", design, "--format", "corosync").out()).isEqualTo(Files.readString(Path.of(conf)));
        assertThat(Answer.to("check", conf).out()).doesNotContain("the CIB has no such node");
    }

    @Test
    void whichCorosyncReadsAnOldFileCanBeTold() throws IOException {
        String conf = corosync("rrp_mode: active\n", "a", "b");
        assertThat(Answer.to("check", conf, "--format", "json").out()).contains("transport=knet says so");
        assertThat(Answer.to("check", conf, "--assume", "transport=knet").out()).contains("corosync 3 uses one link at a time");
    }

    @Test
    void aNewLevelKeepsThePatternOfTheOthers() throws IOException {
        String listing = file("crm.txt", NODES + """
                primitive f stonith:fence_ipmilan params ip=10.0.0.1 pcmk_host_list=b
                primitive g stonith:fence_virsh params ip=10.0.0.2 pcmk_host_list=b
                fencing_topology pattern:[b] f
                """);
        assertThat(Answer.to("fix", listing, "FEN-23", "--dry-run").err()).contains("Add g as level 2 of b").doesNotContain("Add f");
        assertThat(Answer.to("fix", listing, "-o", "-").out()).as("a person chooses it").doesNotContain("index: 2");
        assertThat(Answer.to("fix", listing, "FEN-23", "-o", "-").out()).as("by naming the rule").contains("index: 2");
    }

    @Test
    void theClusterActsAgainOnlyAfterAllElse() throws IOException {
        String text = NODES + """
                primitive f stonith:fence_ipmilan params ip=10.0.0.1 pcmk_host_list=a
                primitive g stonith:fence_ipmilan params ip=10.0.0.2 pcmk_host_list=b
                primitive db pgsql
                property stonith-enabled=false maintenance-mode=true
                """;
        assertThat(Answer.to("fix", file("crm.txt", text), "--dry-run").err())
                .containsSubsequence("RES-23 Give db 120s to start", "FEN-01 Set", "OPS-01 Remove");
        String shared = file("shared.txt", text.replace("10.0.0.2", "10.0.0.1"));
        assertThat(Answer.to("fix", shared, "--dry-run").err()).contains("FEN-01 waits until FEN-10").doesNotContain("FEN-01 Set");
        assertThat(Answer.to("fix", shared, "FEN-01", "--dry-run").err()).contains("FEN-01 Set");
    }

    private String corosync(String totem, String... nodes) throws IOException {
        StringBuilder text = new StringBuilder("totem {\nversion: 2\ncluster_name: c\n" + totem + "}\nnodelist {\n");
        for (int i = 1; i <= nodes.length; i++) {
            text.append("node {\nname: %s\nnodeid: %d\nring0_addr: 10.1.0.%d\nring1_addr: 10.2.0.%d\n}\n".formatted(nodes[i - 1], i, i, i));
        }
        return file("corosync.conf", text + "}\nquorum {\nprovider: corosync_votequorum\n}\n");
    }

    private String file(String name, String text) throws IOException {
        return Files.writeString(folder.resolve(name), text).toString();
    }
}
