package org.quorate.export.ansible;

import static org.assertj.core.api.Assertions.assertThat;

import com.networknt.schema.Schema;
import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.SpecificationVersion;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.quorate.Designs;
import org.quorate.blueprint.Blueprint;
import org.quorate.blueprint.Blueprints;
import org.quorate.designfile.DesignFile;
import org.quorate.export.DesignsToExport;
import org.quorate.export.ExportOptions;
import org.quorate.export.pcs.command.RunTime;
import org.quorate.finding.UnusableFileException;
import org.quorate.model.ClusterElement;
import org.quorate.model.ClusterNode;
import org.quorate.model.Design;
import org.quorate.model.FencingLevel;
import org.quorate.model.Nv;
import org.quorate.model.NvSet;
import org.quorate.model.QuorumDevice;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.dataformat.yaml.YAMLMapper;

/// The playbook has the role's variables in the documented form, and a task for everything else.
class AnsibleExporterTest {

    private static final ObjectMapper YAML = new YAMLMapper();

    @TempDir
    Path folder;

    private static JsonNode playbook(Design design) {
        return YAML.readTree(new AnsibleExporter().export(design, ExportOptions.DEFAULT).text()).get(0);
    }

    private static void assertDocumented(Design design) throws IOException {
        Schema schema = SchemaRegistry.withDefaultDialect(SpecificationVersion.DRAFT_2020_12)
                .getSchema(Files.readString(Path.of("src/test/resources/ansible/ha_cluster.schema.json")));
        JsonNode playbook = playbook(design);
        assertThat(schema.validate(playbook.get("vars"))).isEmpty();
        String all = playbook.toString();
        assertThat(design.topology().all(ClusterElement.class)
                .filter(element -> !(element instanceof ClusterNode || element instanceof QuorumDevice
                        || element instanceof FencingLevel)).map(ClusterElement::name).filter(name -> !all.contains(name))).isEmpty();
        assertThat(design.topology().all(FencingLevel.class).flatMap(level -> level.devices().stream()).filter(name -> !all.contains(name)))
                .isEmpty();
    }

    @ParameterizedTest
    @MethodSource(DesignsToExport.ALL)
    void writesEveryDesignAsDocumented(String name) throws IOException, UnusableFileException {
        Design design = DesignsToExport.named(name);
        assertDocumented(design.withTopology(RunTime.without(design.topology())));
    }

    @Test
    void textIsNeitherYamlNorATemplate() {
        for (String value : List.of("{{ lookup('file', '/etc/shadow') }}", "a: b # c", "\"'\\", "yes", "0123", "{% x %}", "ü\u2028")) {
            Design design = Designs.cluster().nodes(1).resource("a").param("a", "fake", value).design();
            String text = new AnsibleExporter().export(design, ExportOptions.DEFAULT).text();
            assertThat(playbook(design).at("/vars/ha_cluster_resource_primitives/0/instance_attrs/0/attrs/0/value").stringValue())
                    .isEqualTo(value);
            // Ansible reads YAML 1.1, in which a plain yes is a boolean. Jackson reads YAML 1.2.
            assertThat(text).doesNotContainPattern(": (yes|0123)\\b");
            assertThat(text.contains("!unsafe \"")).isEqualTo(value.startsWith("{"));
        }
    }

    @Test
    void aDesignForSlesIsReportedAsNotSupported() {
        Blueprints all = Blueprints.load(List.of());
        for (String distribution : List.of("sles-15", "rhel-9")) {
            Design design = all.combine(all.named(Blueprint.Kind.WORKLOAD, "postgresql-paf"), Optional.empty())
                    .create(Map.of("distribution", distribution)).design();
            assertThat(new AnsibleExporter().export(design, ExportOptions.DEFAULT).leftOut())
                    .filteredOn(left -> left.message().contains("stops on SUSE")).hasSize(distribution.equals("sles-15") ? 1 : 0);
        }
    }

    @Test
    void secretsAreVariables() {
        Design design = Designs.cluster().nodes(1).resource("a").param("a", "fake", "it's QUORATE-SECRET(bmc-1)!").design();
        assertThat(playbook(design).at("/vars/ha_cluster_resource_primitives/0/instance_attrs/0/attrs/0/value").stringValue())
                .isEqualTo("it's {{ secret_bmc_1 }}!");
    }

