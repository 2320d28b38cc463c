package org.quorate.importing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.Designs;
import org.quorate.RandomShop;
import org.quorate.RealTool;
import org.quorate.analysis.Facts;
import org.quorate.analysis.unknown.Gap;
import org.quorate.cib.XmlElement;
import org.quorate.cib.XmlText;
import org.quorate.designfile.DesignFile;
import org.quorate.designfile.DesignText;
import org.quorate.designfile.yaml.Comments;
import org.quorate.export.ExportOptions;
import org.quorate.export.ansible.AnsibleExporter;
import org.quorate.export.change.Differences;
import org.quorate.export.cib.CibExporter;
import org.quorate.finding.FileProblem;
import org.quorate.finding.UnusableFileException;
import org.quorate.importing.source.Source;
import org.quorate.model.Cluster;
import org.quorate.model.ClusterNode;
import org.quorate.model.Design;
import org.quorate.model.Element;
import org.quorate.model.Nv;
import org.quorate.model.NvSet;
import org.quorate.model.Primitive;
import org.quorate.model.Sbd;
import org.quorate.model.Topology;
import org.quorate.model.Unmodelled;

/// What a tool prints of a CIB gives the same design as the CIB, in all that the print can say.
class ListingTest {

    private static final Path TEXTS = Path.of("src/test/resources/forms/text");

    /// what the tools do not print, by the names of the files
    private static final Map<String, List<String>> UNSAID = Map.of(
            ".*crm.*", List.of(
                    "other .* > = passw\\S* @value = .* and not QUORATE-SECRET.*",
                    // cibadmin writes a line break within a value as two characters
                    "(?s)other .* @value = first line\nsecond line and not .*"),
            ".*pcs.*", List.of(
                    "lost > nodes > node \\S+ > (instance_attributes|utilization).*",
                    "lost > acls.*",
                    "(?s)other .* @value = first line\nsecond line and not .*",
                    // all sets but the first
                    "lost > crm_config > cluster_property_set 2.*",
                    "lost > resources > .* > instance_attributes 2.*",
                    "lost > resources > .* > op .* @description.*",
                    "lost > constraints > rsc_location l-set.*"),
            ".*json", List.of("lost > acls.*", "lost > crm_config > cluster_property_set 2.*",
                    "(?s)other .* @value = first line\nsecond line and not .*"),
            // these merge the sets
            ".*pcs-(0.9|0.10|0.11.5).*", List.of(
                    "more > crm_config > cluster_property_set > = batch-limit.*",
                    "other .* = workdir @value = a=b and not /tmp"),
            ".*pcs-(0.9|0.10.12).*", List.of("lost > resources > .* > utilization.*", "lost > resources > template .*"),
            ".*pcs-0.9.*", List.of("lost > resources > .* > podman.*", "lost > tags.*", "(lost|more|other) > (rsc|op)_defaults.*"),
            // these print it as a newer schema has it
            "10-legacy.*pcs-0.1.*", List.of("(lost > resources > master|more > resources > clone) ms-db.*",
                    "other > constraints > .* @role = Master and not Promoted"));

    static Stream<Path> texts() throws IOException {
        try (Stream<Path> files = Files.list(TEXTS)) {
            return files.filter(file -> file.toString().endsWith(".txt")).sorted().toList().stream();
        }
    }

    @ParameterizedTest
    @MethodSource("texts")
    void givesTheSameDesignAsItsCib(Path text) throws Exception {
        Path cib = original(text.getFileName().toString().replaceFirst("\\..*", ""));
        XmlElement before = throughADesign(cib);

        assertThat(CibValues.difference(before, throughADesign(text))).filteredOn(line -> !isUnsayable(text.getFileName().toString(), line))
                .isEmpty();
        assertThat(kept(cib)).containsAll(kept(text).stream().filter(kept -> !text.toString().contains("pcs-0.9")).toList());
    }

    private static Path original(String name) {
        Path local = TEXTS.resolve(name + ".xml");
        return Files.exists(local) ? local : Path.of("src/test/resources/cib-examples", name + ".xml");
    }

