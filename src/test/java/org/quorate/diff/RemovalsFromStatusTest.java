package org.quorate.diff;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.RealTool;
import org.quorate.RealTool.Outcome;
import org.quorate.RuntimeCases;
import org.quorate.cli.Answer;
import tools.jackson.databind.ObjectMapper;

/// `diff` predicts a removal from the scores and attributes that the cluster really has, as crm_simulate does.
class RemovalsFromStatusTest {

    private static final Pattern ACTION = Pattern.compile("\\* (Start|Stop|Restart|Move|Promote|Demote) +([^ :]+)");
    private static final String SCORES = "<nvpair id=\"nodes-.-master-pgsqld\"[^>]*>";
    private static final String LOCATION = "(?s)<rsc_location.*</rsc_location>";

    @TempDir
    private Path folder;

    private String file(String name, String text) throws IOException {
        return Files.writeString(folder.resolve(name), text).toString();
    }

    private List<String> predicted(String cib, String removed) throws IOException {
        return predictedChange(cib, cib.replaceAll(removed, ""));
    }

    private List<String> predictedChange(String before, String after) throws IOException {
        Answer answer = Answer.to("diff", file("before.xml", before), file("after.xml", after), "--format", "json");
        assertThat(answer.code()).as(answer.err()).isOne();
        return new ObjectMapper().readTree(answer.out()).path("resources").valueStream()
                .map(move -> move.path("action").asString() + " " + move.path("resource").asString()).toList();
    }

    private List<String> confirmed(String cib, String removed) throws IOException {
        return confirmedChange(cib, cib.replaceAll(removed, ""));
    }

    private List<String> confirmedChange(String before, String after) throws IOException {
        List<String> predicted = predictedChange(before, after);
        Outcome plan = RealTool.require("crm_simulate").run(folder, "-R", "-x", "after.xml");
        assertThat(plan.exit()).as(plan.said()).isZero();
        assertThat(predicted).containsExactlyInAnyOrderElementsOf(ACTION.matcher(plan.output()).results()
                .map(found -> found.group(1).toLowerCase(Locale.ROOT) + " " + found.group(2)).distinct().toList());
        return predicted;
    }

    private static String unknownAgent() throws IOException {
        return RuntimeCases.text("paf-running.xml").replace("pgsqlms", "ledger");
    }

    @Test
    void theScoresOfAnUnknownAgent() throws IOException {
        assertThat(confirmed(unknownAgent(), SCORES)).contains("demote pgsqld", "stop pg-ip");
        assertThat(confirmed(unknownAgent(), SCORES.replace('.', '1'))).contains("promote pgsqld", "move pg-ip");
        assertThat(confirmed(unknownAgent(), SCORES.replace('.', '3'))).isEmpty();
    }

    @Test
    void aFencedRemoteNodeDoesNotReturnDuringTheChange() throws IOException {
        String cib = Files.readString(Path.of("src/test/resources/cases/changes/remote-fenced.xml"));
        String banned = cib.replace("node=\"dune\" score=\"500\" />",
                "node=\"dune\" score=\"500\" /><rsc_location id=\"away\" rsc=\"shelf\" node=\"elm\" score=\"-INFINITY\"/>");

        assertThat(confirmedChange(cib, banned)).anyMatch(action -> action.endsWith(" catalog-app"));
    }

    @Test
    void aClusterWithoutQuorumPromotesNothing() throws IOException {
        String cib = RuntimeCases.text("drbd-fenced.xml").replace("drbd-fence-by-handler-nfs", "manual")
                .replace("have-quorum=\"1\"", "have-quorum=\"0\"");

        assertThat(predicted(cib, LOCATION)).isEmpty();
    }

    @Test
    void aScoreWithAnInstanceNumberStillCounts() throws IOException {
        String cib = RuntimeCases.text("drbd-fenced.xml").replace("drbd-fence-by-handler-nfs", "manual")
                .replace("master-drbd", "master-drbd:1").replace("<lrm_resource id=\"drbd\"", "<lrm_resource id=\"drbd:1\"");

        assertThat(confirmed(cib, LOCATION)).contains("promote drbd");
    }

    @Test
    void aMovingVmRestartsTheServicesOfItsGuestNode() throws IOException {
        String cib = """
                <cib validate-with="pacemaker-3.9"><configuration><crm_config><cluster_property_set id="o">
                <nvpair id="f" name="stonith-enabled" value="false"/></cluster_property_set></crm_config>
                <nodes><node id="1" uname="n1"/><node id="2" uname="n2"/></nodes><resources><primitive id="web" class="lsb" type="web"/>
                <primitive id="vm" class="lsb" type="vm"><meta_attributes id="m"><nvpair id="g" name="remote-node" value="guest"/>
                </meta_attributes></primitive></resources><constraints><rsc_location id="inside" rsc="web" node="guest" score="INFINITY"/>
                <rsc_location id="home" rsc="vm" node="n1" score="50"/><rsc_location id="pin" rsc="vm" node="n2" score="100"/>
                </constraints></configuration></cib>""";

        assertThat(predicted(cib, "<rsc_location id=\"pin\"[^>]*>")).containsExactlyInAnyOrder("move vm", "move guest", "restart web");
    }

    @Test
    void scoresInACibWithoutStatus() throws IOException {
        assertThat(predicted(unknownAgent().replaceAll("(?s)<status>.*</status>", ""), SCORES)).contains("demote pgsqld", "stop pg-ip");
    }

    @Test
    void aBanReleasesOnlyAReplicaThatHasAScore() throws IOException {
        String cib = RuntimeCases.text("drbd-fenced.xml").replace("drbd-fence-by-handler-nfs", "manual");

        assertThat(confirmed(cib, LOCATION)).contains("promote drbd");
        assertThat(confirmed(cib.replace("master-drbd", "other"), LOCATION)).isEmpty();
    }

    @Test
    void anAttributeThatOutweighsTheRealScores() throws IOException {
        String cib = RuntimeCases.text("paf-running.xml").replace("value=\"990\"", "value=\"3000\"")
                .replace("value=\"1001\"/>", "value=\"1001\"/><nvpair id='site' name='site' value='a'/>").replace("</constraints>", """
                        <rsc_location id="home" rsc="pgsqld-clone"><rule id="rule" role="Promoted" score="5000">
                        <expression id="is-home" attribute="site" operation="eq" value="a"/></rule></rsc_location></constraints>""");

        assertThat(confirmed(cib, "<nvpair id='site'[^>]*>")).contains("demote pgsqld", "move pg-ip");
    }
}
