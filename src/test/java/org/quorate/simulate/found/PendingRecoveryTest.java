package org.quorate.simulate.found;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.quorate.cli.Answer;
import org.quorate.cli.SimulateAnswer;
import org.quorate.simulate.whatif.WhatIf;
import tools.jackson.databind.JsonNode;

/// What the commands make of a status with a recovery that is not complete.
class PendingRecoveryTest {

    private static String text(FoundCibs cib, String command, String... options) {
        return Answer.typing(cib.text(), Stream.concat(Stream.of(command, "-"), Stream.of(options)).toArray(String[]::new)).out()
                .replaceAll("\\s+", " ");
    }

    private static SimulateAnswer now(FoundCibs cib, String... options) {
        return SimulateAnswer.typing(cib.text(), Stream.concat(Stream.of("--now"), Stream.of(options)).toArray(String[]::new));
    }

    @Test
    void whatIsWrongComesFirstAndTheRecoveryEndsWhereFencingFails() throws IOException {
        assertThat(text(FoundCibs.lostNode(), "simulate", "--now")).startsWith("As found: remote1 is unclean and cannot be fenced.")
                .containsSubsequence("node2 is unclean and waits for fencing.", "Pending: Pacemaker fences node2. app stays blocked.",
                        "After the pending actions, app stays blocked.", "app Blocked on remote1 until fencing succeeds");
    }

    @Test
    void aRecoveryThatCanSucceedIsNotCalledRunning() throws IOException {
        assertThat(text(FoundCibs.lostNode().withDeviceForRemote(), "simulate", "--now"))
                .contains("Pending: Pacemaker fences node2 and remote1; moves app.", "no service stays stopped", "node3 app")
                .doesNotContain("all services run");
    }

    @Test
    void aFailedResourceIsRestartedWhereItRuns() throws IOException {
        FoundCibs cib = FoundCibs.lostNode().withNode2Online().withFailed("monitor", 10_000);

        assertThat(text(cib, "simulate", "--now")).contains("Pending: Pacemaker restarts app.");
    }

    @Test
    void aConnectionThatStopsIsNamed() throws IOException {
        FoundCibs cib = FoundCibs.lostNode().withNode2Online().with("</constraints>",
                "<rsc_location id='ban' rsc='remote1' node='node2' score='-INFINITY'/></constraints>");

        assertThat(text(cib, "simulate", "--now")).contains("Pending: Pacemaker disconnects remote1; moves app.");
    }

    @Test
    void theVotesDecideIfTheStatusOmitsQuorum() throws Exception {
        FoundCibs twoOfThree = FoundCibs.lostNode().with("have-quorum=\"1\"", "");
        FoundCibs oneOfThree = new FoundCibs(twoOfThree.text().replaceFirst("in_ccm=\"true\"", "in_ccm=\"false\""));

        assertThat(twoOfThree.found().hasQuorum()).isTrue();
        assertThat(oneOfThree.found().hasQuorum()).isFalse();
    }

    @Test
    void aTestDeviceThatIsSetToFailFencesNothing() throws IOException {
        String failing = "<primitive id='dummy' class='stonith' type='fence_dummy'><instance_attributes id='d'>"
                + "<nvpair id='d1' name='mode' value='fail'/><nvpair id='d2' name='pcmk_host_list' value='remote1'/>"
                + "</instance_attributes></primitive></resources>";

        assertThat(text(FoundCibs.lostNode().with("</resources>", failing), "simulate", "--now"))
                .contains("remote1 is unclean and cannot be fenced.", "dummy is set to fail");
    }

    @Test
    void aRunningResourceIsNotStoppedBecauseItsAgentWouldRefuseToStart() throws IOException {
        FoundCibs cib = FoundCibs.lostNode().withNode2Online().with("type=\"Dummy\"", "type=\"controld\"")
                .with("name=\"stonith-enabled\" value=\"true\"", "name=\"stonith-enabled\" value=\"false\"");

        assertThat(text(cib, "simulate", "--now")).contains("remote1 app").doesNotContain("stops app", "refuses");
    }

    @Test
    void aResourceThatAFailureBlocksIsNotCalledRunning() throws IOException {
        FoundCibs cib = FoundCibs.lostNode().withNode2Online().withFailed("monitor", 10_000).with("interval=\"10s\"",
                "interval=\"10s\" on-fail=\"block\"");

        assertThat(text(cib, "simulate", "--now")).contains("After the pending actions, app stays blocked.");
    }

    @Test
    void aBundleIsNamedInsteadOfItsContainers() throws IOException {
        FoundCibs cib = FoundCibs.lostNode().withNode2Online().with("</resources>",
                "<bundle id='web'><podman image='httpd' replicas='2'/></bundle></resources>");

        assertThat(text(cib, "simulate", "--now")).startsWith("As found: web is stopped. Pending: Pacemaker starts web.");
    }

