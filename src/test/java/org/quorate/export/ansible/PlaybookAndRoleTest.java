package org.quorate.export.ansible;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.Designs;
import org.quorate.designfile.DesignFile;
import org.quorate.export.ExportOptions;
import org.quorate.export.ExportResult;
import org.quorate.finding.LeftOut;
import org.quorate.finding.UnusableFileException;
import org.quorate.model.Alert;
import org.quorate.model.Design;
import org.quorate.model.FencingLevel;
import org.quorate.model.Foreign;
import org.quorate.model.Sbd;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.dataformat.yaml.YAMLMapper;

/// Keeps the playbook in line with the behaviour of the `ha_cluster` role 1.32.1, without needing the role.
class PlaybookAndRoleTest {
    private static final ObjectMapper YAML = new YAMLMapper();

    private static Designs cluster() {
        return Designs.cluster().named("shop").nodes(2).links(1);
    }

    private static ExportResult export(Design design) {
        return new AnsibleExporter().export(design, ExportOptions.DEFAULT);
    }

    private static JsonNode play(Design design) throws IOException {
        return YAML.readTree(export(design).text()).get(0);
    }

    private static List<String> leftOut(Designs cluster) {
        return export(cluster.design()).leftOut().stream().map(LeftOut::message).toList();
    }

    private static JsonNode watchdogTimeout(JsonNode play) {
        return play.at("/vars/ha_cluster_sbd_options").valueStream()
                .filter(option -> option.get("name").asString().equals("watchdog-timeout"))
                .findFirst().orElseThrow().get("value");
    }

    /// The role computes msgwait as `value * 2`, which is "1515" for the string "15".
    @ParameterizedTest
    @CsvSource({"sbd-disk, 15", "sbd-header, 60"})
    void theWatchdogTimeoutIsANumber(String file, int seconds) throws IOException, UnusableFileException {
        JsonNode play = play(DesignFile.read(Path.of("src/test/resources/ansible", file + ".yaml")).design());
        assertThat(watchdogTimeout(play).numberValue()).isEqualTo(seconds);
        assertThat(play.get("pre_tasks").findValues("argv")).isEmpty();
        assertThat(play.at("/post_tasks/0/failed_when").asString()).contains("[(]msgwait[)] *: " + 2 * seconds + "$");
    }

    @Test
    void aTimeoutWithAUnitIsConvertedAndAnInvalidOneIsListed() throws IOException {
        assertThat(watchdogTimeout(play(cluster().sbd("/dev/a").sbdOption("SBD_WATCHDOG_TIMEOUT", "1min").design())).numberValue())
                .isEqualTo(60);
        assertThat(leftOut(cluster().sbd("/dev/a").sbdOption("SBD_WATCHDOG_TIMEOUT", "soon")))
                .containsExactly("SBD_WATCHDOG_TIMEOUT=soon: the role needs a positive number of seconds.");
    }

    @Test
    void aHeaderThatTheRoleCannotWriteIsWrittenBeforeIt() throws IOException {
        Sbd sbd = new Sbd(List.of("/dev/a"), Map.of("SBD_WATCHDOG_TIMEOUT", "5"), Map.of("watchdog", 20, "msgwait", 45));
        JsonNode play = play(cluster().cluster(cluster -> cluster.withSbd(Optional.of(sbd))).design());
        JsonNode create = play.get("pre_tasks").get(play.get("pre_tasks").size() - 1);

        assertThat(create.findValue("argv")).map(JsonNode::asString)
                .containsExactly("sbd", "-d", "{{ item.item }}", "-1", "20", "-2", "2", "-3", "1", "-4", "45", "create");
        assertThat(create.get("when").asString()).isEqualTo("item.rc != 0");
    }

    @Test
    void softdogIsLoaded() throws IOException, UnusableFileException {
        JsonNode play = play(DesignFile.read(Path.of("src/test/resources/ansible/sbd-header.yaml")).design());
        assertThat(play.findValues("sbd_watchdog_modules")).map(JsonNode::toString).containsExactly("[\"softdog\"]", "[\"softdog\"]");
    }

    @Test
    void thePlayStopsOnSuseAndOnAnotherInventory() throws IOException {
        JsonNode checks = play(cluster().design()).get("pre_tasks");
        assertThat(checks.at("/0/ansible.builtin.assert/that/0").asString()).contains("!= 'Suse'");
        assertThat(checks.at("/1/vars/cluster_nodes")).map(JsonNode::asString).containsExactly("node1", "node2");
        assertThat(checks.at("/1/ansible.builtin.assert/fail_msg").asString()).doesNotContain("order");
        for (Designs tied : List.of(cluster().qdevice("ffsplit"), cluster().quorum("auto_tie_breaker", "1"), cluster().sbd())) {
            assertThat(play(tied.design()).at("/pre_tasks/1/ansible.builtin.assert/that/1").asString()).contains(".index(");
        }
    }

