package org.quorate.export.pcs;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.Designs;
import org.quorate.RealTool;
import org.quorate.RealTool.Outcome;
import org.quorate.designfile.DesignFile;
import org.quorate.export.ExportOptions;
import org.quorate.export.crmsh.CrmshLoad;
import org.quorate.export.formats.Exporters;
import org.quorate.importing.Importer;
import org.quorate.importing.NamedText;
import org.quorate.model.ClusterElement;
import org.quorate.model.Components;
import org.quorate.model.Design;
import org.quorate.model.ElementId;
import org.quorate.model.FencingLevel;
import org.quorate.model.Foreign;
import org.quorate.model.Nv;
import org.quorate.model.NvSet;
import org.quorate.model.Primitive;
import org.quorate.model.RemoteNodeEntry;
import org.quorate.model.Tag;

/// A partial export says what it needs. Real tools run exactly its commands on the file `live.xml`.
class FragmentsTest {

    private static final Path CASES = Path.of("src/test/resources/cases");

    @TempDir
    private Path folder;

    @ParameterizedTest
    @ValueSource(strings = {"cib", "pcs", "crmsh"})
    void namesWhatMustBeInPlace(String format) throws Exception {
        Design design = read("changes/guest.yaml");

        assertThat(export(format, design, withNeeds(design, "wiki"))).contains("On g2: copy /etc/pacemaker/authkey", "pacemaker_remote",
                "restarts or moves", "port 3121", "Install ocf:heartbeat:VirtualDomain and ocf:heartbeat:Dummy").doesNotContain("On r2",
                        "Make sure", "SECRET");
        assertThat(export(format, design, withNeeds(design, "r2"))).contains("On r2: copy /etc/pacemaker/authkey", "can fence the node",
                format.equals("pcs") ? "read -rs SECRET_BMC_PASSWORD" : "Replace each QUORATE-SECRET placeholder");
        assertThat(export(format, design, ExportOptions.DEFAULT.withSelect(ids(design, "wiki-on-g2"))))
                .contains("Make sure that the cluster has wiki and g2.").doesNotContain("authkey");
        assertThat(export(format, design, ExportOptions.DEFAULT)).doesNotContain("Before you apply this");
    }

    @Test
    void selectedCommandsCanBeImportedAgain() throws Exception {
        Design design = read("changes/guest.yaml");
        String commands = export("pcs", design, withNeeds(design, "wiki"));

        Design imported = Importer.read(List.of(new NamedText("wiki.sh", commands)), false).design();

        assertThat(imported.topology().all(ClusterElement.class).map(ClusterElement::name)).contains("vm-g2", "wiki", "wiki-on-g2");
    }

    @ParameterizedTest
    @ValueSource(strings = {"cib", "pcs"})
    void addsAGuestBesideASharedConstraintAndCanBeRepeated(String format) throws Exception {
        Design design = read("changes/guest.yaml");
        start(read("changes/one-vm.yaml"));

        for (int run = 0; run < 2; run++) {
            assertApplies(format, design, withNeeds(design, "wiki"));

            assertThat(live()).isEqualTo(Comparison.exported(design, Map.of()));
        }
    }

    @Test
    void runningSelectedCommandsChangesOnlyTheGivenCopy() throws IOException {
        RealTool.require("pcs");
        start(Designs.cluster().nodes(2).design());
        String before = live();
        Files.writeString(folder.resolve("work.xml"), export("cib", Designs.cluster().nodes(2).resource("mine").design(),
                ExportOptions.DEFAULT));
        String commands = export("pcs", Designs.cluster().nodes(2).resource("web").design(), ExportOptions.DEFAULT.withSection(
                "resources"));

        Outcome outcome = new ScriptRun(folder, commands).run(Map.of("CIB_file", folder.resolve("live.xml").toString()));

        assertThat(outcome.exit()).as(outcome.said()).isZero();
        assertThat(folder.resolve("work.xml")).content().contains("id=\"mine\"", "id=\"web\"");
        assertThat(live()).isEqualTo(before);
    }

    @Test
    void mergesXmlWithObjectsThatPcsHasCreated() throws Exception {
        Design design = read("changes/guest.yaml");
        Files.writeString(folder.resolve("live.xml"), Comparison.withNodes(0));
        assertApplies("pcs", design, withNeeds(design, "wiki"));
        String built = live();

        assertApplies("cib", design, withNeeds(design, "wiki"));

        assertThat(live()).contains("vms-on-cluster-nodes").isEqualTo(built);
    }