    @Test
    void jsonHasTheStatusBesideThePrediction() throws IOException {
        SimulateAnswer answer = now(FoundCibs.lostNode());
        JsonNode found = answer.json().get("found");

        assertThat(answer.unfenced()).containsExactly("remote1 []");
        assertThat(answer.json().at("/placement/app").isNull()).isTrue();
        assertThat(found.at("/placement/app").asString()).isEqualTo("remote1");
        assertThat(found.at("/nodes/node2").asString()).isEqualTo("unclean");
        assertThat(found.at("/blocked/0").asString()).isEqualTo("app");
        assertThat(found.get("fencing")).extracting(each -> each.get("node").asString() + " " + each.get("possible"))
                .containsExactly("node2 true", "remote1 false");
    }

    @Test
    void aStrandedNodeStaysUncleanUntilItCanBeConnectedAgain() throws IOException {
        FoundCibs cib = FoundCibs.lostNode();

        assertThat(now(cib, "--do", "standby:node1").unfenced()).containsExactly("remote1 []");
        assertThat(now(cib, "--do", "return:node2").node("app")).isEqualTo("remote1");
        assertThat(text(cib, "simulate", "--fail", "node2", "--then", "standby:node1")).startsWith("After 2 steps, app stays stopped.");
    }

    @Test
    void aClusterNodeWithoutDeviceStaysUncleanUntilItReturns() throws IOException {
        FoundCibs cib = FoundCibs.lostNode().withDeviceForRemote().with("value=\"node2\"", "value=\"node1\"");

        assertThat(now(cib).unfenced()).containsExactly("node2 []", "remote1 []");
        assertThat(now(cib, "--do", "return:node2").node("app")).isEqualTo("remote1");
    }

    @Test
    void aNodeWhoseStopHasFailedStaysUncleanWithoutADevice() throws IOException {
        SimulateAnswer answer = now(FoundCibs.lostNode().withNode2Online().withFailed("stop", 0));

        assertThat(answer.unfenced()).containsExactly("remote1 []");
        assertThat(answer.json().at("/placement/app").isNull()).isTrue();
    }

    @Test
    void oneOfTwoNodesThatReportsNoQuorumWaitsForTheOther() throws IOException {
        FoundCibs pair = new FoundCibs(FoundCibs.lostNode().with("have-quorum=\"1\"", "have-quorum=\"0\"").text()
                .replaceAll("<(node|node_state|rsc_location) [^>]*\"node3\"[^>]*/>", ""));

        assertThat(text(pair, "simulate", "--now")).contains("After the pending actions, the cluster has no quorum");
    }

    @Test
    void aPredictionSaysWhenTheVotesContradictTheStatus() throws IOException {
        assertThat(now(FoundCibs.lostNode().with("have-quorum=\"1\"", "have-quorum=\"0\"")).assumed())
                .containsEntry("whether the cluster has quorum", "yes");
    }

    @Test
    void aFreshStartIsNamedAndPointsToTheStatus() throws IOException {
        assertThat(text(FoundCibs.lostNode(), "simulate")).startsWith("With all nodes up, all services run. Start: All nodes up")
                .contains("The CIB's status differs: remote1 is unclean", "Use --now");
    }

    @Test
    void checkSaysWhatWasFoundBelowItsVerdictWithTheSameExitCode() throws IOException {
        FoundCibs lost = FoundCibs.lostNode().withDeviceForRemote();
        Answer found = Answer.typing(lost.text(), "check", "-");
        Answer configured = Answer.typing(lost.text().replaceAll("(?s)<status>.*</status>", "<status/>"), "check", "-");

        assertThat(found.out().lines().toList().get(1)).startsWith("As found: node2 and remote1 are unclean and wait for fencing.");
        assertThat(configured.out()).doesNotContain("As found");
        assertThat(found.code()).isEqualTo(configured.code());
    }

    @Test
    void aResourceOnARemoteNodeThatIsCutOffNamesTheCause() throws IOException {
        FoundCibs cib = new FoundCibs(FoundCibs.lostNode().with("value=\"node2\"", "value=\"node1\"")
                .with("type=\"remote\">\n", "type=\"remote\"><meta_attributes id='m'><nvpair id='q' name='requires' value='fencing'/>"
                        + "</meta_attributes>\n")
                .text().replaceAll("node=\"node[13]\" score=\"-INFINITY\"", "node='node2' score='100'"));

        assertThat(text(cib, "simulate", "--fail", "node2"))
                .contains("remote1 has lost its connection, and a new one waits for node2, which cannot be fenced");
    }

    /// crm_simulate keeps idle on node1 at first, and moves it to node3 once broken has stopped.
    @Test
    void theRetryOfAFailedFencingCanStopAResourceForAMove() throws Exception {
        String resources = "<resources><primitive id='broken' class='ocf' provider='pacemaker' type='Dummy'>"
                + "<operations><op id='b-m' name='monitor' interval='10s'/></operations></primitive>"
                + "<primitive id='idle' class='ocf' provider='pacemaker' type='Dummy'/>";
        FoundCibs cib = FoundCibs.lostNode().with("<resources>", resources).withHistory("node1", "idle", "start", 0, 0)
                .withHistory("node3", "broken", "monitor", 10_000, 1);

        assertThat(cib.found().recovery().lastStopped()).containsEntry("idle", List.of("node1"));
        assertThat(cib.found().recovery().waiting()).contains("idle");
        assertThat(WhatIf.of(cib.facts()).running().placement()).doesNotContainKey("idle");
    }
}
