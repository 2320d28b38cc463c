package org.quorate.cases;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static org.quorate.rules.ExpectedFix.adding;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.Listings;
import org.quorate.RealTool;
import org.quorate.Stated;
import org.quorate.cli.Answer;
import org.quorate.cli.CheckAnswer;
import org.quorate.cli.SimulateAnswer;
import org.quorate.rules.RuleVerdict;

/// Verdicts, remedies and predictions for small listings of crmsh.
class ListingsTest {

    private static final String NODES = "node 1: a\nnode 2: b\n";

    @TempDir
    private Path folder;

    @Test
    void whatIsStoppedAtRestIsSaidWithItsReason() throws IOException {
        String listing = file("crm.txt", NODES + "primitive d Dummy\ngroup g d meta is-managed=false\nproperty stonith-enabled=false\n");

        RealTool.require("crm_simulate");
        assertThat(SimulateAnswer.to(listing, "--engine", "crm_simulate").resources("idle")).containsExactly("d ->- unmanaged");
    }

    @Test
    void anErrorWithItsOwnRemedyStandsForItself() throws IOException {
        String text = Files.readString(Path.of(corosync("transport: udpu\nnodeid: 7\n", "a", "b")));
        String conf = file("corosync.conf", text.replaceAll("(nodeid: [12]|ring1_addr.*)\n", ""));
        CheckAnswer answer = CheckAnswer.to(conf);

        assertThat(answer.of("NOD-02")).isNotEmpty().allMatch(CheckAnswer.Reported::isFixable)
                .allMatch(finding -> finding.correction() < answer.only("NET-12").correction());
    }

    @Test
    void theLastOfTwoHasQuorumAndIsReset() throws IOException {
        String listing = file("crm.txt", NODES + "primitive d Dummy\nproperty stonith-watchdog-timeout=10 have-watchdog=true\n");
        SimulateAnswer answer = SimulateAnswer.to(listing, "--assume", "two_node=1", "--fail", "node:a");

        assertThat(answer.partitions()).containsExactly("[b] 1/1 quorate");
        assertThat(answer.fenced()).containsExactly("b by - [watchdog] sbd-alone");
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
        SimulateAnswer answer = SimulateAnswer.to(listing, "--do", "standby:a");
        List<String> resources = List.of("first", "fs", "vm");

        assertThat(answer.resources("migrated")).containsExactly("first a>b node-gone");
        assertThat(answer.resources("moved")).containsExactly("fs a>b node-gone", "vm a>b needed-starts-anew");
        assertThat(Stream.of("stop", "machines", "services").flatMap(kind -> answer.steps(kind).stream()))
                .extracting(step -> step.path("begin").asDouble(), step -> Stated.in(step.path("text").asString(), resources).getFirst())
                .containsExactly(tuple(0.5, "vm"), tuple(2.5, "fs"), tuple(4.5, "first"), tuple(14.5, "fs"), tuple(16.5, "vm"));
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
        assertThat(SimulateAnswer.to(listing, "--do", "standby:b", "--then", "unstandby:b").seconds("machines", "typical"))
                .containsExactly(12.5);
    }

    @Test
    void anAddressEndsUpBesideItsServiceInAGuest() {
        SimulateAnswer answer = SimulateAnswer.to("address-in-guest.yaml", "--fail", "rack1");

        assertThat(List.of(answer.node("web1"), answer.node("ip"))).containsOnly("guest1");
    }

    @ParameterizedTest
    @ValueSource(strings = {"builtin", "crm_simulate"})
    void servicesThatAreKeptApartComeBackWithTheirGuests(String engine) throws IOException {
        if (!engine.equals("builtin")) {
            RealTool.require(engine);
        }
        String sample = Answer.to("new", "--template", "scale-out-16-64-64", "--set", "guests=4", "--set", "distribution=debian-12",
                "-o", "-").out();
        String design = file("apart.yaml", sample.replace("\n  fencingLevels:",
                "\n    - {colocation: apart, resource: db04, with: db03, score: -INFINITY}\n  fencingLevels:"));

        assertThat(SimulateAnswer.to(design, "--fail", "node03,node04", "--engine", engine).resources("restarted"))
                .containsExactly("db03 guest03>guest03 machine-restarted", "db04 guest04>guest04 machine-restarted");
    }

    @Test
    void aRemedyNamesAllThatItChanges() {
        Stated.assertIn(CheckAnswer.to("address-in-guest.yaml").only("REM-28").json().path("fix")
                .asString(), "allow-migrate=true", "vm1", "vm2");
    }

    @Test
    void aNodeThatOnlyCorosyncHas() throws IOException {
        String listing = file("crm.txt", NODES + "property stonith-enabled=false\n");
        String conf = corosync("", "a", "b", "old");
        String design = folder.resolve("design.yaml").toString();
        Answer.to("import", listing, conf, "-o", design);
        assertThat(CheckAnswer.to(design).only("NOD-14").objects()).containsExactly("node:old");
        SimulateAnswer.to(design, "--fail", "node:a").states("assumed", "old");
        assertThat(Answer.to("export", design, "--format", "corosync").out()).isEqualTo(Files.readString(Path.of(conf)));
        assertThat(CheckAnswer.to(conf).rules()).doesNotContain("NOD-14");
    }

    @Test
    void whichCorosyncReadsAnOldFileCanBeTold() throws IOException {
        String conf = corosync("rrp_mode: active\n", "a", "b");
        assertThat(CheckAnswer.to(conf).json().toString()).contains("transport=knet");
        assertThat(CheckAnswer.to(conf).rules()).doesNotContain("NET-17");
        assertThat(CheckAnswer.to(conf, "--assume", "transport=knet").rules()).contains("NET-17");
    }

    @Test
    void aNewLevelKeepsThePatternOfTheOthers() throws IOException {
        String listing = file("crm.txt", NODES + """
                primitive f stonith:fence_ipmilan params ip=10.0.0.1 pcmk_host_list=b
                primitive g stonith:fence_virsh params ip=10.0.0.2 pcmk_host_list=b
                fencing_topology pattern:[b] f
                """);
        RuleVerdict.of("FEN-23", Listings.text(Files.readString(Path.of(listing))))
                .offers(adding("regex=[b]", "index=2", "devices=[g]").asChoice());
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
                .containsSubsequence("RES-23", "FEN-01", "OPS-01");
        String shared = file("shared.txt", text.replace("10.0.0.2", "10.0.0.1"));
        String off = "stonith-enabled: \"false\"";
        assertThat(Answer.to("fix", shared, "--dry-run").err()).containsSubsequence("FEN-01 was not applied", "Unsafe: FEN-10");
        assertThat(Answer.to("fix", shared, "-o", "-").out()).contains(off);
        assertThat(Answer.to("fix", shared, "FEN-01", "-o", "-").out()).contains("pgsql", off);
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
