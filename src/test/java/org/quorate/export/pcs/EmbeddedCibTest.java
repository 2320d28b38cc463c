package org.quorate.export.pcs;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.quorate.Designs;
import org.quorate.RealTool;
import org.quorate.RealTool.Outcome;
import org.quorate.export.DesignsToExport;
import org.quorate.export.ExportOptions;
import org.quorate.export.ExportResult;
import org.quorate.finding.UnusableFileException;
import org.quorate.model.Design;

/// `--build cib` gives the plan and the configuration that the pcs commands give.
class EmbeddedCibTest {
    private static final ExportOptions FROM_CIB = ExportOptions.DEFAULT.withBuild("cib");
    private static final String SECRET = "s3cret&<\"' `$(x)";

    @TempDir
    private Path folder;

    private ScriptRun script(Design design, ExportOptions options) {
        return new ScriptRun(folder, new PcsExporter().export(design, options).text());
    }

    private static Designs unfenced() {
        return Designs.cluster().nodes(2).property("stonith-enabled", "false");
    }

    private void assertSamePlan(Design design) throws IOException {
        Map<String, String> secrets = new HashMap<>();
        new PcsExporter().plan(design).secrets().names().forEach(name -> secrets.put(name, SECRET));
        Outcome byPcs = script(design, ExportOptions.DEFAULT).withPcsLoaded(secrets, "--offline", "pcs.xml");
        Outcome fromCib = script(design, FROM_CIB).run(secrets, "--offline", "cib.xml");

        assertThat(fromCib.exit()).as(fromCib.said()).isEqualTo(byPcs.exit());
        assertThat(plan(fromCib)).isEqualTo(plan(byPcs));
        if (byPcs.exit() == 0) {
            assertThat(script(design, FROM_CIB).run(secrets, "--offline", "pcs.xml", "--plan").output()).startsWith("Nothing to do");
        }
    }

    private static List<String> plan(Outcome outcome) {
        return outcome.output().lines().filter(line -> !line.startsWith("The configuration is in") && !line.startsWith("Not installed"))
                .toList();
    }

    @BeforeAll
    static void requireTools() {
        RealTool.require("pcs");
    }

    /// pcs adds `provides=unfencing` to a device of fence_scsi by itself.
    @Test
    void hasThePlanAndTheCodeOfThePcsCommands() throws IOException {
        assertSamePlan(GuardedScriptTest.small().fence("disks", "fence_scsi", "node1").operation("disks", "monitor", "60s")
                .resourceDefault("resource-stickiness", "1").level("node1", 1, "fence-node1").order("vm1", "web").design());
        assertThat(folder.resolve("cib.xml")).content().contains("value=\"unfencing\"");
    }

    /// pcs refuses the faulty sample, but does not check an embedded CIB.
    static Stream<String> acceptedByPcs() throws IOException {
        return DesignsToExport.names().filter(name -> !name.equals(DesignsToExport.FAULTY));
    }

    @Tag("full")
    @ParameterizedTest
    @MethodSource("acceptedByPcs")
    void alwaysHas(String name) throws IOException, UnusableFileException {
        assertSamePlan(DesignsToExport.named(name));
    }

    @Test
    void namesWhatPcsWouldRefuse() throws IOException, UnusableFileException {
        ExportResult result = new PcsExporter().export(DesignsToExport.named(DesignsToExport.FAULTY), FROM_CIB);

        String refusal = "pcs would refuse db: the guest node db has the name of a resource; rename one of them.";
        assertThat(result.warnings()).contains(refusal);
        assertThat(result.text()).contains(refusal);
    }

    @Test
    void fillsInSecretsAndKeepsTextAsText() throws IOException {
        Design design = unfenced().resource("web").param("web", "fake", "$(touch hacked)'\"\\ x=QUORATE-SECRET(bmc);\u202e").design();
        ScriptRun script = script(design, FROM_CIB);

        assertThat(script.run(Map.of(), "--offline", "cib.xml").error()).contains("SECRET_BMC is not set");
        Outcome outcome = script.run(Map.of("SECRET_BMC", SECRET), "--offline", "cib.xml");

        assertThat(outcome.exit()).as(outcome.said()).isZero();
        assertThat(outcome.said()).doesNotContain("s3cret");
        assertThat(Comparison.built(Files.readString(folder.resolve("cib.xml"))))
                .isEqualTo(Comparison.exported(design, Map.of("bmc", SECRET)));
        assertThat(script.script()).content().contains("pcs does not check parameters in this mode").doesNotContain("\u202e");
        assertThat(folder.resolve("hacked")).doesNotExist();
    }

