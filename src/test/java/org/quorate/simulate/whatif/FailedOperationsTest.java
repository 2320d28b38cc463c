package org.quorate.simulate.whatif;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.Designs;
import org.quorate.RealTool;
import org.quorate.cli.Answer;
import org.quorate.cli.SimulateAnswer;

/// Starts and stops that fail, held against crm_simulate.
class FailedOperationsTest {

    @TempDir
    private Path folder;

    private String cib(String defaults, String operation, String property) throws IOException {
        String cib = Files.readString(Path.of("src/test/resources/cases/target-role-stopped.xml"))
                .replace("name=\"target-role\" value=\"Stopped\"", "name=\"resource-stickiness\" value=\"0\"" + defaults)
                .replace("<op id=\"db-monitor-10s\"", operation + "<op id=\"db-monitor-10s\"")
                .replace("</cluster_property_set>", property + "</cluster_property_set>");
        return Files.writeString(folder.resolve("cib.xml"), cib).toString();
    }

    private static SimulateAnswer simulate(String... arguments) {
        return SimulateAnswer.to(arguments).allSteps();
    }

    private static List<String> timeline(SimulateAnswer answer) {
        return answer.json().get("timeline").findValuesAsString("text");
    }

    private String plain() throws IOException {
        return cib("", "", "");
    }

