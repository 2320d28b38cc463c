package org.quorate.export.pcs;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.xpath.XPath;
import javax.xml.xpath.XPathConstants;
import javax.xml.xpath.XPathExpressionException;
import javax.xml.xpath.XPathFactory;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.quorate.Designs;
import org.quorate.RealTool;
import org.quorate.RealTool.Outcome;
import org.quorate.cib.XmlElement;
import org.quorate.designfile.DesignFile;
import org.quorate.export.ExportOptions;
import org.quorate.export.cib.CibElements;
import org.quorate.export.cib.CibExporter;
import org.quorate.export.cib.XPaths;
import org.quorate.export.pcs.StatedValues.StatedValue;
import org.quorate.export.pcs.command.Secrets;
import org.quorate.model.ClusterElement;
import org.quorate.model.Components;
import org.quorate.model.Design;
import org.quorate.model.Group;
import org.w3c.dom.Document;
import org.w3c.dom.Node;
import org.w3c.dom.NodeList;
import org.xml.sax.InputSource;

/// Runs the commands for a selection with real pcs and cibadmin, on a `work.xml` that already has objects.
class ExistingObjectCheckTest {

    /// All attributes of an object and its parts, without those of its members and without the ids that are only names.
    private static final String OWN_ATTRIBUTES = "(. | *[not(self::primitive or self::group)]/descendant-or-self::*)"
            + "/@*[name()!='id' or parent::resource_ref or parent::role]";

    private static final ComparedSecrets NO_SECRETS = new ComparedSecrets(new StoredPasswords(List.of()), new Secrets(Map.of()));

    @TempDir
    private Path folder;

    @BeforeEach
    void needsPcs() {
        RealTool.require("pcs");
    }

    static Stream<Design> designs() throws Exception {
        return Stream.of(everyKind(), TypedOfflineTest.sayable().design(), TypedOfflineTest.unsayable().design());
    }

    @ParameterizedTest(name = "design {index}")
    @MethodSource("designs")
    void aSecondRunSucceedsAndChangesNothing(Design design) throws IOException {
        ExportOptions all = ExportOptions.DEFAULT.withSelect(List.copyOf(design.topology().elements().ids()));
        Files.writeString(work(), Comparison.withNodes(2));
        assertSucceeds(design, all);
        String built = Comparison.built(Files.readString(work()));

        assertSucceeds(design, all);

        assertThat(Comparison.built(Files.readString(work()))).isEqualTo(built);
        assertThat(folder.resolve("hacked")).doesNotExist();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            app     | value="new"              | value="old"               | resource app      | fake=new
            app     | name="fake"              | name="state"              | resource app      | fake=new
            app     | provider="pacemaker"     | provider="heartbeat"      | resource app      | provider=pacemaker
            app     | value="7"                | value="70"                | resource app      | meta priority=7
            app     | value="512"              | value="256"               | resource app      | utilization memory=512
            app     | timeout="2min"           | timeout="2s"              | resource app      | op name=monitor interval=60s timeout=2min
            pair    | value="8"                | value="80"                | group pair        | meta priority=8
            pair    | (?s)id="a"(.*?)id="b"    | id="b"$1id="a"            | group pair        | b after a
            workers | id="worker"              | id="other"                | clone workers     | resource worker
            pair    | (id="a".*type=)"Dummy"   | $1"Stateful"              | resource a        | type=Dummy
            bmc     | 192.0.2.1                | 192.0.2.2                 | resource bmc      | ip=192.0.2.1
            far     | 192.0.2.9                | 192.0.2.2                 | resource far      | server=192.0.2.9
            vm      | value="guest"            | value="other"             | resource vm       | meta remote-node=guest
            home    | score="100"              | score="-100"              | constraint home   | score=100
            later   | then="app"               | then="workers"            | constraint later  | then=app
            """)
    void anotherValueFailsBeforeAnyChange(String selected, String regex, String replacement, String object, String expected)
            throws Exception {
        Design design = Designs.from(everyKind().topology()).resource("fresh").design();
        String before = cib(everyKind()).replaceAll(regex, replacement);
        Files.writeString(work(), before);

        Outcome outcome = run(design, selection(design, "fresh", selected));

        assertThat(outcome.exit()).isOne();
        assertThat(outcome.error()).startsWith(object + " differs from the design. Expected: " + expected + "\n")
                .contains("quorate diff CIB DESIGN --format pcs", "Do not apply work.xml");
        assertThat(work()).hasContent(before);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            app   | value="Started"           | value="Stopped"
            app   | value="true"              | value="false"
            app   | enabled="true"            | enabled="false"
            app   | in-the-clear              | changed
            app   | timeout="2min"            | timeout="120"
            app   | interval="60s"            | interval="1m" on-fail="block"
            a     | timeout="20s"             | timeout="90s"
            bmc   | QUORATE-SECRET\\(bmc\\)   | real
            vm    | value="1024"              | value="4096"
            later | then="app"                | then="app" first-action="start" kind="Mandatory"
            node1 | value="one"               | value="two"
            """)
    void settingsSecretsSpellingsAndFurtherValuesAreNoDifference(String selected, String regex, String replacement) throws Exception {
        Design design = everyKind();
        assertThat(cib(design)).containsPattern(regex);
        Files.writeString(work(), cib(design).replaceAll(regex, replacement));

        assertSucceeds(design, selection(design, selected));
    }

