package org.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Values that a cluster and its agents write are no drift. `fresh-cluster` holds the files of a real cluster built from the design.
class DriftTest {

    private static final Path DESIGN = Path.of("src/test/resources/diff/fresh-cluster.yaml");
    private static final String CLUSTER = "src/test/resources/diff/fresh-cluster";
    private static final String SAME = "No configuration differences.\n";

    @TempDir
    private Path folder;

    private String file(String name, String text) throws IOException {
        return Files.writeString(folder.resolve(name), text).toString();
    }

    private String edited(String from, String to) throws IOException {
        return file("edited.yaml", Files.readString(DESIGN).replace(from, to));
    }

    @Test
    void aFreshClusterShowsNoDriftInEitherDirection() {
        Answer answer = Answer.to("diff", DESIGN.toString(), CLUSTER);

        assertThat(answer.code()).isZero();
        assertThat(answer.out()).isEqualTo(SAME);
        assertThat(answer.err()).contains("Ignored values that resource agents write: cpu, host_memory and hv_memory.");
        assertThat(Answer.to("diff", CLUSTER, DESIGN.toString()).out()).isEqualTo(SAME);
    }

    @Test
    void anotherOrderOfResourcesAddsNothingToARealChange() throws IOException {
        Answer answer = Answer.to("diff", edited("timeout: 180s", "timeout: 200s"), CLUSTER);

        assertThat(answer.out()).containsSubsequence("0 to add, 1 to change, 0 to remove.\n", "Changes\n  ~ resource app  ~ ");
    }

    @Test
    void theChangeScriptAndAnImportLeaveMeasuredValuesAlone() throws IOException {
        String design = edited("timeout: 180s", "timeout: 200s");

        String commands = Answer.to("diff", CLUSTER, design, "--format", "pcs").out().replaceAll("(?m)^#.*", "");
        assertThat(commands).contains("timeout=200s").doesNotContain("vm-portal");
        assertThat(Answer.to("import", CLUSTER, "-o", design).code()).isZero();
        assertThat(Path.of(design)).content().contains("timeout: 180s").doesNotContain("hv_memory");
    }

    @Test
    void aMeasuredValueIsComparedOnlyBetweenDesigns() throws IOException {
        String design = edited("      meta: {remote-node", "      utilization: {cpu: 2}\n      meta: {remote-node");

        assertThat(Answer.to("diff", design, CLUSTER).out()).isEqualTo(SAME);
        assertThat(Answer.to("diff", CLUSTER, design).out()).isEqualTo(SAME);
        assertThat(Answer.to("diff", design, DESIGN.toString()).out()).contains("- utilization cpu: 2");
    }

    private static String cib(String agent, String parameter, String place, String name) {
        String pair = "<nvpair id='written' name='%s' value='1'/>".formatted(name);
        String[] given = parameter.split("=", -1);
        return """
                <cib validate-with="pacemaker-3.7"><configuration><crm_config>%s</crm_config>
                <nodes><node id="1" uname="n1">%s</node>%s</nodes>
                <resources><primitive id="far" class="ocf" provider="pacemaker" type="remote"/>
                <primitive id="it" class="ocf" provider="heartbeat" type="%s">%s
                <instance_attributes id="i"><nvpair id="p" name="%s" value="%s"/></instance_attributes></primitive></resources>
                <constraints/></configuration></cib>""".formatted(
                place.equals("property") ? "<cluster_property_set id='own'>" + pair + "</cluster_property_set>" : "",
                place.startsWith("node ") ? "<%1$s id='own'>%2$s</%1$s>".formatted(place.substring("node ".length()), pair) : "",
                place.equals("remote") ? "<node id='far' uname='far' type='remote'><utilization id='own'>" + pair + "</utilization></node>"
                        : "",
                agent, place.equals("resource") ? "<utilization id='own'>" + pair + "</utilization>" : "", given[0], given[1]);
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
            VirtualDomain,   config=a,                      resource,                 cpu,                 0
            VirtualDomain,   config=a,                      resource,                 gpu,                 1
            VirtualDomain,   autoset_utilization_cpu=false, resource,                 cpu,                 1
            Xen,             xmfile=a,                      resource,                 cpu,                 1
            Xen,             autoset_utilization_cpu=true,  resource,                 cpu,                 0
            NodeUtilization, dynamic=true,                  node utilization,         host_memory,         0
            NodeUtilization, dynamic=true,                  remote,                   cpu,                 0
            Dummy,           fake=a,                        node utilization,         cpu,                 1
            pgsql,           rep_mode=sync,                 node instance_attributes, it-data-status,      0
            pgsql,           rep_mode=sync,                 node instance_attributes, standby,             1
            mysql,           user=a,                        property,                 it_REPL_INFO,        0
            SAPHana,         SID=HA1,                       property,                 hana_ha1_site_srr_A, 0
            SAPHana,         SID=HA1,                       property,                 hana_ha2_site_srr_A, 1
            SAPHana,         SID=HA1,                       property,                 hana_ha1_glob_filter, 1
            db2,             instance=a,                    node instance_attributes, db2hadr-a_b_c_reint, 0
            Dummy,           fake=a,                        property,                 last-lrm-refresh,    0
            """)
    void onlyWhatAnAgentOfTheDesignWritesIsIgnored(String agent, String parameter, String place, String name, int code) throws IOException {
        String built = file("built.xml", cib(agent, parameter, "nowhere", name));
        String running = file("running.xml", cib(agent, parameter, place, name));
        String design = file("design.yaml", Answer.to("import", built, "-o", "-").out());

        assertThat(Answer.to("diff", design, running).code()).isEqualTo(code);
        assertThat(Answer.to("diff", running, built).code()).isEqualTo(code);
    }
}