    @ParameterizedTest
    @ValueSource(strings = {"builtin", "crm_simulate"})
    void aFailedStartRulesTheNodeOut(String engine) throws IOException {
        RealTool.require("crm_simulate");
        SimulateAnswer answer = simulate(plain(), "--do", "start-fails:db@n1", "--then", "standby:n2", "--engine", engine);
        assertThat(answer.resources("moved")).anyMatch(line -> line.startsWith("db n1>n2"));
        assertThat(answer.resources("moved")).as("not back to n1").anyMatch(line -> line.startsWith("db n2>n3"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"builtin", "crm_simulate"})
    void aFailedStopGetsTheNodeFenced(String engine) throws IOException {
        RealTool.require("crm_simulate");
        SimulateAnswer answer = simulate(plain(), "--do", "stop-fails:db", "--engine", engine);
        assertThat(answer.fenced()).singleElement().asString().startsWith("n1 by n2");
        assertThat(answer.resources("moved")).anyMatch(line -> line.startsWith("db n1>n2"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"builtin", "crm_simulate"})
    void aStopThatFailsAndIsNotFencedForBlocksTheResource(String engine) throws IOException {
        RealTool.require("crm_simulate");
        String open = cib("", "<op id='db-stop' name='stop' interval='0' on-fail='block'/>", "");
        SimulateAnswer answer = simulate(open, "--do", "stop-fails:db", "--then", "standby:n1", "--engine", engine);
        assertThat(timeline(answer).getFirst()).contains("db is blocked", "pcs resource cleanup db");
        assertThat(answer.resources("moved")).noneMatch(line -> line.startsWith("db"));
    }

    @Test
    void whatIsBlockedAndDiesStaysDeadUntilItIsCleanedUp() throws IOException {
        String blocks = cib("", "<op id='db-stop' name='stop' interval='0' on-fail='block'/>", "");
        String dead = "db n1>- left-blocked";

        assertThat(simulate(blocks, "--do", "crash:db,stop-fails:db").resources("lost")).contains(dead);
        assertThat(simulate(blocks, "--do", "stop-fails:db", "--then", "crash:db", "--then", "standby:n2").resources("lost"))
                .filteredOn(dead::equals).hasSize(2);
        assertThat(simulate(blocks, "--do", "crash:db,stop-fails:db", "--then", "return:db").resources("lost"))
                .containsOnlyOnce(dead);
    }

    @Test
    void whatIsTakenAlongIsToldByWhat() {
        Designs design = Designs.cluster().hosts(3).fenceEach().resource("data").resource("ui").location("data", "node1", "100")
                .colocation("ui", "data", "INFINITY");
        assertThat(Play.on(design).then("start-fails:ui@node1").fate("data").orElseThrow().why())
                .isEqualTo("colocated with ui, which has failed");
    }

    @Test
    void onARemoteOrGuestNodeItIsThatNodeThatStartsAnew() {
        String sample = "src/test/resources/fixed-designs/three-node-remotes-guests.yaml";
        SimulateAnswer remote = simulate(sample, "--do", "stop-fails:backup-1");
        SimulateAnswer guest = simulate(sample, "--do", "stop-fails:web-2");

        assertThat(remote.fenced()).singleElement().asString().startsWith("remote1 by node1");
        assertThat(remote.resources("restarted")).containsExactly("remote1 node1>node1 machine-restarted",
                "backup-1 remote1>remote1 machine-restarted");
        assertThat(String.join(" ", timeline(remote))).containsSubsequence("remote1 is fenced by node1", "remote1 has booted",
                "backup-1 is running on remote1");
        assertThat(guest.resources("restarted")).containsExactly("vm-guest2 node1>node1 recovered",
                "web-2 guest2>guest2 machine-restarted");
        assertThat(guest.steps("detection")).as("the failed stop tells, and no monitor").isEmpty();
    }

    @Test
    void onFailSaysWhatFollows() throws IOException {
        String blocks = cib("", "<op id='db-stop' name='stop' interval='0' on-fail='block'/>", "");
        SimulateAnswer blocked = simulate(blocks, "--do", "stop-fails:db,standby:n1");
        assertThat(blocked.fenced()).isEmpty();
        assertThat(blocked.resources("moved")).noneMatch(line -> line.startsWith("db "));
        String fences = cib("", "<op id='db-start' name='start' interval='0' on-fail='fence'/>", "");
        assertThat(simulate(fences, "--do", "start-fails:db@n1").fenced()).hasSize(1);
    }

    @Test
    void failuresThatAreNotFatalCountUpToTheThreshold() throws IOException {
        String mild = "<nvpair id='mild' name='start-failure-is-fatal' value='false'/>";
        assertThat(simulate(cib("", "", mild), "--do", "start-fails:db@n1").resources("lost")).as("tried there for ever").first()
                .asString().startsWith("db");
        String threshold = cib("/><nvpair id=\"db-threshold\" name=\"migration-threshold\" value=\"3\"", "", mild);
        assertThat(simulate(threshold, "--do", "start-fails:db@n1").resources("moved")).anyMatch(line -> line.startsWith("db n1>n2"));
    }

    @Test
    void withAFailureTimeoutTheNodeIsOpenAgainLater() throws IOException {
        String timeout = cib("/><nvpair id=\"db-timeout\" name=\"failure-timeout\" value=\"60s\"", "", "");
        SimulateAnswer answer = simulate(timeout, "--do", "start-fails:db@n1", "--then", "standby:n2");
        assertThat(answer.resources("moved")).anyMatch(line -> line.startsWith("db n2>n1"));
    }

    @Test
    void theWordsNameAResourceAndANode() throws IOException {
        assertThat(Answer.to("simulate", plain(), "--do", "start-fails:db").err()).contains("Use start-fails:db@NODE");
        assertThat(Answer.to("simulate", plain(), "--do", "stop-fails:dbb").err()).contains("Resource dbb does not exist");
        assertThat(Answer.to("simulate", plain(), "--do", "stop-fails:db@n1").err()).contains("stop-fails takes no node");
    }

    @ParameterizedTest
    @ValueSource(strings = {"builtin", "crm_simulate"})
    void aStartThatIsTriedForEverTakesItsOwnInstanceAlone(String engine) throws IOException {
        RealTool.require("crm_simulate");
        String cib = Files.readString(Path.of("src/test/resources/cases/clone-not-interleaved.xml")).replace("</cluster_property_set>",
                "<nvpair id=\"fatal\" name=\"start-failure-is-fatal\" value=\"false\"/></cluster_property_set>");
        String file = Files.writeString(folder.resolve("clone.xml"), cib).toString();
        SimulateAnswer answer = simulate(file, "--do", "start-fails:a@n2", "--then", "return:a", "--engine", engine);
        assertThat(answer.resources("lost")).first().asString()
                .startsWith("a:1 n2>- started-in-vain");
        assertThat(answer.resources("lost")).noneMatch(line -> line.contains("a:0"));
        assertThat(answer.resources("started")).anyMatch(line -> line.startsWith("a:1 ->n2"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"builtin", "crm_simulate"})
    void whatDiesTooOftenGoesElsewhere(String engine) throws IOException {
        RealTool.require("crm_simulate");
        String cib = cib("/><nvpair id=\"mt\" name=\"migration-threshold\" value=\"2\"", "", "");
        SimulateAnswer answer = simulate(cib, "--do", "crash:db", "--then", "crash:db", "--engine", engine);
        assertThat(answer.resources("restarted")).first().asString().startsWith("db n1>n1");
        assertThat(answer.resources("moved")).anyMatch(line -> line.startsWith("db n1>n2"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"builtin", "crm_simulate"})
    void aMonitorThatFailsCanGetTheNodeFenced(String engine) throws IOException {
        RealTool.require("crm_simulate");
        Path file = Path.of(plain());
        Files.writeString(file, Files.readString(file).replace("<op id=\"db-monitor-10s\"", "<op id=\"db-monitor-10s\" on-fail=\"fence\""));
        assertThat(simulate(file.toString(), "--do", "crash:db", "--engine", engine).fenced()).singleElement()
                .asString()
                .startsWith("n1 by n2");
    }

    @Test
    void whatReturnsTakesItsClusterSoftwareAlong() throws IOException {
        SimulateAnswer answer = simulate(plain(), "--fail", "node:n2", "--then", "return:n2");
        assertThat(timeline(answer)).contains("n2 has rejoined the cluster.");
    }

    @ParameterizedTest
    @ValueSource(strings = {"restart", "stop", "block"})
    void aFenceDeviceThatCannotStartStillFences(String onFail) throws IOException {
        Path review = Path.of("samples/review-me");
        Path cib = folder.resolve("cib.xml");
        Files.writeString(cib, Files.readString(review.resolve("cib.xml")).replace("<op id=\"fence-shop1-monitor-interval-60s\"",
                "<op id=\"start1\" name=\"start\" interval=\"0s\" on-fail=\"%s\"/><op id=\"m1\"".formatted(onFail)));
        SimulateAnswer answer = simulate(cib.toString(), review.resolve("corosync.conf").toString(), "--do",
                "start-fails:fence-shop1@shop4", "--then", "start-fails:fence-shop1@shop2", "--then", "start-fails:fence-shop1@shop3",
                "--then",
                "start-fails:fence-shop1@shop1", "--then", "host:shop1");
        assertThat(answer.resources("lost")).singleElement().asString().startsWith("fence-shop1").contains("failed");
        assertThat(answer.fenced()).singleElement().asString().startsWith("shop1 by shop2 [fence-shop1]");
    }

    @Test
    void aNodeThatCannotBeFencedForAFailedStopStaysToBeFenced() {
        SimulateAnswer answer =
                simulate("one-uncovered.xml", "n5.conf", "--do", "standby:node2,standby:node3,standby:node4,standby:node5",
                        "--then", "stop-fails:A", "--then", "unstandby:node2", "--then", "return:A");
        assertThat(answer.unfenced()).containsExactly("node1 []", "node1 []");
        assertThat(answer.resources("started")).last().asString().as("once it is cleaned up").startsWith("A ->node1");
    }

    @Test
    void thatEarlierFailuresHaveExpiredIsSaid() throws IOException {
        String timeout = cib("/><nvpair id=\"db-timeout\" name=\"failure-timeout\" value=\"60s\"", "", "");

        assertThat(simulate(timeout, "--do", "start-fails:db@n1", "--then", "crash:db").warnings()).containsOnlyOnce("failures-expired");
        assertThat(simulate(timeout, "--do", "crash:db").warnings()).doesNotContain("failures-expired");
    }
}
