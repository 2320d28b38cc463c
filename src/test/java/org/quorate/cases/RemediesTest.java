package org.quorate.cases;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.Stated;
import org.quorate.cli.Answer;
import org.quorate.cli.CheckAnswer;
import org.quorate.cli.JsonAnswers;
import org.quorate.cli.SimulateAnswer;

/// What remedies make of clusters as people have them.
class RemediesTest {

    private static final Path CASES = Path.of("src/test/resources/cases");

    /// `samples/review-me` has two nodes on one outlet.
    @Test
    void aFindingIsAcceptedByCommand(@TempDir Path folder) throws IOException {
        Path design = Files.copy(Path.of("src/test/resources/cases/fix-without-device.yaml"), folder.resolve("design.yaml"));
        assertThat(CheckAnswer.to(design.toString()).rules()).contains("FEN-01");
        Answer accepted = Answer.to("fix", design.toString(), "FEN-01", "--accept", "A test bed.", "--by", "me", "--until", "2990-01-31");
        assertThat(accepted.err()).contains("FEN-01");
        assertThat(Files.readString(design)).contains("{rule: FEN-01, reason: A test bed., by: me, until: 2990-01-31}");
        CheckAnswer after = CheckAnswer.to(design.toString());
        assertThat(after.rules("accepted")).contains("FEN-01");
        assertThat(after.rules()).doesNotContain("FEN-01");
        assertThat(Answer.to("fix", design.toString(), "--accept", "All of them").code()).as("no rule is named").isEqualTo(2);
        assertThat(Answer.to("fix", design.toString(), "FEN-01", "--by", "me").code()).as("nothing is accepted").isEqualTo(2);
    }

    @Test
    void askingOffersToAcceptAFinding(@TempDir Path folder) throws IOException {
        Path design = folder.resolve("design.yaml");
        Answer.typing("a\nA test bed.\n", "fix", "newer-agents.xml", "RES-24", "--ask", "-o", design.toString());
        assertThat(Files.readString(design)).contains("rule: RES-24").contains("reason: A test bed.");
    }

    @Test
    void aCibAndItsCorosyncConfAreOneDesign() throws IOException {
        Answer both = Answer.to("fix", "--dry-run", "samples/review-me/cib.xml", "samples/review-me/corosync.conf", "NET-08");
        assertThat(both.err()).contains("NET-08");
        assertThat(both.code()).isNotEqualTo(2);
    }

    @Test
    void noRemedyLetsAnOutletThatTwoNodesShareFenceOneOfThem() {
        String before = Answer.to("import", "samples/review-me", "-o", "-").out();
        String after = Answer.to("fix", "samples/review-me", "-o", "-").out();

        assertThat(after).isNotEqualTo(before).contains("{level: ");
        assertThat(before.lines())
                .containsAll(after.lines().filter(line -> line.contains("{level: ") && line.contains("fence-pdu")).toList());
    }

    @Test
    void theControllerOfAMachineThatIsGoneIsNotGivenToAnother() {
        Answer fixed = Answer.to("fix", "remote2-deleted.yaml", "-o", "-");
        assertThat(fixed.err()).contains("FEN-09");
        assertThat(fixed.out()).contains("{level: fl-remote1-3, node: remote1,").doesNotContain("fl-remote1-4", "fence-remote2");
    }

    @Test
    void fencingIsNotSwitchedOnWithoutADevice() {
        assertThat(Answer.to("fix", "fix-without-device.yaml", "-o", "-").out()).contains("stonith-enabled: \"false\"");
        assertThat(CheckAnswer.to("fix-without-device.yaml").only("FEN-01").json().path("because"))
                .as("the option, and that no device exists").hasSize(2);
    }

    @Test
    void whatNewerAgentsKnowIsNeitherWrongNorRemoved() {
        assertThat(CheckAnswer.to("newer-agents.xml").errors()).isEmpty();
        assertThat(Answer.to("fix", "newer-agents.xml", "-o", "-").out()).contains("skip_race_check", "skip_os_shutdown");
    }

