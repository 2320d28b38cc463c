package org.quorate.export.ansible;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.export.ansible.PlaybookRun.YAML;
import static org.quorate.export.ansible.PlaybookSafetyTest.assertFails;
import static org.quorate.export.ansible.PlaybookSafetyTest.assertSucceeds;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.RealTool;
import org.quorate.export.CanonicalCib;
import org.quorate.export.ExportOptions;
import org.quorate.export.InitialDefaults;
import org.quorate.export.cib.CibExporter;
import org.quorate.model.Design;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/// Plays exported playbooks with those tasks of the real role `ha_cluster` that change the CIB. The caller names the role's folder.
@Tag("full")
class RealRoleTest {
    private static final String VARIABLE = "QUORATE_HA_CLUSTER_ROLE";
    private static final String CLUSTER = """
            quorate: 6
            cluster:
              name: oak
              nodes: [{node: oak1..oak3, addresses: ["198.51.100.{n}"], platform: RHEL 9.2}]
              sbd: {options: {SBD_WATCHDOG_TIMEOUT: 5}}
              properties: {stonith-watchdog-timeout: 10s, no-quorum-policy: freeze}
            """;

    private PlaybookRun run;

    @BeforeEach
    void installRole(@TempDir Path folder) throws IOException {
        String named = Objects.requireNonNullElse(System.getenv(VARIABLE), "");
        Path role = Path.of(named).toAbsolutePath();
        assertThat(!named.isEmpty() && Files.exists(role.resolve("tasks/shell_pcs/create-and-push-cib.yml")))
                .withFailMessage("Set %s to the folder of the Ansible role linux-system-roles/ha_cluster. Its value is '%s'.", VARIABLE,
                        named)
                .isTrue();
        // The role gives its temporary files to root.
        RealTool.requireAsRoot("ansible-playbook");
        run = new PlaybookRun(folder);
        Files.createDirectories(run.role().getParent());
        assertSucceeds(run.run(List.of("cp", "-R", role + "/.", run.role().toString())));
        YAML.writeValue(run.role().resolve("tasks/main.yml").toFile(), cibTasks());
    }

    private ArrayNode cibTasks() throws IOException {
        ArrayNode tasks = YAML.createArrayNode();
        List<String> version = RealTool.require("pcs").run(run.role(), "--version", "--full").output().lines().toList();
        tasks.addObject().putObject("set_fact").set("__ha_cluster_pcs_capabilities", YAML.valueToTree(version.get(1).split(" ", -1)));
        tasks.add(unsetWatchdogTimeout());
        tasks.addObject().put("include_tasks", "shell_pcs/create-and-push-cib.yml").put("run_once", true);
        return tasks;
    }

    /// The role's task, in its form for a stopped node, with the test's file.
    private JsonNode unsetWatchdogTimeout() throws IOException {
        String tasks = Files.readString(run.role().resolve("tasks/shell_pcs/sbd.yml"));
        JsonNode all = YAML.readTree(tasks.replace("/var/lib/pacemaker/cib/cib.xml", run.cibFile().toString()));
        ObjectNode task = (ObjectNode) all.get(all.size() - 1).get("block").get(0);
        assertThat(task.toString()).contains("stonith-watchdog-timeout=", "pacemaker_running", "-f " + run.cibFile());
        task.put("run_once", true).putObject("vars").put("pacemaker_running", false);
        return task;
    }

    private void assertClusterIs(Design design) throws IOException {
        String expected = new CibExporter().export(InitialDefaults.addedTo(design, ExportOptions.DEFAULT), ExportOptions.DEFAULT).text();
        assertThat(CanonicalCib.of(run.cib())).contains("resource-stickiness").isEqualTo(CanonicalCib.of(expected));
    }

    @Test
    void aSecondRunNeedsAClusterWithoutSettingsAndServices() throws Exception {
        Design design = run.export(CLUSTER + """
                  resources:
                    - {primitive: fence, agent: "stonith:fence_ipmilan", parameters: {ip: 192.0.2.1, pcmk_host_list: oak1}}
                    - {primitive: app, agent: "ocf:pacemaker:Dummy"}
                    - {primitive: cache, agent: "ocf:pacemaker:Dummy"}
                    - {clone: caches, of: cache}
                    - {primitive: report, agent: "ocf:pacemaker:Dummy", parameters: {fake: $HOME/reports}}
                  constraints:
                    - {location: app-on-oak1, resource: app, node: oak1, score: 50}
                    - {order: report-after-app, first: app, then: report}
                """);
        assertSucceeds(run.play());
        assertClusterIs(design);

        assertFails(run.play(), "the role would disable watchdog fencing");
        assertClusterIs(design);

        stopAllResources();
        assertSucceeds(run.run(List.of("crm_attribute", "--node", "oak2", "--name", "standby", "--update", "on")));
        assertFails(run.play(), "would end these settings of operators");
        assertSucceeds(run.run(List.of("crm_attribute", "--node", "oak2", "--name", "standby", "--update", "off")));
        assertSucceeds(run.play());
        assertClusterIs(design);
    }

    private void stopAllResources() {
        assertSucceeds(run.run(List.of("crm_attribute", "--name", "stop-all-resources", "--update", "true")));
    }

    @Test
    void aFailureAfterThePushOfTheRoleLeavesAllServicesStopped() throws Exception {
        Design design = run.export(CLUSTER + "  resources: [{primitive: app, agent: 'ocf:pacemaker:Dummy'}]");
        ArrayNode failing = cibTasks();
        failing.addObject().put("command", "/bin/false");
        YAML.writeValue(run.role().resolve("tasks/main.yml").toFile(), failing);

        assertFails(run.play(), "The role has failed");
        assertThat(run.cib()).contains("id=\"app\"", "name=\"stop-all-resources\" value=\"true\"");

        YAML.writeValue(run.role().resolve("tasks/main.yml").toFile(), cibTasks());
        assertSucceeds(run.play());
        assertClusterIs(design);
    }

    @Test
    void nodesJoinOnlyWithTheKeyAndThenStopFurtherRuns() throws Exception {
        try (KeyServer edge = new KeyServer("key of the nodes"); KeyServer guest = new KeyServer("key of the nodes")) {
            Design design = run.export(CLUSTER + """
                      resources:
                        - {primitive: vm, agent: "ocf:pacemaker:Dummy", meta: {remote-node: guest, remote-addr: 127.0.0.1, remote-port: %s}}
                        - {primitive: edge, agent: "ocf:pacemaker:remote", parameters: {server: localhost, port: %s}}
                        - {primitive: shop, agent: "ocf:pacemaker:Dummy"}
                      constraints:
                        - {location: shop-on-guest, resource: shop, node: guest, score: INFINITY}
                    """.formatted(guest.port(), edge.port()));

            assertFails(run.play(), "port %s) does not accept".formatted(edge.port()));
            assertThat(run.cib()).contains("id=\"vm\"").doesNotContain("edge", "remote-node", "shop");
            assertThat(run.watchdogTimeout()).isEqualTo("10s");

            run.key("key of the nodes");
            stopAllResources();
            assertSucceeds(run.play());
            assertClusterIs(design);

            String deployed = run.cib();
            assertFails(run.play(), "Nothing was changed: the cluster has remote or guest nodes (guest, edge)");
            assertThat(run.cib()).isEqualTo(deployed);
        }
    }
}
