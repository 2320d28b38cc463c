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

    private static final String APP = "<primitive id='app' class='ocf' provider='pacemaker' type='Dummy'/>";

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

    @ParameterizedTest
    @CsvSource({"crm_attribute -n maintenance-mode -v true, maintenance-mode", "crm_attribute -N oak2 -n standby -v on, standby",
            "crm_attribute -N oak2 -n maintenance -v true, maintenance", "crm_resource -r app -m -p target-role -v Stopped, target-role",
            "crm_resource -r app -m -p is-managed -v false, is-managed", "crm_resource -r app --ban -N oak1, cli-ban-app",
            "crm_resource -r app --move -N oak1, cli-prefer-app"})
    void thePlayStopsAtASettingOfAnOperator(String command, String setting) throws Exception {
        run.export(CLUSTER + "    - {primitive: app, agent: 'ocf:pacemaker:Dummy', meta: {maintenance: true}}");
        addResource(APP);
        assertSucceeds(run.run(List.of("bash", "-c",
                "crm_attribute -N oak3 -n standby -v off; crm_resource -r app -m -p maintenance -v true")));
        assertSucceeds(run.script(inUseCheck()));

        assertSucceeds(run.run(List.of(command.split(" ", -1))));
        assertFails(run.script(inUseCheck()), setting);
        Files.move(run.cibFile(), run.savedCibFile());
        assertFails(run.script(inUseCheck()), "quorate diff");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            10s   | {}                              | x        | would disable watchdog fencing
            0     | {stonith-watchdog-timeout: 10s} | x        | until watchdog fencing is enabled
            0     | {}                              | $HOME/x  | until a later task adds them again
            """)
    void thePlayStopsUnlessAllServicesAreStopped(String timeout, String properties, String value, String reason) throws Exception {
        run.export(CLUSTER + "    - {primitive: app, agent: 'ocf:pacemaker:Dummy', parameters: {fake: %s}}\n  properties: %s"
                .formatted(value, properties));
        run.setWatchdogTimeout(timeout);
        assertSucceeds(run.script(inUseCheck()));
        addResource(APP);
        assertSucceeds(run.run(List.of("crm_attribute", "--name", "stonith-enabled", "--update", "false")));
        settle();
        assertFails(run.script(inUseCheck()), reason);

        assertSucceeds(run.run(List.of("crm_attribute", "--name", "stop-all-resources", "--update", "true")));
        assertFails(run.script(inUseCheck()), reason);
        settle();
        assertSucceeds(run.script(inUseCheck()));
    }

    private void settle() throws IOException {
        assertSucceeds(run.run(List.of("crm_simulate", "-x", "cib.xml", "--quorum=true", "-u", "oak1", "-u", "oak2", "-u", "oak3", "-S",
                "-O", "settled.xml")));
        Files.writeString(run.cibFile(), Files.readString(run.cibFile().resolveSibling("settled.xml")));
    }

    private JsonNode inUseCheck() throws IOException {
        return run.tasks("pre_tasks").valueStream().filter(task -> task.toString().contains("cluster_in_use")).findFirst().orElseThrow();
    }

    @ParameterizedTest
    @ValueSource(strings = {"{stonith-watchdog-timeout: 10s}", "[{id: own, values: {stonith-watchdog-timeout: 10s}}]"})
    void resourcesStayStoppedUntilTheWatchdogTimeoutIsSet(String properties) throws Exception {
        run.export(CLUSTER + "    - {primitive: app, agent: 'ocf:pacemaker:Dummy'}\n  properties: " + properties);
        assertThat(run.tasks("vars").at("/ha_cluster_cluster_properties/0/attrs").toString())
                .contains("{\"name\":\"stop-all-resources\",\"value\":\"true\"}");
        assertThat(run.imported().topology().cluster().property("stop-all-resources")).isEmpty();
        assertSucceeds(run.run(List.of("crm_attribute", "--name", "stop-all-resources", "--update", "true")));

        assertSucceeds(run.script(run.tasks("post_tasks").get(0)));

        assertThat(run.watchdogTimeout()).isEqualTo("10s");
        assertThat(run.cib()).doesNotContain("stop-all-resources");
    }

    @Test
    void thePlayStopsBeforeTheRoleIfASecretIsAPlaceholder() throws Exception {
        run.export(CLUSTER + "    - {primitive: db, agent: 'ocf:pacemaker:Dummy', parameters: {passwd: {secret: one}}}");
        Files.createDirectories(run.role().resolve("tasks"));

        assertFails(run.play("--extra-vars={secret_one: 'QUORATE-SECRET(one)'}"), "a secret has no value");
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