    /// The names of what a design has no type for.
    private static List<String> kept(Path file) throws IOException, UnusableFileException {
        return Importer.read(Source.read(file.toString()).files(), true).design().topology().all(Unmodelled.class).map(Unmodelled::name)
                .sorted().toList();
    }

    @ParameterizedTest
    @ValueSource(strings = {"01-fencing-levels", "04-bundles", "09-crmsh-lab", "12-odd-values", "13-sets"})
    void theDocumentsOfPcsAreOneCluster(String name) throws Exception {
        List<Path> documents;
        try (Stream<Path> files = Files.list(TEXTS.resolveSibling("export/json"))) {
            documents = files.filter(file -> file.getFileName().toString().startsWith(name)).sorted().toList();
        }
        StringBuilder text = new StringBuilder();
        for (Path document : documents) {
            text.append(Files.readString(document)).append('\n');
        }

        assertThat(difference(throughADesign(original(name)), text.toString(), name + ".json")).isEmpty();
    }

    /// What the role has no variables for stands in a task beside them.
    @ParameterizedTest
    @ValueSource(strings = {"two-node-qdevice", "stretched-two-site"})
    void theVariablesOfARoleAreTheClusterThatTheyWereWrittenFrom(String sample) throws Exception {
        Design design = DesignFile.read(Path.of("samples", sample + ".yaml")).design();
        NamedText playbook = new NamedText("playbook.yaml", new AnsibleExporter().export(design, ExportOptions.DEFAULT).text());
        Design read = Importer.read(List.of(playbook), false).design();

        // the names of secrets are those of its templates
        assertThat(CibValues.difference(cib(design), cib(read)))
                .filteredOn(line -> !line.contains("stonith-watchdog-timeout") && !line.contains("= password @value"))
                .allMatch(line -> line.endsWith("QUORATE-SECRET(pdu-community) and not QUORATE-SECRET(secret_pdu_community)"));
        assertThat(read.topology().all(ClusterNode.class).map(ClusterNode::addresses))
                .containsExactlyElementsOf(design.topology().all(ClusterNode.class).map(ClusterNode::addresses).toList());
    }

    /// Whether it is something that the tool does not print.
    private static boolean isUnsayable(String file, String difference) {
        return UNSAID.entrySet().stream().filter(entry -> file.matches(entry.getKey())).flatMap(entry -> entry.getValue().stream())
                .anyMatch(difference::matches);
    }

    private static XmlElement throughADesign(Path file) throws IOException, UnusableFileException {
        return cib(Importer.read(Source.read(file.toString()).files(), true).design());
    }

    static XmlElement cib(Design design) {
        try {
            return XmlText.parse(new CibExporter().export(design, ExportOptions.DEFAULT).text());
        } catch (UnusableFileException defect) {
            throw new IllegalStateException(defect);
        }
    }

    @Test
    void aLineThatIsNotUnderstoodIsAnErrorUnlessThatMayBe() throws Exception {
        NamedText listing = new NamedText("shop.txt", """
                Resources:
                  Resource: b (class=ocf provider=heartbeat type=Dummy)
                    Colour: red
                  Resource: a (class=ocf provider=heartbeat type=Dummy)
                """);

        assertThatThrownBy(() -> Importer.read(List.of(listing), false))
                .hasMessage("shop.txt: Line 3: Cannot parse this text: Colour: red.");
        Imported partly = Importer.read(List.of(listing), false, true);
        assertThat(partly.design().topology().all(Primitive.class)).extracting(Primitive::name).containsExactly("a");
        assertThat(partly.problems()).extracting(FileProblem::toString).contains("Line 3: Cannot parse this text: Colour: red.");
    }

    @ParameterizedTest
    @ValueSource(strings = {"Fencing Levels:\n  Target (attribute): foo\n    Level 1 - x\n",
            "Colocation Constraints:\n  Resource Sets:\n    set a (id:\n"})
    void whatIsCutOffIsNotUnderstood(String text) {
        assertThatThrownBy(() -> Importer.read(List.of(new NamedText("cut", text)), false)).isInstanceOf(UnusableFileException.class)
                .hasMessageContaining("Cannot parse this text: ");
    }

