package org.quorate.export.pcs;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.Designs;
import org.quorate.RealTool;
import org.quorate.RealTool.Outcome;
import org.quorate.export.ExportOptions;
import org.quorate.model.Design;

/// The runner is one text for all designs, inside the script or beside it.
class RunnerTest {
    private static final String FILE = "-the runner's $(file).bash";

    @TempDir
    private Path folder;

    @Test
    void isTheSameForEveryDesignTargetAndBuildMode() {
        for (Design design : List.of(GuardedScriptTest.small().design(), GuardedScriptTest.hostile(), Design.EMPTY)) {
            for (String target : List.of("pcs-0.10", "pcs-0.11", "pcs-0.12")) {
                for (String build : List.of("pcs", "cib")) {
                    assertThat(new PcsExporter().export(design, ExportOptions.DEFAULT.withTarget(target).withBuild(build)).text())
                            .endsWith("}\n\n" + Runner.text()).contains(Runner.checksum());
                }
            }
        }
    }

    @Test
    void consistsOfItsSourceFilesUnchanged() throws IOException {
        assertThat(RunnerFiles.all()).isNotEmpty().allSatisfy(file -> assertThat(Runner.text()).contains(Files.readString(file)));
        assertThat(Runner.text().lines()).allSatisfy(line -> assertThat(line).hasSizeLessThanOrEqualTo(120));
    }

    @Test
    void masksTheAddressOfAnAlertThatIsOnlyInTheCluster() throws IOException {
        RunnerFiles.copyPythonTo(folder);
        Files.writeString(folder.resolve("new.xml"), Comparison.withNodes(1));
        Files.writeString(folder.resolve("old.xml"), Comparison.withNodes(1).replace("<constraints/>", """
                <constraints/><alerts><alert id="chat" path="/bin/post"><recipient id="room" value="https://chat.example/T0KEN42"/>
                </alert></alerts>"""));

        Outcome plan = RealTool.require("python3").run(folder, "helper.py", "plan", "old.xml", "new.xml");

        assertThat(plan.output()).contains("path: /bin/post", "value: (withheld)").doesNotContain("T0KEN42");
    }

    @Test
    void keepsTheValuesThatAgentsWrite() throws IOException {
        RunnerFiles.copyPythonTo(folder);
        String cib = """
                <cib validate-with="pacemaker-3.9"><configuration><crm_config><cluster_property_set id="options"/>%s</crm_config>
                <nodes><node id="1" uname="n1">%s</node></nodes><resources><primitive id="db" class="ocf" type="pgsql"/>
                <primitive id="my" class="ocf" type="mysql"/><template id="xen" class="ocf" type="Xen"><instance_attributes>
                <nvpair name="autoset_utilization_cpu" value="true"/></instance_attributes></template>
                <primitive id="vm" class="ocf" type="VirtualDomain">%s</primitive><primitive id="domU" template="xen">%s</primitive>
                </resources><constraints/></configuration></cib>""";
        String property = "<cluster_property_set id='mysql_replication'><nvpair name='my_REPL_INFO' value='n1'/></cluster_property_set>";
        String attribute = "<instance_attributes><nvpair name='%s' value='LATEST'/></instance_attributes>";
        String measured = "<utilization><nvpair name='cpu' value='2'/><nvpair name='host_memory' value='8'/>"
                + "<nvpair name='hv_memory' value='8'/></utilization>";
        String inherited = "<utilization><nvpair name='cpu' value='4'/></utilization>";
        Files.writeString(folder.resolve("old.xml"), cib.formatted(property, attribute.formatted("db-data-status"), measured, inherited));
        Files.writeString(folder.resolve("other.xml"),
                cib.formatted(property, attribute.formatted("web-data-status"), measured, inherited));
        Files.writeString(folder.resolve("designed.xml"), cib.formatted("", "", "", ""));
        Files.copy(folder.resolve("designed.xml"), folder.resolve("new.xml"));
        RealTool python = RealTool.require("python3");

        python.run(folder, "helper.py", "finish", "old.xml", "new.xml", "salt");

        assertThat(folder.resolve("new.xml")).content().contains("db-data-status", "cpu", "host_memory", "hv_memory",
                "\"mysql_replication\"><nvpair name=\"my_REPL_INFO");
        assertThat(python.run(folder, "helper.py", "unchanged", "designed.xml", "old.xml").exit()).isZero();
        assertThat(python.run(folder, "helper.py", "unchanged", "designed.xml", "other.xml").exit()).isOne();
    }