    @Test
    void aNodeIdHas32BitsAndMayBeAnAddress() {
        assertThat(CheckAnswer.to("nodeid-32bit.xml").errors()).isEmpty();
        assertThat(CheckAnswer.to("coro-udpu-no-nodeid.conf").errors()).isEmpty();
    }

    @Test
    void bothFilesHaveTheSameThreeNodes() {
        assertThat(Answer.to("import", "nodeid-32bit.xml", "coro-udpu-no-nodeid.conf", "-o", "-").out().lines().map(String::strip)
                .filter(line -> line.startsWith("- {node: "))).containsExactly(
                        "- {node: alpha, nodeId: 3221225985, machine: alpha, addresses: [192.0.2.1]}",
                        "- {node: beta, nodeId: 3221225986, machine: beta, addresses: [192.0.2.2]}",
                        "- {node: gamma, nodeId: 3221225987, machine: gamma, addresses: [192.0.2.3]}");
    }

    @Test
    void aFormerPropertyGoesWherePacemakersUpgradePutsIt() {
        assertThat(Answer.to("fix", "cib-pacemaker11.xml", "-o", "-").out()).contains("resource-stickiness: 100")
                .doesNotContain("default-resource-stickiness");
    }

    @Test
    void theOutletSaysWhoseItIs() {
        assertThat(Answer.to("fix", "text-renamed-node.yaml", "-o", "-").out()).contains("db2:1;pg3:2");
    }

    @Test
    void aDryRunWritesNothing(@TempDir Path folder) throws IOException {
        Path design = Files.copy(CASES.resolve("text-renamed-node.yaml"), folder.resolve("d.yaml"));
        Answer planned = Answer.to("fix", "--dry-run", design.toString());
        Stated.assertIn(planned.err(), "FEN-09", "pg3", "db3", "f2", "FEN-03");
        assertThat(planned.code()).isZero();
        assertThat(design).hasSameTextualContentAs(CASES.resolve("text-renamed-node.yaml"));
    }

    @Test
    void whoIsToSurviveIsAsked(@TempDir Path folder) throws IOException {
        Path design = folder.resolve("d.yaml");
        assertThat(Answer.to("import", "ipmi2.xml", "n2.conf", "-o", design.toString()).code()).isZero();
        String before = Files.readString(design);
        assertThat(Answer.to("fix", design.toString(), "FEN-28").err()).contains("FEN-28", "--ask", "node1", "node2");
        assertThat(design).hasContent(before);
        Answer.typing("2\n", "fix", "--ask", design.toString(), "FEN-28");
        assertThat(SimulateAnswer.to(design.toString(), "--do", "split:node1/node2").fenced())
                .containsExactly("node1 by node2 [f1] out-of-sight");
        assertThat(Files.readString(design)).contains("{name: pcmk_delay_base, value: 10s}");
        assertThat(CheckAnswer.to(design.toString()).rules()).doesNotContain("FEN-28");
    }

    @Test
    void noAnswerLeavesTheFinding(@TempDir Path folder) throws IOException {
        Path design = Files.copy(CASES.resolve("text-renamed-node.yaml"), folder.resolve("d.yaml"));

        assertThat(Answer.typing("\n", "fix", "--ask", design.toString(), "FEN-09").err()).contains("FEN-09");
        assertThat(design).hasSameTextualContentAs(CASES.resolve("text-renamed-node.yaml"));
    }

    @Test
    void aCibIsMendedTogetherWithItsCorosyncConf() {
        Answer both = Answer.to("fix", "nodeid-32bit.xml", "coro-udpu-no-nodeid.conf", "NET-12", "--dry-run");

        assertThat(both.code()).isZero();
        assertThat(both.err()).contains("NET-12", "knet").doesNotContain("RES-24");
    }