    @Test
    void anExistingGroupOrTagGetsItsNewMembers() throws IOException {
        start(Designs.cluster().nodes(2).resource("a").resource("c").group("g", "a", "c").with(tag("a")).design());
        Design design = Designs.cluster().nodes(2).resource("a").resource("b").resource("c").group("g", "a", "b", "c").with(tag("a", "b"))
                .design();

        assertApplies("pcs", design, withNeeds(design, "t"));

        assertThat(live()).isEqualTo(Comparison.exported(design, Map.of()));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void anExistingVmBecomesAGuestNode(boolean asXml) throws IOException {
        Designs plain = Designs.cluster().nodes(2).resource("vm");
        Designs designs = asXml ? described(plain, "vm") : plain;
        start(designs.design());
        Design design = designs.meta("vm", "remote-node", "guest").design();

        assertApplies("pcs", design, withNeeds(design, "vm"));

        assertThat(live()).isEqualTo(Comparison.exported(design, Map.of()));
    }

    /// The cluster has the design, with another id for one element.
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            cib | a--b  | (<nvpair [^>]*id=)"[^"]*"(?= name="fake")
            cib | a--b  | (<op [^>]*id=)"[^"]*"
            cib | node1 | (<node [^>]*id=)"1"
            cib | node1 | (<nvpair [^>]*id=)"[^"]*"(?= name="room")
            cib | fence | (<fencing-level [^>]*id=)"[^"]*"
            pcs | far   | (<nvpair [^>]*id=)"[^"]*"(?= name="rack")
            """)
    void xmlIsNotMergedIfItWouldDuplicateAnElement(String format, String selected, String element) throws IOException {
        RemoteNodeEntry entry = new RemoteNodeEntry(Designs.id("entry"), "far", List.of(NvSet.of(Nv.of("rack", "b"))), List.of(),
                Foreign.NONE, Optional.empty());
        Design design = Designs.cluster().nodes(2).resource("a--b").param("a--b", "fake", "s3cret").operation("a--b", "monitor", "10s")
                .attribute("node1", "room", "a").remote("far").with(entry).fence("fence", "fence_ipmilan", "node1")
                .level("node1", 1, "fence").design();
        ExportOptions options = ExportOptions.DEFAULT.withSelect(design.topology().all(ClusterElement.class)
                .filter(each -> each.name().equals(selected) || each instanceof FencingLevel).map(ClusterElement::id).toList());
        start(design);
        assertApplies(format, design, options);
        Path live = folder.resolve("live.xml");
        String before = export("cib", design, ExportOptions.DEFAULT).replaceFirst(element, "$1\"other\"");
        Files.writeString(live, before);

        Outcome outcome = apply(format, design, options);

        assertThat(outcome.exit()).as(outcome.said()).isOne();
        assertThat(outcome.said()).containsAnyOf("Conflicts with: id=\"other\"", "would duplicate").doesNotContain("s3cret");
        assertThat(live).hasContent(before);
    }

    @Test
    void aCibFragmentAddsAMemberOnlyAtTheEndOfItsGroup() throws IOException {
        start(Designs.cluster().nodes(2).resource("a").resource("c").group("g", "a", "c").design());
        String before = live();
        Design inTheMiddle = Designs.cluster().nodes(2).resource("a").resource("b").resource("c").group("g", "a", "b", "c").design();
        Design atTheEnd = Designs.cluster().nodes(2).resource("a").resource("b").resource("c").group("g", "a", "c", "b").design();

        Outcome outcome = apply("cib", inTheMiddle, ExportOptions.DEFAULT.withSelect(ids(inTheMiddle, "b")));

        assertThat(outcome.exit()).isOne();
        assertThat(outcome.error()).startsWith("Not applied. Conflicts with: id=\"c\"");
        assertThat(live()).isEqualTo(before);
        assertApplies("cib", atTheEnd, ExportOptions.DEFAULT.withSelect(ids(atTheEnd, "b")));
        assertThat(live()).isEqualTo(Comparison.exported(atTheEnd, Map.of()));
    }

    @Test
    void aPcsSelectionAddsOnlyWhatIsMissingToAResourceInXml() throws IOException {
        start(clonedGroup("Stopped", "a"));
        Path live = folder.resolve("live.xml");
        Files.writeString(live, Files.readString(live).replace("a-instance_attributes", "other"));
        Design design = clonedGroup("Started", "a", "b");

        assertApplies("pcs", design, withNeeds(design, "all"));

        assertThat(live()).isEqualTo(Comparison.exported(clonedGroup("Stopped", "a", "b"), Map.of()));
    }

    private static Design clonedGroup(String role, String... members) {
        Designs designs = Designs.cluster().nodes(2);
        List.of(members).forEach(designs::resource);
        return described(designs, "a").param("a", "fake", "x").meta("a", "target-role", role).group("g", members).clone("all", "g")
                .design();
    }

    /// pcs cannot describe a resource, so it is written as XML.
    private static Designs described(Designs designs, String name) {
        return designs.change(Primitive.class, name, each -> Components.with(each, "description", Optional.of("d")));
    }

    @Test
    void aFencingLevelWithOtherDevicesStopsTheCommandsBeforeThePush() throws IOException {
        Designs earlier = Designs.cluster().nodes(2).fence("old", "fence_ipmilan", "node1").level("node1", 1, "old");
        Design design = Designs.cluster().nodes(2).resource("web").level("node1", 1, "old").fence("old", "fence_ipmilan", "node1").design();
        start(earlier.design());
        assertApplies("pcs", design, ExportOptions.DEFAULT.withSection("fencing-topology"));
        Files.writeString(folder.resolve("live.xml"), Files.readString(folder.resolve("live.xml")).replace("devices=\"old", "devices=\"x"));
        String before = live();

        Outcome outcome = apply("pcs", design, ExportOptions.DEFAULT.withSelect(List.copyOf(design.topology().elements().ids())));

        assertThat(outcome.exit()).isNotZero();
        assertThat(outcome.error()).contains("fencing level 1 of node1 differs from the design. Expected: devices=old",
                "Do not apply work.xml");
        assertThat(live()).isEqualTo(before);
    }

    @Test
    void loadingASelectedFencingLevelWithCrmshKeepsTheOthers() throws IOException {
        Designs designs = Designs.cluster().nodes(2).fence("one", "fence_ipmilan", "node1").fence("two", "fence_ipmilan", "node2")
                .level("node2", 1, "two");
        start(designs.design());
        Design design = designs.level("node1", 1, "one").design();
        ElementId added = design.topology().all(FencingLevel.class).toList().getLast().id();
        String text = export("crmsh", design, ExportOptions.DEFAULT.withSelect(List.of(added)));
        Files.writeString(folder.resolve("part.crm"), text);
        RealTool.require("crm");

        Outcome outcome = new ScriptRun(folder, CrmshLoad.command(text, "part.crm"))
                .run(Map.of("CIB_file", folder.resolve("live.xml").toString()));

        assertThat(outcome.exit()).as(outcome.said()).isZero();
        assertThat(live()).contains("devices=one", "devices=two");
    }

    @ParameterizedTest
    @ValueSource(strings = {"cib", "pcs"})
    void aSectionIsAppliedEvenIfTheClusterLacksIt(String format) throws IOException {
        start(Designs.cluster().nodes(2).resource("a").design());
        Design design = Designs.cluster().nodes(2).resource("a").with(tag("a")).design();

        assertApplies(format, design, ExportOptions.DEFAULT.withSection("tags"));

        assertThat(live()).isEqualTo(Comparison.exported(design, Map.of()));
    }

    @ParameterizedTest
    @ValueSource(strings = {"cib", "pcs"})
    void theDefaultsOfADesignReplaceThoseOfRhel(String format) throws Exception {
        Files.writeString(folder.resolve("live.xml"), Files.readString(CASES.resolve("upstream/new-rhel-cib.xml")));

        assertApplies(format, read("upstream/sticky.yaml"), ExportOptions.DEFAULT.withSection("rsc_defaults"));

        assertThat(live().lines().filter(line -> line.contains("resource-stickiness"))).singleElement().asString().contains("100");
    }

    private void assertApplies(String format, Design design, ExportOptions options) throws IOException {
        Outcome outcome = apply(format, design, options);
        assertThat(outcome.exit()).as(outcome.said()).isZero();
    }

    private Outcome apply(String format, Design design, ExportOptions options) throws IOException {
        RealTool.require("pcs");
        String text = export(format, design, options);
        Files.writeString(folder.resolve("THIS-FILE"), text);
        String commands = format.equals("pcs")
                ? "set -e\n" + text.replaceAll("(?m)^# {4}(?=.*before\\.xml)", "")
                : text.lines().toList().getLast().replaceAll("^<!-- | -->$", "");
        return new ScriptRun(folder, commands).run(Map.of("CIB_file", folder.resolve("live.xml").toString()));
    }

    private void start(Design design) throws IOException {
        Files.writeString(folder.resolve("live.xml"), export("cib", design, ExportOptions.DEFAULT));
    }

    private String live() throws IOException {
        return Comparison.built(Files.readString(folder.resolve("live.xml")));
    }

    private static String export(String format, Design design, ExportOptions options) {
        return Exporters.named(format).orElseThrow().export(design, options).text();
    }

    private static ExportOptions withNeeds(Design design, String name) {
        return ExportOptions.DEFAULT.withSelect(ids(design, name)).withNeeds(design.topology());
    }

    private static List<ElementId> ids(Design design, String name) {
        return List.of(design.topology().named(ClusterElement.class, name).orElseThrow().id());
    }

    private static Tag tag(String... members) {
        return new Tag(Designs.id("t"), "t", List.of(members), Foreign.NONE);
    }

    private static Design read(String name) throws Exception {
        return DesignFile.read(CASES.resolve(name)).design();
    }
}
