package org.quorate.export.crmsh;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.Designs;
import org.quorate.ProofSize;
import org.quorate.RandomShop;
import org.quorate.RealTool;
import org.quorate.blueprint.Blueprint;
import org.quorate.blueprint.Blueprints;
import org.quorate.designfile.DesignFile;
import org.quorate.export.DesignsToExport;
import org.quorate.export.ExportOptions;
import org.quorate.export.ExportResult;
import org.quorate.export.cib.CibExporter;
import org.quorate.fencing.SbdDefaults;
import org.quorate.finding.LeftOut;
import org.quorate.finding.UnusableFileException;
import org.quorate.importing.Importer;
import org.quorate.importing.NamedText;
import org.quorate.model.Design;
import org.quorate.model.edit.Changes;

/// The real crmsh makes of the text what the CIB export says.
class CrmshExporterTest {

    @TempDir
    private Path folder;

    private static Design example(String name) throws IOException, UnusableFileException {
        return Importer
                .read(List.of(new NamedText(name, Files.readString(Path.of("src/test/resources/cib-examples", name + ".xml")))), true)
                .design();
    }

    @ParameterizedTest
    @ValueSource(strings = {"two-node-qdevice", "three-node-remotes-guests", "stretched-two-site", "scale-out-16-64-64"})
    void loadsASample(String name) throws IOException, UnusableFileException {
        Design design = DesignFile.read(Path.of("samples", name + ".yaml")).design();
        assertThat(new CrmshExporter().export(design, ExportOptions.DEFAULT).text()).doesNotContain("xml <");
        assertLoads(design);
    }

    @ParameterizedTest
    @ValueSource(strings = {"01-fencing-levels", "03-groups-clones", "05-constraints", "06-utilization", "07-tags-acls-alerts",
            "08-defaults-rules", "09-crmsh-lab", "10-legacy-master"})
    void loadsAnImport(String name) throws IOException, UnusableFileException {
        assertLoads(example(name));
    }

    @Test
    @Tag("full")
    void loadsWhatIsThere() throws IOException, UnusableFileException {
        for (int seed = 1; seed <= ProofSize.CURRENT.of(12); seed++) {
            assertLoads(RandomShop.of(seed));
        }
    }

    /// Bundles are those of docker here, since crmsh 4.4 knows no others.
    @Tag("full")
    @ParameterizedTest
    @MethodSource(DesignsToExport.ALL)
    void loadsEveryDesign(String name) throws IOException, UnusableFileException {
        Design design = DesignsToExport.named(name);
        String cib = new CibExporter().export(design, ExportOptions.DEFAULT).text();
        assertLoads(cib.contains("<podman ")
                ? Importer.read(List.of(new NamedText("cib.xml", cib.replace("<podman ", "<docker "))), true).design() : design);
    }

    /// Pacemaker must find the same values as in the design, once the listed commands have restored the scores that crmsh drops.
    @ParameterizedTest
    @CsvSource({"10, 1, 1000", "-5, 0, 1"})
    void scoredDefaultsKeepTheirPrecedence(String first, String second, String stickiness) throws IOException, UnusableFileException {
        String set =
                "<meta_attributes id='%1$s' score='%2$s'><nvpair id='%1$s-s' name='resource-stickiness' value='%3$s'/></meta_attributes>";
        String cib = "<cib validate-with='pacemaker-3.7' epoch='1' num_updates='0' admin_epoch='0'><configuration><crm_config/><nodes/>"
                + "<resources><primitive id='web' class='ocf' provider='pacemaker' type='Dummy'/></resources><constraints/><rsc_defaults>"
                + set.formatted("site", first, 1000) + set.formatted("base", second, 1) + "</rsc_defaults></configuration><status/></cib>";
        Files.writeString(folder.resolve("design.xml"), cib);
        assertLoads(Importer.read(List.of(new NamedText("cib.xml", cib)), true).design());

        for (String file : List.of("design.xml", "cib.xml")) {
            assertThat(RealTool.require("bash").run(folder, "-c", "CIB_file=" + file + " crm_resource -r web --meta -g resource-stickiness")
                    .output().strip()).as(file).isEqualTo(stickiness);
        }
    }

    @Test
    void loadsNamesThatAreInvalidInIds() throws IOException, UnusableFileException {
        Blueprints all = Blueprints.load(List.of());
        assertLoads(all.combine(all.named(Blueprint.Kind.WORKLOAD, "hana-scale-up"), Optional.of("azure"))
                .create(Map.of("distribution", "sles-15")).design());
    }

    @ParameterizedTest
    @CsvSource({"stonith-watchdog-timeout, 10s, 10", "fencing-watchdog-timeout, 2min, 120", "stonith-watchdog-timeout, 10500ms, 11",
            "stonith-watchdog-timeout, -5s, -1"})
    void theWatchdogTimeoutIsInWholeSeconds(String name, String value, String written) {
        Design design = Designs.cluster().nodes(3).property(name, value).design();

        assertThat(new CrmshExporter().export(design, ExportOptions.DEFAULT).text()).contains(name + "=" + written + "\n");
    }

    @ParameterizedTest
    @CsvSource({"10s, 0", "9s, 1"})
    void aWatchdogTimeoutBelowTwiceThatOfSbdIsRefused(String value, int warnings) {
        Design design = Changes.cluster(Designs.cluster().nodes(3).property("stonith-watchdog-timeout", value).design(),
                cluster -> cluster.withSbd(Optional.of(SbdDefaults.diskless(SbdDefaults.initial(), 5))));

        assertThat(new CrmshExporter().export(design, ExportOptions.DEFAULT).warnings()).hasSize(warnings);
    }