    @Test
    void aGroupTakesNoMemberFromAnotherGroup() throws Exception {
        String before = cib(Designs.cluster().nodes(2).resource("a").resource("b").group("g", "a").group("parked", "b").design());
        Files.writeString(work(), before);
        Design design = Designs.cluster().nodes(2).resource("a").resource("b").group("g", "a", "b").design();

        Outcome outcome = run(design, selection(design, "g").withNeeds(design.topology()));

        assertThat(outcome.error()).startsWith("resource b differs from the design. Expected: in g, or in no group");
        assertThat(work()).hasContent(before);
    }

    @Test
    void aNeededObjectIsNotComparedButOneOfASectionIs() throws Exception {
        Design design = everyKind();
        Files.writeString(work(), cib(design).replace("score=\"100\"", "score=\"5\""));

        assertSucceeds(design, selection(design, "app").withNeeds(design.topology()));
        assertThat(run(design, selection(design, "home").withNeeds(design.topology())).exit()).isOne();
        assertThat(run(design, ExportOptions.DEFAULT.withSection("constraints")).exit()).isOne();
    }

    @Test
    void aGroupAsXmlGetsEachNewMemberInItsPlace() throws IOException {
        Files.writeString(work(), cib(described("b", "d")));
        Design design = described("a", "b", "c", "d", "e");

        assertSucceeds(design, selection(design, "c").withNeeds(design.topology()));

        assertThat(Comparison.built(Files.readString(work()))).isEqualTo(Comparison.exported(design, Map.of()));
    }

    /// pcs cannot describe a group.
    private static Design described(String... members) {
        Designs designs = Designs.cluster().nodes(2);
        Stream.of(members).forEach(designs::resource);
        return designs.group("g", members).change(Group.class, "g", each -> Components.with(each, "description", Optional.of("d")))
                .design();
    }

    /// Evaluates the conditions without cibadmin, because a run for each attribute would take minutes.
    @ParameterizedTest(name = "design {index}")
    @MethodSource("typedDesigns")
    void eachAttributeOfEachKindOfObjectIsCompared(Design design) throws Exception {
        Document cib = DocumentBuilderFactory.newInstance().newDocumentBuilder().parse(new InputSource(new StringReader(cib(design))));
        XPath xpath = XPathFactory.newInstance().newXPath();
        CibElements exported = CibElements.of(design, ExportOptions.DEFAULT);
        int compared = 0;
        for (XmlElement object : exported.root().all().filter(each -> exported.origin().apply(each).isPresent()).toList()) {
            String path = "//" + object.name() + XPaths.where("id", object.attribute("id").orElseThrow());
            Node node = (Node) xpath.evaluate(path, cib, XPathConstants.NODE);
            List<StatedValue> values = StatedValues.of(object, NO_SECRETS, (_, _) -> false);
            NodeList attributes = (NodeList) xpath.evaluate(OWN_ATTRIBUTES, node, XPathConstants.NODESET);
            assertThat(differences(values, node)).as(path).isEmpty();
            for (int i = 0; i < attributes.getLength(); i++, compared++) {
                Node attribute = attributes.item(i);
                String value = attribute.getNodeValue();
                attribute.setNodeValue(value + "x");
                assertThat(differences(values, node)).as("%s: %s", path, attribute).isNotEmpty();
                attribute.setNodeValue(value);
            }
        }
        assertThat(compared).isGreaterThan(50);
    }

    static Stream<Design> typedDesigns() {
        return Stream.of(TypedOfflineTest.sayable().design(), TypedOfflineTest.unsayable().design());
    }

    private static List<String> differences(List<StatedValue> values, Node object) throws XPathExpressionException {
        XPath xpath = XPathFactory.newInstance().newXPath();
        List<String> labels = new ArrayList<>();
        for (StatedValue value : values) {
            if (!xpath.evaluateExpression(value.condition(), object, Boolean.class)) {
                labels.add(value.label());
            }
        }
        return labels;
    }

    @Test
    void aRuleOrSetWithMoreInItDiffers() throws IOException {
        Design design = TypedOfflineTest.sayable().design();
        String further = "<expression id=\"further\" attribute=\"x\" operation=\"defined\"/></rule>";
        Files.writeString(work(), cib(design).replaceFirst("(?s)(id=\"l3\".*?)</rule>", "$1" + further)
                .replaceFirst("(?s)(id=\"t3\".*?)</resource_set>", "$1<resource_ref id=\"a\"/></resource_set>"));

        Outcome outcome = run(design, selection(design, "l1", "l3", "t3"));

        assertThat(outcome.error()).contains("constraint l3 differs", "constraint t3 differs").doesNotContain("l1");
    }

    private void assertSucceeds(Design design, ExportOptions options) {
        Outcome outcome = run(design, options);
        assertThat(outcome.exit()).as(outcome.said()).isZero();
    }

    private Outcome run(Design design, ExportOptions options) {
        return new ScriptRun(folder, new PcsExporter().export(design, options).text()).run(Map.of("SECRET_BMC", "real"));
    }

    private Path work() {
        return folder.resolve("work.xml");
    }

    private static String cib(Design design) {
        return new CibExporter().export(design, ExportOptions.DEFAULT).text();
    }

    private static ExportOptions selection(Design design, String... names) {
        return ExportOptions.DEFAULT
                .withSelect(Stream.of(names).map(name -> design.topology().named(ClusterElement.class, name).orElseThrow().id()).toList());
    }

    private static Design everyKind() throws Exception {
        return DesignFile.read(Path.of("src/test/resources/cases/selection/every-kind.yaml")).design();
    }
}