    @Test
    void aKeptSettingKeepsItsRule() throws IOException {
        RunnerFiles.copyPythonTo(folder);
        String cib = Comparison.withNodes(1).replace("<resources/>", """
                <resources><primitive id='web' class='lsb' type='web'><meta_attributes id='always'/>%s</primitive></resources>""");
        Files.writeString(folder.resolve("old.xml"), cib.formatted(
                "<meta_attributes id='at-night'><rule id='night'/><nvpair name='target-role' value='Stopped'/></meta_attributes>"));
        Files.writeString(folder.resolve("new.xml"), cib.formatted(""));

        RealTool.require("python3").run(folder, "helper.py", "finish", "old.xml", "new.xml", "salt");

        assertThat(folder.resolve("new.xml")).content().containsSubsequence("at-night", "<rule id=\"night\"", "target-role");
    }

    @Test
    void neverProducesACibThatPacemakerCorrupts() throws IOException {
        RealTool.require("cibadmin");
        RunnerFiles.copyPythonTo(folder);
        Files.writeString(folder.resolve("old.xml"), Comparison.withNodes(1));
        Files.writeString(folder.resolve("new.xml"), Comparison.withNodes(1).replace("<resources/>",
                "<resources><primitive id='web' class='lsb' type='web' description='&#252;&amp;x'/></resources>"));

        Outcome finished = RealTool.require("python3").run(folder, "helper.py", "finish", "old.xml", "new.xml", "salt");
        Outcome stored = RealTool.require("bash").run(folder, "-c", "CIB_file=new.xml cibadmin --query | xmllint --noout -");

        assertThat(finished.exit() == 0).as(finished.said()).isEqualTo(stored.exit() == 0);
        assertThat(finished.said()).doesNotContain("Traceback", "&x");
    }

    private ScriptRun scriptWithoutRunner() {
        Design design = Designs.cluster().nodes(1).property("stonith-enabled", "false").resource("web").design();
        String text = new PcsExporter().export(design, ExportOptions.DEFAULT.withBuild("cib").withRunner(FILE)).text();
        assertThat(text).doesNotContain("main() {");
        return new ScriptRun(folder, text);
    }

    @Test
    void isFoundBesideTheScriptFromAnyFolder() throws IOException {
        RealTool.require("pcs");
        scriptWithoutRunner();
        Files.writeString(folder.resolve(FILE), Runner.text());
        Path elsewhere = Files.createDirectory(folder.resolve("elsewhere"));

        Outcome outcome = new ScriptRun(elsewhere, """
                bash ../script.bash --offline cib.xml --plan; echo "status $?"
                bash ../script.bash --offline cib.xml""").run(Map.of());

        assertThat(outcome.exit()).as(outcome.said()).isZero();
        assertThat(outcome.output()).contains("status 3");
        assertThat(elsewhere.resolve("cib.xml")).content().contains("id=\"web\"");
    }

    @Test
    void isRefusedIfItIsMissingOrChanged() throws IOException {
        ScriptRun script = scriptWithoutRunner();
        Outcome missing = script.run(Map.of(), "--offline", "cib.xml");
        Files.writeString(folder.resolve(FILE), "touch ran\n" + Runner.text());
        Outcome changed = script.run(Map.of(), "--offline", "cib.xml");

        assertThat(List.of(missing.exit(), changed.exit())).containsOnly(1);
        assertThat(missing.error()).contains("cannot read the runner", FILE);
        assertThat(changed.error()).contains("has a wrong checksum", Runner.checksum());
        assertThat(List.of(folder.resolve("ran"), folder.resolve("cib.xml"))).noneMatch(Files::exists);
    }

    @Test
    void doesNothingOnItsOwn() {
        Outcome outcome = new ScriptRun(folder, Runner.text()).run(Map.of());

        assertThat(outcome.exit()).isEqualTo(2);
        assertThat(outcome.error()).contains("Run the script of a design instead.");
    }
}
