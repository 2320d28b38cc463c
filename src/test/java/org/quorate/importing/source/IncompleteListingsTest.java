package org.quorate.importing.source;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.Listings;
import org.quorate.analysis.Facts;
import org.quorate.analysis.Gap;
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

        assertThat(facts.gaps()).extracting(Gap::option).contains("two_node").doesNotContain("auto_tie_breaker");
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
            "<resources>\n <group id=\"g\">\n  <primitive id=\"a\">\n  </primitive>"})
    void xmlThatIsCutOffIsRefusedWithItsLastLine(String text) {
        Answer answer = Answer.typing(text, "check", "-");

        assertThat(answer.code()).isEqualTo(2);
        assertThat(answer.err()).contains("standard input:4:", "The text ends here", "cibadmin --query");
    }
}