    @Test
    void keepsTheSchemaOfAnOlderClusterAndItsNamesOfRoles() throws IOException {
        Files.writeString(folder.resolve("cib.xml"), Comparison.withNodes(2).replace("pacemaker-3.7", "pacemaker-3.5"));
        Design design = unfenced().resource("db", "ocf:pacemaker:Stateful").operation("db", "monitor", "10s", "role", "Promoted")
                .clone("db-clone", "db").meta("db-clone", "promotable", "true").design();

        Outcome outcome = script(design, FROM_CIB).run(Map.of(), "--offline", "cib.xml");

        assertThat(outcome.exit()).as(outcome.said()).isZero();
        assertThat(folder.resolve("cib.xml")).content().contains("pacemaker-3.5", "role=\"Master\"");
    }

    @Test
    void upgradesTheSchemaIfTheConfigurationNeedsIt() throws IOException {
        Files.writeString(folder.resolve("cib.xml"), Comparison.withNodes(2).replace("pacemaker-3.7", "pacemaker-3.2"));
        Design design = unfenced().resource("db", "ocf:pacemaker:Stateful")
                .operation("db", "monitor", "10s", "role", "Promoted", "on-fail", "demote").clone("db-clone", "db")
                .meta("db-clone", "promotable", "true").design();

        Outcome outcome = script(design, FROM_CIB).run(Map.of(), "--offline", "cib.xml");

        assertThat(outcome.exit()).as(outcome.said()).isZero();
        assertThat(folder.resolve("cib.xml")).content().contains("on-fail=\"demote\"").doesNotContain("pacemaker-3.2");
    }

    @Test
    void stopsAtAConfigurationThatNoSchemaAccepts() {
        Design design = unfenced().resource("web").operation("web", "monitor", "10s", "on-fail", "panic").design();

        Outcome outcome = script(design, FROM_CIB).run(Map.of(), "--offline", "cib.xml");

        assertThat(outcome.exit()).isEqualTo(1);
        assertThat(outcome.error()).contains("Stopped at: loading the embedded CIB. Nothing has been changed.");
        assertThat(folder.resolve("cib.xml")).doesNotExist();
    }

    @Test
    void describesConstraintsAndCountsByKind() {
        Designs before = unfenced().resource("web").resource("db").location("web", "node1", "-INFINITY").colocation("web", "db", "INFINITY")
                .order("db", "web");
        Outcome first = script(before.design(), FROM_CIB).run(Map.of(), "--offline", "cib.xml");
        Outcome second = script(unfenced().resource("web").resource("db").location("web", "node1", "5").design(), FROM_CIB).run(Map.of(),
                "--offline", "cib.xml");

        assertThat(first.output()).contains("web avoids node1 (score=-INFINITY)", "web runs with db (score=INFINITY)",
                "start db, then start web",
                "To add: cluster properties, 2 resources, 1 location constraint, 1 colocation constraint, 1 ordering constraint\n")
                .doesNotContain("rsc:");
        assertThat(second.output()).contains("      - web avoids node1 (score=-INFINITY)\n      + web prefers node1 (score=5)\n",
                "To change: 1 location constraint\nTo remove: 1 colocation constraint, 1 ordering constraint\n");
        assertThat(second.error()).contains("There is no terminal to ask");
    }

    @Test
    void leadsFromLinesToElements() {
        ExportResult result = new PcsExporter().export(GuardedScriptTest.small().design(), FROM_CIB);

        assertThat(result.origins()).filteredOn(origin -> origin.elements().contains(Designs.id("web"))).singleElement().satisfies(
                origin -> assertThat(result.text().lines().toList().get(origin.firstLine() - 1)).contains("<primitive", "id=\"web\""));
    }
}