    @Test
    @Tag("wording")
    void fencingThatIsSwitchedOnBeforeItsRaceIsDecidedIsTold(@TempDir Path folder) throws IOException {
        Path design = folder.resolve("d.yaml");
        Path cluster = Files.writeString(folder.resolve("crm.txt"), """
                node 1: node1
                node 2: node2
                primitive f1 stonith:fence_ipmilan params ip=192.0.2.1 username=u password_script=/p pcmk_host_list=node1
                primitive f2 stonith:fence_ipmilan params ip=192.0.2.2 username=u password_script=/p pcmk_host_list=node2
                property stonith-enabled=false
                """);
        assertThat(Answer.to("import", cluster.toString(), "n2.conf", "-o", design.toString()).code()).isZero();
        assertThat(Answer.to("fix", design.toString()).err()).contains("Fencing is now enabled", "Fix FEN-28 before");
        assertThat(Answer.to("fix", design.toString()).err()).doesNotContain("Fencing is now enabled");
    }

    @Test
    void theScriptThatSwitchesEncryptionOnAsksForTheKey(@TempDir Path folder) {
        String plain = folder.resolve("plain.yaml").toString();
        String encrypted = folder.resolve("encrypted.yaml").toString();
        Answer.to("import", "ipmi2.xml", "n2.conf", "-o", plain);
        Answer.to("fix", plain, "NET-11", "-o", encrypted);

        assertThat(Answer.to("diff", plain, encrypted, "--format", "pcs").out()).contains("/etc/corosync/authkey");
    }

    @Test
    void aRollingUpdateCallsBlockedWhatALoopHolds(@TempDir Path folder) throws IOException {
        String running = """
                <lrm_resource id="X" class="ocf" provider="heartbeat" type="Dummy"><lrm_rsc_op id="X_last_0" operation="start"
                  call-id="2" rc-code="0" op-status="0" interval="0" transition-key="1:1:0:x"/></lrm_resource>""";
        Path cluster = Files.writeString(folder.resolve("cib.xml"), """
                <cib validate-with="pacemaker-3.9" have-quorum="1" dc-uuid="1"><configuration>
                  <crm_config><cluster_property_set id="o">
                    <nvpair id="s" name="stonith-enabled" value="false"/></cluster_property_set></crm_config>
                  <nodes><node id="1" uname="node1"/><node id="2" uname="node2"/><node id="3" uname="node3"/></nodes>
                  <resources><group id="g">
                    <primitive id="a" class="ocf" provider="heartbeat" type="Dummy"/>
                    <primitive id="b" class="ocf" provider="heartbeat" type="Dummy"/>
                  </group></resources>
                  <constraints><rsc_order id="back" first="b" then="a"/></constraints>
                </configuration><status>
                  <node_state id="1" uname="node1" in_ccm="true" crmd="online" join="member" expected="member">
                    <lrm id="1"><lrm_resources>%s</lrm_resources></lrm></node_state>
                  <node_state id="2" uname="node2" in_ccm="true" crmd="online" join="member" expected="member"/>
                  <node_state id="3" uname="node3" in_ccm="true" crmd="online" join="member" expected="member"/>
                </status></cib>
                """.formatted(running.replace("X", "a") + running.replace("X", "b")));

        assertThat(JsonAnswers.to("simulate", cluster.toString(), "--now", "--rolling").findValuesAsString("turn")).containsOnly("blocked");
    }

    @Test
    void anErrorLeadsTheWarningThatItFollowsFrom(@TempDir Path folder) throws IOException {
        Path conf = Files.writeString(folder.resolve("corosync.conf"), Files.readString(CASES.resolve("n2.conf"))
                .replace("cluster_name: c1", "").replace("transport: knet", "transport: udp").replaceAll("ring1_addr.*", ""));

        CheckAnswer answer = CheckAnswer.to(conf.toString());

        assertThat(answer.rules()).containsSubsequence("NET-20", "NOD-10");
        assertThat(answer.only("NET-20").correction()).isEqualTo(answer.only("NOD-10").correction());
        assertThat(answer.only("NOD-10").isFixable()).isTrue();
    }

    @Test
    void aWrongAddressIsShownInTheNodelist(@TempDir Path folder) throws IOException {
        Path conf = Files.writeString(folder.resolve("corosync.conf"),
                Files.readString(CASES.resolve("n2.conf")).replace("10.2.0.1", "10.2.0.1 # second"));

        assertThat(CheckAnswer.to("ipmi2.xml", conf.toString()).places("NOD-13")).containsExactly("corosync.conf:10");
    }
}
