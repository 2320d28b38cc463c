package org.quorate.export.ansible;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.RealTool;
import org.quorate.RealTool.Outcome;
import tools.jackson.databind.JsonNode;

/// Runs the playbook's own tasks with the real tools, on files. [RealRoleTest] adds the role.
class PlaybookSafetyTest {
    private static final String CLUSTER = """
            quorate: 6
            cluster:
              name: oak
              nodes: [{node: oak1..oak3, addresses: ["198.51.100.{n}"]}]
              resources:
            """;

    private PlaybookRun run;

    @BeforeEach
    void createCluster(@TempDir Path folder) throws IOException {
        run = new PlaybookRun(folder);
    }

    private void exportWatchdogCluster() throws Exception {
        run.export(Files.readString(PlaybookRun.CASES.resolve("remote.yaml")).replace("198.51.100.21", "127.0.0.1"));
    }

    private void addResource(String xml) throws IOException {
        Files.writeString(run.cibFile(), run.cib().replace("<resources/>", "<resources>" + xml + "</resources>"));
    }

    @Test
    void aNodePassesTheCheckOnlyIfItAcceptsTheKey() throws Exception {
        JsonNode check;
        try (KeyServer edge = new KeyServer("key of edge")) {
            run.export(CLUSTER + "    - {primitive: edge, agent: 'ocf:pacemaker:remote', parameters: {server: 127.0.0.1, port: %s}}"
                    .formatted(edge.port()));
            check = run.tasks("post_tasks").get(0);
            assertFails(run.script(check), "edge (127.0.0.1, port %s) does not accept".formatted(edge.port()));
            Files.delete(run.keyFile());
            assertFails(run.script(check), "cannot be checked");
            run.key("key of edge");
            assertSucceeds(run.script(check));
        }
        assertFails(run.script(check), "does not answer");
        assertSucceeds(run.script(check, "SKIP_REMOTE_CHECK=yes"));
        assertFails(run.script(check, "SKIP_REMOTE_CHECK=yes", "FAILED_HOSTS=oak2"), "has failed on oak2");
    }

    /// pcs has no words for the description, so the VM is created from XML.
    @Test
    void aVmFromXmlBecomesAGuestNodeOnlyAfterTheCheck() throws Exception {
        run.export(CLUSTER + "    - {primitive: vm, agent: 'ocf:pacemaker:Dummy', description: Shop, meta: {remote-node: guest}}");
        JsonNode tasks = run.tasks("post_tasks");

        assertSucceeds(run.script(tasks.get(0)));
        assertThat(run.cib()).contains("id=\"vm\"").doesNotContain("remote-node");
        assertThat(tasks.get(1).findValue("cmd").asString()).contains("check_node guest guest 3121");
        assertSucceeds(run.script(tasks.get(2)));
        assertThat(run.cib()).contains("name=\"remote-node\" value=\"guest\"");
    }

    @ParameterizedTest
    @ValueSource(strings = {"<primitive id=\"edge\" class=\"ocf\" provider=\"pacemaker\" type=\"remote\"/>", """
            <group id="g"><primitive id="vm" class="ocf" provider="pacemaker" type="Dummy">
            <meta_attributes id="m"><nvpair id="n" name="remote-node" value="edge"/></meta_attributes></primitive></group>"""})
    void thePlayStopsOnAClusterWithRemoteOrGuestNodes(String resource) throws Exception {
        run.export(CLUSTER + "    - {primitive: app, agent: 'ocf:pacemaker:Dummy'}");
        JsonNode check = run.tasks("pre_tasks").get(2);
        assertSucceeds(run.script(check));

        addResource(resource);
        assertFails(run.script(check), "remote or guest nodes (edge)");
        Files.move(run.cibFile(), run.savedCibFile());
        assertFails(run.script(check), "remote or guest nodes (edge)");
        Files.writeString(run.savedCibFile(), "damaged");
        assertFails(run.script(check), "cannot be read");
        Files.delete(run.savedCibFile());
        assertSucceeds(run.script(check));
    }