    @Test
    void aRuleWithThousandsOfBracketsIsNotUnderstood() {
        String text = "ha_cluster_constraints_location:\n  - resource: {id: p}\n    rule: " + "(".repeat(20_000) + "\n";

        assertThatThrownBy(() -> Importer.read(List.of(new NamedText("rule.yaml", text)), false)).isInstanceOf(UnusableFileException.class)
                .hasMessageContaining("its rule is not a valid expression (more than 500 brackets)");
    }

    @ParameterizedTest
    @ValueSource(strings = {"primitive p :\n", "primitive p Dummy op monitor $id\n"})
    void whatHasNoNameIsKept(String text) throws Exception {
        assertThat(Importer.read(List.of(new NamedText("cut", text)), false).design().topology().elements()).extracting(Element::name)
                .contains("p");
    }

    @Test
    void defaultsOfOperationsAloneAreKnownByTheIdsOfPcs() throws Exception {
        NamedText json = new NamedText("op.json", """
                {"instance_attributes": [], "meta_attributes": [{"id": "op_defaults-meta_attributes", "options": {}, "rule": null,
                  "nvpairs": [{"id": "op_defaults-meta_attributes-timeout", "name": "timeout", "value": "90s"}]}]}
                """);

        Cluster cluster = Importer.read(List.of(json), false).design().topology().cluster();
        assertThat(cluster.operationDefaults()).flatExtracting(NvSet::pairs).extracting(Nv::name).containsExactly("timeout");
        assertThat(cluster.resourceDefaults()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|',
            value = {"group g gone p | 3 | g has the member gone, but no primitive has that name. Define the member first.",
                    "group g p g | 3 | g is a member of itself.",
                    "group g h p\\ngroup h g | 3 | g has the member h, but no primitive has that name. Define the member first."})
    void aMemberThatCannotBeOneIsAnErrorAndTheOthersStay(String groups, int line, String message) throws Exception {
        NamedText listing = new NamedText("shop.txt", "node a\nprimitive p Dummy\n" + groups.replace("\\n", "\n") + "\n");

        assertThatThrownBy(() -> Importer.read(List.of(listing), false)).hasMessage("shop.txt: Line %d: %s".formatted(line, message));
        assertThat(Importer.read(List.of(listing), false, true).design().topology().named(Primitive.class, "p")).isPresent();
    }

    @Test
    void aValueOfCrmshMayBeLong() throws Exception {
        String value = "x y".repeat(10_000);
        NamedText listing = new NamedText("shop.txt", "primitive p Dummy params state=\"%s\" fake=\"a \\\"b\\\" c\\\"\n".formatted(value));

        Primitive read = Importer.read(List.of(listing), false).design().topology().named(Primitive.class, "p").orElseThrow();
        assertThat(read.instanceAttributes().getFirst().pairs()).containsExactly(Nv.of("state", value), Nv.of("fake", "a \"b\" c\\"));
    }

    @Test
    void corosyncConfHasTheIdsOfTheNodes() throws Exception {
        NamedText listing = new NamedText("shop.txt", "node a\nnode b\nprimitive p Dummy\n");
        NamedText conf = new NamedText("corosync.conf",
                """
                        totem {
                        }
                        nodelist {
                          node {
                            name: a
                            nodeid: 7
                          }
                          node {
                            name: b
                            nodeid: 1
                          }
                        }
                        """);

        assertThat(Importer.read(List.of(listing, conf), false).design().topology().all(ClusterNode.class))
                .extracting(node -> node.nodeId().orElse("")).containsExactly("7", "1");
    }

    /// pcs stops with a traceback at a template.
    static Stream<XmlElement> cibsForPcs() {
        return LongStream.range(1, 100).mapToObj(seed -> cib(RandomShop.of(seed))).filter(
                cib -> cib.all().noneMatch(element -> element.name().equals("template"))).limit(3);
    }

    @ParameterizedTest
    @MethodSource("cibsForPcs")
    void pcsPrintsWhatComesBack(XmlElement before, @TempDir Path folder) throws Exception {
        RealTool pcs = RealTool.require("pcs");
        Files.writeString(folder.resolve("cib.xml"), XmlText.of(before));

        RealTool.Outcome printed = pcs.run(folder, "-f", "cib.xml", "config");

        assertThat(printed.exit()).as(printed.said()).isZero();
        assertThat(difference(before, printed.output(), "random.pcs-0.11.5")).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void crmshPrintsWhatComesBack(long seed, @TempDir Path folder) throws Exception {
        RealTool.requireAsRoot("crm");
        XmlElement before = cib(RandomShop.of(seed));
        Files.writeString(folder.resolve("cib.xml"), XmlText.of(before));
        // crm keeps logs and caches in the home folder
        String printed = RealTool.require("env").run(folder, "CIB_file=cib.xml", "HOME=" + folder, "crm", "configure", "show").output();

        assertThat(difference(before, printed, "random.crm")).isEmpty();
    }

    private static List<String> difference(XmlElement before, String printed, String kind) throws IOException, UnusableFileException {
        List<NamedText> files = Source.read(kind, new ByteArrayInputStream(printed.getBytes(StandardCharsets.UTF_8))).files();
        return CibValues.difference(before, cib(Importer.read(files, true).design())).stream().filter(line -> !isUnsayable(kind, line))
                .toList();
    }

    @ParameterizedTest
    @ValueSource(strings = {"06-utilization.pcs-0.11.11", "07-tags-acls-alerts.pcs-0.11.11", "08-defaults-rules.pcs-0.12.3",
            "02-remote-guest.pcs-0.11.5", "01-fencing-levels.crm-4.4.1", "01-fencing-levels.pcs-0.11.5", "05-constraints.pcs-0.11.5"})
    void whatAListingCannotSayIsNoDrift(String name) throws Exception {
        Design design = Importer.read(Source.read(original(name.replaceFirst("\\..*", "")).toString()).files(), false).design();
        Imported listed = Importer.read(Source.read(TEXTS.resolve(name + ".txt").toString()).files(), false);

        assertThat(Differences.between(design, Importer.drifted(design, listed))).isEmpty();
    }

    @Test
    void theOutputOfOneCommandLeavesTheRestOfADesign() throws Exception {
        Design design = Designs.cluster().nodes(2).property("batch-limit", "3").fence("f", "fence_ipmilan").resource("old").design();
        Imported part = Importer.read(List.of(new NamedText("part", "Resource: new (class=ocf provider=heartbeat type=Dummy)\n")), false);

        assertThat(Importer.into(design, part).changes()).containsExactly("Resource new is new.", "Resource old was removed.");
    }

    @Test
    void theOutputsOfSeveralCommandsMayBeInSeveralFiles() throws Exception {
        NamedText resources = new NamedText("resources", "Resource: a (class=ocf provider=heartbeat type=Dummy)\n");
        NamedText properties = new NamedText("properties", "Cluster Properties:\n batch-limit: 3\n nonsense\n");

        assertThat(Clusters.of(List.of(resources, properties))).hasSize(1);
        assertThatThrownBy(() -> Importer.read(List.of(resources, properties), false)).hasMessageStartingWith("properties: Line 3: ");
        Topology topology = Importer.read(List.of(resources, properties), false, true).design().topology();
        assertThat(topology.cluster().property("batch-limit")).contains("3");
        assertThat(topology.all(Primitive.class)).hasSize(1);
    }

    @ParameterizedTest
    @ValueSource(strings = {"text", "json"})
    void pcsClusterConfigSaysWhatCorosyncConfDoes(String format, @TempDir Path folder) throws Exception {
        NamedText conf = Source.read("src/test/resources/forms/archives/backup.tar.bz2").files().getLast();
        Files.writeString(folder.resolve("conf"), conf.text());
        String printed =
                RealTool.require("pcs").run(folder, "cluster", "config", "--corosync_conf=conf", "--output-format=" + format).output();

        Topology real = Importer.read(List.of(conf), false).design().topology();
        Topology read = Importer.read(List.of(new NamedText("printed", printed)), false).design().topology();
        assertThat(read.elements()).containsExactlyElementsOf(real.elements());
        assertThat(read.cluster().corosync()).usingRecursiveComparison().ignoringFields("layout", "logging")
                .isEqualTo(real.cluster().corosync());
    }

    @Test
    void aNullInTheJsonOfPcsIsNoValue() throws Exception {
        NamedText json = new NamedText("cluster.json", """
                {"cluster_name": "shop", "cluster_uuid": null, "transport": "KNET", "totem_options": {"token": null}, "quorum_device": null,
                 "nodes": [{"name": "a", "nodeid": "1", "addrs": [{"addr": "10.0.0.1", "link": "0", "type": "IPv4"}]}]}
                """);

        String saved = DesignText.print(Importer.read(List.of(json), false).design(), Comments.NONE);
        assertThat(saved).contains("shop", "10.0.0.1").doesNotContain("null", "uuid", "token");
    }

    @Test
    void pcsConfigHasTheQuorumDevice() throws Exception {
        Imported imported = Importer.read(List.of(new NamedText("config", """
                Pacemaker Nodes:
                 a b
                Quorum:
                  Options:
                    wait_for_all: 1
                  Device:
                    votes: 1
                    Model: net
                      algorithm: ffsplit
                      host: arbiter
                """)), false);

        Facts facts = Facts.of(imported.design().topology());
        assertThat(facts.votes().expected()).isEqualTo(3);
        assertThat(facts.topology().cluster().corosync().quorum()).containsEntry("wait_for_all", "1");
        assertThat(Gap.of(facts)).extracting(Gap::option).containsExactly("token");
    }

    @Test
    void theRoleSetsUpSbdAndTwoNodesAsPcsDoes() throws Exception {
        Topology topology = Importer.read(List.of(new NamedText("play", """
                ha_cluster_sbd_enabled: yes
                ha_cluster_sbd_options: [{name: watchdog-timeout, value: 30}]
                """), new NamedText("inventory", """
                ha_cluster_node_options:
                  - {node_name: a, corosync_addresses: [192.0.2.1], sbd_devices: [/dev/sdb]}
                  - {node_name: b, corosync_addresses: [192.0.2.2], sbd_devices: [/dev/sdb]}
                """)), false).design().topology();

        assertThat(topology.cluster().sbd()).contains(new Sbd(List.of("/dev/sdb"), Map.of("SBD_WATCHDOG_TIMEOUT", "30"), Map.of()));
        assertThat(Facts.of(topology).votes().quorum()).isEqualTo(1);
    }

    @Test
    void aLineThatIsNotUnderstoodKeepsItsPasswordToItself() {
        assertThatThrownBy(() -> Importer.read(List.of(new NamedText("crm", "node a\nprimitve f params passwd=\"open sesame\"\n")), false))
                .hasMessage("crm: Line 2: Cannot parse this text: primitve f params passwd=(secret).");
    }

    @ParameterizedTest
    @ValueSource(strings = {"03-groups-clones.pcs-0.9", "03-groups-clones.pcs-0.12.3", "03-groups-clones.crm-4.4.1"})
    void aListingMayStandIndentedInALetter(String name, @TempDir Path folder) throws Exception {
        Path plain = TEXTS.resolve(name + ".txt");
        String listing = Files.readString(plain).replaceAll("\"([^\"]*)\"", "\u201c$1\u201d").replaceAll("(?m)^", "\u00a0\u00a0");
        Path letter = Files.writeString(folder.resolve("mail"), "Hello,\nHere it is:\n$ pcs config\n" + listing + "\nRegards\n-- \nAnn\n");

        assertThat(throughADesign(letter)).isEqualTo(throughADesign(plain));
    }

    @Test
    void aTemplateInThePlaceOfAStructureIsAnError() {
        NamedText play = new NamedText("play", "ha_cluster_hacluster_password: '{{ pw }}'\nha_cluster_resource_primitives: '{{ all }}'\n");

        assertThatThrownBy(() -> Importer.read(List.of(play), false))
                .hasMessageStartingWith("play: Line 2: ha_cluster_resource_primitives is an Ansible template");
    }
}