    /// The role rewrites corosync.conf and disables SBD unless its variables specify them.
    @Test
    void missingAddressesDoNotDropTheRestOfTheSetup() throws IOException {
        Designs unaddressed = Designs.cluster().named("shop").nodes(2).totem("token", "7777").qdevice("ffsplit").sbd("/dev/a");
        JsonNode variables = play(unaddressed.design()).get("vars");

        assertThat(variables.at("/ha_cluster_totem/options/0/value").asString()).isEqualTo("7777");
        assertThat(variables.at("/ha_cluster_quorum/device/model").asString()).isEqualTo("net");
        assertThat(variables.at("/ha_cluster_node_options/1/sbd_devices/0").asString()).isEqualTo("/dev/a");
        assertThat(leftOut(unaddressed)).singleElement().asString().startsWith("Node addresses: the role uses the node names");
    }

    @Test
    void sbdWithUnknownSettingsIsNotDisabled() throws IOException {
        Designs imported = Designs.cluster().named("shop").nodes(3).property("have-watchdog", "true")
                .cluster(cluster -> cluster.withImportedCib(true));
        assertThat(leftOut(imported)).anyMatch(message -> message.contains("the role would disable it"))
                .anyMatch(message -> message.startsWith("The design has no corosync.conf"));
        assertThat(play(imported.design()).at("/pre_tasks/2/ansible.builtin.assert/that/0").asString()).startsWith(
                "ha_cluster_sbd_enabled");
    }

    /// crm_simulate fences such a node, because it has never been seen.
    @Test
    void thePlayStopsIfARemoteNodeWouldJoinDisabled() throws IOException {
        Designs disabled = cluster().remote("far").meta("far", "target-role", "Stopped");
        assertThat(leftOut(disabled)).singleElement().asString().contains("far", "fences");
        assertThat(play(disabled.design()).at("/pre_tasks/2/ansible.builtin.assert/that").toString()).isEqualTo("[\"false\"]");
    }

    @Test
    void changesThatTheRoleMakesAreListed() {
        assertThat(leftOut(cluster().sbd())).singleElement().asString().contains("auto_tie_breaker=1");
        assertThat(leftOut(cluster().resource("a").group("g", "a").resource("b"))).singleElement().asString()
                .contains("b is listed before g");
        assertThat(leftOut(cluster().resource("b").resource("a").group("g", "a"))).isEmpty();
    }

    /// The role's task fails on an undefined description.
    @Test
    void everyAlertHasADescription() throws IOException {
        Alert alert =
                new Alert(Designs.id("mail"), "mail", Optional.empty(), "/bin/true", Optional.empty(), List.of(), List.of(), List.of(),
                        Foreign.NONE);
        assertThat(play(cluster().with(alert).design()).at("/vars/ha_cluster_alerts/0/description").stringValue()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"$HOME/data", "${PATH}", "{{ x }}QUORATE-SECRET(a)"})
    void valuesThatAnsibleWouldExpandGoThroughTheTask(String value) throws IOException {
        JsonNode play = play(cluster().resource("a").param("a", "fake", value).design());
        assertThat(play.at("/vars/ha_cluster_resource_primitives").isMissingNode()).isTrue();
        assertThat(play.at("/post_tasks/0/ansible.builtin.shell/cmd").asString()).contains(value.substring(0, 5));
    }

    /// The role never passes `--force`.
    @Test
    void undeclaredParametersGoThroughTheTaskAndRefusalsAreAnnounced() throws IOException {
        JsonNode play = play(cluster().resource("a").param("a", "undeclared", "1").design());
        assertThat(play.at("/vars/ha_cluster_resource_primitives").isMissingNode()).isTrue();
        assertThat(play.at("/post_tasks/0/ansible.builtin.shell/cmd").asString()).contains("--force", "undeclared=1");
        assertThat(export(cluster().resource("ip", "ocf:heartbeat:IPaddr2").design()).warnings()).isNotEmpty();
    }

    @Test
    void aFencingLevelKeepsItsId() {
        FencingLevel level =
                new FencingLevel(Designs.id("first"), "first", new FencingLevel.NodeTarget("node1"), "1", List.of("f"), Foreign.NONE);
        Design design = cluster().fence("f", "fence_virsh", "node1").with(level).design();
        assertThat(new AnsibleExporter().export(design, ExportOptions.DEFAULT.withTarget("pcs-0.12")).text()).contains("id=first");
    }

    @Test
    void secretsWithSimilarNamesStayApart() throws IOException {
        Design design = cluster().resource("a").param("a", "fake", "QUORATE-SECRET(bmc-1)").param("a", "state", "QUORATE-SECRET(bmc.1)")
                .design();
        assertThat(play(design).at("/vars/ha_cluster_resource_primitives/0/instance_attrs").findValuesAsString("value"))
                .containsExactly("{{ secret_bmc_1 }}", "{{ secret_bmc_1_2 }}");
    }
}