    /// The design's timeout is 10 s.
    @ParameterizedTest
    @CsvSource({"1min, 1min", "4000ms, 10", "-1, -1", "unset, unset"})
    void aStoppedNodeGetsTheLongerWatchdogTimeoutBack(String earlier, String restored) throws Exception {
        exportWatchdogCluster();
        String withoutTimeout = run.cib();
        if (!earlier.equals("unset")) {
            run.setWatchdogTimeout(earlier);
        }
        String noted = run.script(run.tasks("pre_tasks").get(3)).output();
        Files.delete(run.cibFile());
        Files.writeString(run.savedCibFile(), withoutTimeout);

        assertSucceeds(run.script(run.tasks("tasks").at("/0/rescue/0"), "EARLIER_TIMEOUTS=" + noted));

        Files.move(run.savedCibFile(), run.cibFile());
        assertThat(run.watchdogTimeout()).isEqualTo(restored);
    }

    @Test
    void aRoleThatFailsLeavesWatchdogFencingOn() throws Exception {
        exportWatchdogCluster();
        run.setWatchdogTimeout("12s");
        Files.writeString(Files.createDirectories(run.role().resolve("tasks")).resolve("main.yml"), """
                - {shell: crm_attribute --name stonith-watchdog-timeout --delete && echo Unset && false, run_once: true}
                """);

        assertFails(run.play(), "The role has failed");
        assertThat(run.watchdogTimeout()).isEqualTo("12s");
        assertThat(run.cib()).doesNotContain("edge");
    }

    @Test
    void aTaskReadsItsSecretsFromStandardInput() throws Exception {
        run.export(CLUSTER + """
                    - {primitive: db, agent: 'ocf:pacemaker:Dummy', description: Only XML has this,
                       parameters: {passwd: {secret: one}, fake: {secret: two}, odd: '{{ x }}\\n%s'}}
                """);
        Files.createDirectories(run.role().resolve("tasks"));

        assertSucceeds(run.play("--extra-vars={secret_one: ' Hunter1&', secret_two: Hunter2}"));
        assertThat(run.tasks("post_tasks").toString()).doesNotContain("environment", "$SECRET_ONE", "{{ x }}");
        assertThat(run.cib()).contains("\" Hunter1&amp;\"", "\"Hunter2\"", "\"{{ x }}\\n%s\"");
    }

    @Test
    void theHeaderSaysThatAnInterruptedPlayLeavesWatchdogFencingOff() throws Exception {
        exportWatchdogCluster();
        assertThat(run.header()).contains("If you interrupt the play, watchdog fencing stays off until you run the play again.");
    }

    @Test
    void theWatchdogTimeoutIsSetBeforeATaskThatCanFail() throws Exception {
        exportWatchdogCluster();
        assertSucceeds(run.script(run.tasks("post_tasks").get(0)));
        assertThat(run.watchdogTimeout()).isEqualTo("10s");
        assertThat(run.cib()).doesNotContain("edge");
    }

    @Test
    void shellcheckAcceptsTheScripts() throws Exception {
        exportWatchdogCluster();
        for (String section : List.of("pre_tasks", "tasks", "post_tasks")) {
            for (JsonNode script : run.tasks(section).findValues("cmd")) {
                Path file = Files.writeString(run.cibFile().resolveSibling("task.bash"), script.stringValue());
                assertSucceeds(RealTool.require("shellcheck").run(file.getParent(), "--shell=bash", "--severity=warning", file.toString()));
            }
        }
    }

    static void assertSucceeds(Outcome outcome) {
        assertThat(outcome.exit()).as(outcome.said()).isZero();
    }

    static void assertFails(Outcome outcome, String reason) {
        assertThat(outcome.said()).contains(reason);
        assertThat(outcome.exit()).as(outcome.said()).isNotZero();
    }
}