    @Test
    void aDisabledWatchdogTimeoutIsOmittedAndReported() {
        Design design = Designs.cluster().nodes(3).property("stonith-enabled", "true").property("stonith-watchdog-timeout", "0").design();

        ExportResult result = new CrmshExporter().export(design, ExportOptions.DEFAULT);

        assertThat(result.text()).contains("stonith-enabled=true").doesNotContain("watchdog-timeout");
        assertThat(result.leftOut()).filteredOn(left -> left.message().contains("stonith-watchdog-timeout")).hasSize(1);
    }

    @Test
    void textStaysText() throws IOException, UnusableFileException {
        Designs odd = Designs.cluster().nodes(1).property("stonith-enabled", "false");
        List<String> values =
                List.of("it's \"x\"", "$(touch hacked) `id`", "a\\b", "# no comment", "<&>", "ü €", "-x", "a=b c", "{{ x }}", "%s;|",
                        "two  spaces", "ü   three");
        for (int i = 0; i < values.size(); i++) {
            odd.resource("r" + i).param("r" + i, "fake", values.get(i));
        }
        assertLoads(odd.design());
        assertThat(folder.resolve("hacked")).doesNotExist();
    }

    @Test
    void namesWhatCrmshCannotRead() throws IOException, UnusableFileException {
        ExportResult result = new CrmshExporter().export(example("04-bundles"), ExportOptions.DEFAULT);
        ExportResult odd = new CrmshExporter().export(
                Designs.cluster().resource("a").param("a", "fake", "x\\").resource("b").order("a", "b").design(), ExportOptions.DEFAULT);
        assertThat(odd.text().lines().filter(line -> !line.matches("#.*|do-not-load .*|"))).containsExactly(
                "primitive b ocf:heartbeat:Dummy");
        assertThat(odd.leftOut()).hasSize(2);
        assertThat(result.leftOut()).extracting(LeftOut::message)
                .anyMatch(message -> message.endsWith("crmsh 4.4 supports only docker bundles."));
    }

    /// Each object has the text in another place. What crmsh cannot read is omitted and named, but a description is only changed.
    @ParameterizedTest
    @ValueSource(strings = {"it's&#10;here", "it's", "a&quot;b", "a\\", "'a'&#9;b&#13;c"})
    void noTextMakesTheLoadFail(String text) throws IOException, UnusableFileException {
        String cib = """
                <cib validate-with="pacemaker-3.7" epoch="1" num_updates="0" admin_epoch="0"><configuration><crm_config/>
                <nodes><node id="1" uname="n" description="%1$s"/></nodes><resources>
                <primitive id="fence" class="stonith" type="fence_virsh"/>
                <group id="g" description="%1$s"><primitive id="a" %2$s description="%1$s">
                  <operations><op id="o" name="monitor" interval="9" description="%1$s"/></operations></primitive></group>
                <primitive id="value" %2$s><instance_attributes id="s1"><nvpair id="p1" name="fake" value="%1$s"/></instance_attributes>
                </primitive>
                <primitive id="name" %2$s><meta_attributes id="s2"><nvpair id="p2" name="%1$s" value="x"/></meta_attributes></primitive>
                </resources><constraints>
                <rsc_location id="pattern" rsc-pattern="%1$s" node="n" score="1"/><rsc_location id="node" rsc="g" node="%1$s" score="1"/>
                <rsc_location id="rule" rsc="g"><rule id="r" score="1"><expression id="e" attribute="x" operation="eq" value="%1$s"/></rule>
                </rsc_location><rsc_ticket id="ticket" rsc="g" ticket="%1$s"/></constraints>
                <fencing-topology><fencing-level id="l1" index="1" devices="fence" target="n"/>
                <fencing-level id="l2" index="2" devices="fence" target-attribute="room" target-value="%1$s"/></fencing-topology>
                <acls><acl_role id="role" description="%1$s"><acl_permission id="read" kind="read" xpath="/cib" description="%1$s"/>
                </acl_role></acls>
                <alerts><alert id="alert" path="/bin/true" description="%1$s"/><alert id="path" path="/%1$s"/></alerts>
                </configuration><status/></cib>
                """.formatted(text, "class='ocf' provider='pacemaker' type='Dummy'");
        Design design = Importer.read(List.of(new NamedText("cib.xml", cib)), true).design();
        ExportResult result = new CrmshExporter().export(design, ExportOptions.DEFAULT);
        Files.writeString(folder.resolve("design.crm"), result.text());
        RealTool.requireAsRoot("crm");

        RealTool.Outcome outcome = RealTool.require("bash").run(folder, "-c",
                "cibadmin --empty >cib.xml; export HOME=$PWD LC_ALL=C.UTF-8 CIB_file=$PWD/cib.xml; "
                        + CrmshLoad.command(result.text(), "design.crm"));

        assertThat(outcome.exit()).as(result.text() + outcome.said()).isZero();
        String loaded = Files.readString(folder.resolve("cib.xml"));
        assertThat(loaded).contains("id=\"g\"", "id=\"role\"", "id=\"alert\"", "target=\"n\"");
        for (String id : List.of("value", "name", "pattern", "node", "rule", "ticket", "l2", "path")) {
            boolean isReported = result.leftOut().stream().anyMatch(left -> left.isLoss() && left.message().startsWith(id + ":"));
            assertThat(loaded.contains("id=\"" + id + "\"")).as(id).isNotEqualTo(isReported);
        }
    }

    private void assertLoads(Design design) throws IOException, UnusableFileException {
        CrmshLoad.assertLoads(design, folder);
    }
}