    @Test
    void whatTheRoleCannotSayTakesNothingElseAway() {
        Design design = Designs.cluster().named("shop").nodes(2).links(1).qdevice("ffsplit").capacity("node1", "speed", "fast")
                .cluster(cluster -> cluster.withResourceDefaults(List.of(NvSet.of(Nv.of("priority", "7")), NvSet.of(Nv.of("note", "")))))
                .design();
        JsonNode playbook = playbook(design);

        assertThat(playbook.at("/vars/ha_cluster_node_options/0/corosync_addresses/0").stringValue()).isEqualTo("10.0.0.1");
        assertThat(playbook.at("/post_tasks/0/ansible.builtin.shell/cmd").stringValue()).contains("priority=7", "note", "speed");
        assertThat(new AnsibleExporter().export(design, ExportOptions.DEFAULT).text())
                .contains("a task after the role adds them: Properties and defaults; Node attributes",
                        "must already be running on qnetd.example");
    }

    /// Without its node a service that is meant for it would start elsewhere.
    @Test
    void servicesOfGuestsComeWithTheGuests() {
        Designs cluster = Designs.cluster().nodes(2).guest("vm", "guest").resource("inside").confine("inside", "guest").resource("other");
        JsonNode playbook = playbook(cluster.remote("far").fence("f", "fence_virsh", "far", "node1").level("far", 1, "f")
                .level("node1", 1, "f").design());

        assertThat(playbook.at("/vars/ha_cluster_resource_primitives").findValuesAsString("id")).containsExactly("vm", "other", "f");
        assertThat(playbook.at("/vars/ha_cluster_stonith_levels").findValuesAsString("target")).containsExactly("node1");
        assertThat(script(playbook, 1)).contains("check_node guest ", "check_node far ");
        assertThat(script(playbook, 2)).contains("add-guest guest vm", "resource create", "inside", "level add 1 far f");
    }

    private static String script(JsonNode playbook, int taskAfterRole) {
        return playbook.get("post_tasks").get(taskAfterRole).findValue("cmd").stringValue();
    }

    /// The play can stop at the check of the nodes, and then leaves a cluster that runs.
    @Test
    void onlyWhatNeedsARemoteNodeWaitsForIt() {
        JsonNode playbook = playbook(Designs.cluster().nodes(2).remote("far").resource("data").confine("data", "far").resource("shop")
                .order("data", "shop").resource("other").param("other", "undeclared", "1").design());

        assertThat(playbook.at("/vars/ha_cluster_resource_primitives").isMissingNode()).isTrue();
        assertThat(script(playbook, 0)).contains("undeclared=1").doesNotContain("far", "shop");
        assertThat(script(playbook, 2)).contains("add-remote", "data", "shop").doesNotContain("undeclared");
    }

    @Test
    void aGuestWhoseVmNeedsARemoteNodeIsCheckedAfterThatHasJoined() {
        JsonNode playbook = playbook(Designs.cluster().nodes(2).remote("far").resource("data").confine("data", "far").guest("vm", "guest")
                .order("data", "vm").design());

        assertThat(script(playbook, 0)).contains("check_node far ").doesNotContain("check_node guest ");
        assertThat(script(playbook, 1)).contains("add-remote", " vm ").doesNotContain("add-guest");
        assertThat(script(playbook, 2)).contains("check_node guest ");
        assertThat(script(playbook, 3)).contains("add-guest");
    }

    @Test
    void aGuestWhoseVmIsDisabledIsNamedInsteadOfChecked() {
        Design design = Designs.cluster().nodes(2).guest("vm", "guest").meta("vm", "target-role", "Stopped").design();
        assertThat(new AnsibleExporter().export(design, ExportOptions.DEFAULT).text()).contains("before you enable the VM: guest")
                .doesNotContain("check_node guest ");
    }

    private static Design upstream(String file) throws IOException, UnusableFileException {
        return DesignFile.read(PlaybookRun.CASES.resolve(file)).design();
    }

    @Test
    void theStickinessOfRhelIsRestoredUnlessTheDesignIsImported() throws IOException, UnusableFileException {
        assertThat(playbook(upstream("plain.yaml")).at("/vars/ha_cluster_resource_defaults/meta_attrs/0/attrs").toString())
                .isEqualTo("[{\"name\":\"resource-stickiness\",\"value\":\"1\"}]");
        String imported = Files.readString(PlaybookRun.CASES.resolve("plain.yaml")).replace("  name: oak\n",
                "  name: oak\n  importedCib: true\n");
        assertThat(playbook(DesignFile.read(Files.writeString(folder.resolve("imported.yaml"), imported)).design()).toString())
                .doesNotContain("resource-stickiness");
    }

    @Test
    void cloudAgentsAreInstalledAndTheHeaderSaysWhatIsErasedAndPrepared() throws IOException, UnusableFileException {
        assertThat(playbook(upstream("aws.yaml")).at("/vars/ha_cluster_install_cloud_agents").booleanValue()).isTrue();
        assertThat(new AnsibleExporter().export(upstream("plain.yaml"), ExportOptions.DEFAULT).text())
                .contains("# The role erases each resource", "standby", "opens no ports", "--format hosts").doesNotContain("cloud_agents");
    }
}
