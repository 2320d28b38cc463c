package org.quorate.importing.source;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.Listings;
import org.quorate.analysis.Facts;
import org.quorate.analysis.unknown.Gap;
import org.quorate.cli.Answer;
import org.quorate.model.ClusterPart;
import org.quorate.model.Corosync;

/// A setting that a listing does not print, or that is cut off, is unknown.
class IncompleteListingsTest {

    private static final String PCS_CONFIG = """
            Cluster Name: wood
            Pacemaker Nodes:
             oak elm
            Resources:
             Resource: web (class=systemd type=nginx)
            Cluster Properties:
             stonith-enabled: false
            Quorum:
              Options:
            """;
    private static final String CRM = """
            node oak
            node elm
            primitive vip IPaddr2 \\
                params ip=192.0.2.9 \\
                op monitor interval=10s
            property cib-bootstrap-options: \\
                cluster-name=wood
            """;
    private static final String TOTEM = "totem {\n  version: 2\n  cluster_name: wood\n}\n";
    private static final String NODE_LIST = """
            nodelist {
              node {
                ring0_addr: 192.0.2.1
                name: oak
                nodeid: 1
              }
              node {
                ring0_addr: 192.0.2.2
                name: elm
                nodeid: 2
              }
            }
            """;
    private static final String QUORUM = "quorum {\n  provider: corosync_votequorum\n}\n";

    private static Answer imported(String text) {
        return Answer.typing(text, "import", "-", "-o", "-");
    }

    @Test
    void twoNodeIsAStatedAssumptionForPcsConfig() {
        assertThat(Answer.typing(PCS_CONFIG, "sweep", "-").out()).contains("two_node is unknown: assuming 1", "2 votes, 1 required");
        assertThat(imported(PCS_CONFIG).out()).doesNotContain("two_node", "crypto_");
    }

    @Test
    void noTieBreakerIsAssumedIfPcsConfigPrintsNone() {
        String withSbd = PCS_CONFIG.replace("stonith-enabled: false", "have-watchdog: true\n stonith-watchdog-timeout: 10");
        Facts facts = Facts.of(Listings.text(withSbd).topology());

        assertThat(Gap.of(facts)).extracting(Gap::option).contains("two_node").doesNotContain("auto_tie_breaker");
        assertThat(Facts.of(Listings.text(withSbd + "    auto_tie_breaker: 1\n").topology()).votes().twoNode()).isFalse();
    }

    @Test
    void commandsWithoutSetupSetOnlyTheirOwnOptions() {
        Corosync corosync = Listings.text("pcs quorum update wait_for_all=1\npcs cluster config update totem token=5000\n")
                .topology().cluster().corosync();

        assertThat(corosync.quorum()).containsOnlyKeys("wait_for_all");
        assertThat(corosync.totem()).containsOnlyKeys("token");
    }

    @ParameterizedTest
    @ValueSource(strings = {" \\", " \\\n", " \\\n\n\nWhy does it not start on the other node?\n"})
    void aCrmListingThatIsCutOffIsPartial(String end) {
        Answer answer = Answer.typing(CRM.strip() + end, "check", "-");

        assertThat(Answer.typing(CRM, "check", "-").code()).isEqualTo(1);
        assertThat(answer.code()).isZero();
        assertThat(answer.out()).containsSubsequence("If the input shows the whole cluster", "FEN-02");
        assertThat(answer.out() + answer.err()).contains(":7: The text ends inside an object");
    }

    @ParameterizedTest
    @ValueSource(strings = {"(?s)property.*", "node .*\n", "node .*\n|(?s:property.*)"})
    void aCrmListingWithoutNodesOrPropertiesIsAnExcerpt(String cut) {
        Answer answer = Answer.typing(CRM.replaceAll(cut, ""), "check", "-");

        assertThat(answer.code()).as("a file that names its nodes fails without fencing").isEqualTo(cut.contains("node") ? 0 : 1);
        assertThat(answer.out()).containsSubsequence("--assume rest=none", "FEN-02");
    }

    @ParameterizedTest
    @ValueSource(strings = {"pcs resource create disk ocf:linbit:drbd drbd_resource=r0\n",
            "crm configure primitive disk ocf:linbit:drbd params drbd_resource=r0\n",
            "pcs resource create db ocf:heartbeat:pgsql rep_mode=sync op monitor interval=4s role=Promoted\n"})
    void aLaterCommandMayAddTheCloneThatAnAgentNeeds(String command) {
        Answer answer = Answer.typing(command, "check", "-");

        assertThat(answer.out().split("If the input shows the whole cluster", 2)).satisfiesExactly(
                definite -> assertThat(definite).doesNotContain("RES-29", "RES-30"),
                conditional -> assertThat(conditional).containsAnyOf("RES-29", "RES-30"));
    }

    @Test
    void theCorosyncNodesCountOnlyIfPcsListsNoPacemakerNodes() {
        String withoutPacemakerNodes = PCS_CONFIG.replace("Pacemaker Nodes:\n oak elm", "Corosync Nodes:\n oak elm\nPacemaker Nodes:");
        String withAddresses = PCS_CONFIG.replace("Pacemaker Nodes:", "Corosync Nodes:\n 192.0.2.1 192.0.2.2\nPacemaker Nodes:");

        assertThat(imported(withoutPacemakerNodes).out()).contains("oak").isEqualTo(imported(PCS_CONFIG).out());
        assertThat(imported(withAddresses).out()).isEqualTo(imported(PCS_CONFIG).out());
    }

    static Stream<String> shortenedCorosyncConfs() {
        return Stream.of(TOTEM + NODE_LIST + QUORUM.replace("}", "  ...\n}"), TOTEM.replace("}", "  [...]\n}") + NODE_LIST + QUORUM,
                TOTEM + NODE_LIST.replace("nodeid: 2", "nodeid: 2\n    ...") + QUORUM, TOTEM + NODE_LIST + "...\n",
                TOTEM + "...\n" + QUORUM, "...\n" + NODE_LIST + QUORUM, TOTEM + "...\nand further down\n\n" + NODE_LIST,
                "Cluster Name: wood\nTransport: knet\nNodes:\n  oak:\n    Link 0 address: 192.0.2.1\n    nodeid: 1\n...\n");
    }

    @ParameterizedTest
    @MethodSource("shortenedCorosyncConfs")
    void aShortenedCorosyncConfAloneIsRefused(String conf) {
        Answer answer = Answer.typing(conf, "check", "-");

        assertThat(answer.code()).isEqualTo(2);
        assertThat(answer.err()).containsPattern("standard input:\\d+: Text is omitted here");
    }

    @ParameterizedTest
    @MethodSource("shortenedCorosyncConfs")
    void aShortenedCorosyncConfLeavesQuorumUnknown(String conf, @TempDir Path folder) throws IOException {
        String listing = Files.writeString(folder.resolve("crm.txt"), CRM).toString();
        String excerpt = Files.writeString(folder.resolve("excerpt.txt"), conf).toString();

        assertThat(Answer.to("check", listing, excerpt).out()).contains("FEN-02", "INCOMPLETE").doesNotContain("QUO-", "NET-");
        assertThat(Answer.to("sweep", listing, excerpt).out()).contains("two_node is unknown");
    }

    @Test
    void theOptionsThatAShortenedCorosyncConfShowsAreUsed() {
        String text = CRM + "\n" + QUORUM.replace("}", "  two_node: 0\n  ...\n}");

        assertThat(Answer.typing(text, "sweep", "-").out()).contains("2 votes, 2 required");
        assertThat(imported(PCS_CONFIG + "    wait_for_all: 0\n\n" + TOTEM.replace("}", "  token: 7000\n  ...\n}")).out())
                .contains("wait_for_all", "7000");
    }

    @ParameterizedTest
    @ValueSource(strings = {"logging {\n  ...\n}\n", "...\n"})
    void anOmissionBesideTheCompleteSectionsKeepsTheirFindings(String rest) {
        assertThat(Answer.typing(TOTEM + NODE_LIST + QUORUM + rest, "check", "-").out()).contains("error QUO-03");
    }

    @Test
    void theObjectThatIsCutOffIsIncomplete() {
        assertThat(Listings.text("node oak\nprimitive vip IPaddr2 \\\n").topology().cluster().unknown()).contains(ClusterPart.PARAMETERS);
        assertThat(Listings.text("node oak\nnode elm \\\n").topology().cluster().unknown()).contains(ClusterPart.NODES);
        assertThat(Listings.text(CRM.strip() + " \\\n").topology().cluster().unknown()).doesNotContain(ClusterPart.NODES);
    }

    @ParameterizedTest
    @ValueSource(strings = {"\n\n", "\n \n\n"})
    void blankLinesAfterABackslashAreIgnored(String lineBreak) {
        String design = imported(CRM).out();

        assertThat(imported(CRM.replace("\n", lineBreak)).out()).contains("192.0.2.9").isEqualTo(design);
        assertThat(imported(CRM.replace("    ", "").replace("\n", lineBreak)).out()).isEqualTo(design);
    }

    @Test
    void aBlankLineStillEndsAnObjectBeforeTheNextOne() {
        assertThat(imported(CRM.replace("10s\n", "10s \\\n\n")).out()).isEqualTo(imported(CRM).out());
    }

    @ParameterizedTest
    @ValueSource(strings = {"My CIB begins:\n\n<cib>\n <configuration>", "<cib>\n <configuration>\n  <nodes>\n   <node id=\"1",
            "<resources>\n <group id=\"g\">\n  <primitive id=\"a\">\n  </primitive>", "<cib>\n <configuration>\n  <nodes/>\n </configura",
            "<resources>\n <group id=\"g\"/>\n</resources>\n<constraints"})
    void xmlThatIsCutOffIsRefusedWithItsLastLine(String text) {
        Answer answer = Answer.typing(text, "check", "-");

        assertThat(answer.code()).isEqualTo(2);
        assertThat(answer.err()).contains("standard input:4:", "The text ends here", "cibadmin --query");
    }
}
