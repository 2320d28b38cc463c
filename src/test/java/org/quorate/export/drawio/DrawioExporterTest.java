package org.quorate.export.drawio;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.StringReader;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.xml.parsers.DocumentBuilderFactory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.FixedDesigns;
import org.quorate.analysis.paths.CabledDesigns;
import org.quorate.drawing.Drawing;
import org.quorate.drawing.scene.Link;
import org.quorate.drawing.scene.LinkKind;
import org.quorate.drawing.scene.LinkSet;
import org.quorate.drawing.scene.Scene;
import org.quorate.drawing.shape.BundledFonts;
import org.quorate.drawing.shape.Palette;
import org.quorate.drawing.shape.Token;
import org.quorate.drawing.shape.View;
import org.quorate.export.ExportOptions;
import org.quorate.model.Design;
import org.quorate.model.ElementId;
import org.w3c.dom.Element;
import org.w3c.dom.NodeList;
import org.xml.sax.InputSource;

class DrawioExporterTest {

    private static Map<String, Element> cells(Design design, String... selected) throws Exception {
        ExportOptions options = ExportOptions.DEFAULT.withSelect(Stream.of(selected).map(ElementId::of).toList());
        String text = new DrawioExporter().export(design, options).text();
        NodeList cells = DocumentBuilderFactory.newDefaultInstance().newDocumentBuilder().parse(new InputSource(new StringReader(text)))
                .getElementsByTagName("mxCell");
        Map<String, Element> byId = new HashMap<>();
        IntStream.range(0, cells.getLength()).mapToObj(i -> (Element) cells.item(i))
                .forEach(cell -> assertThat(byId.put(cell.getAttribute("id"), cell)).isNull());
        assertThat(byId.values()).filteredOn(cell -> !cell.getAttribute("id").equals("0"))
                .allSatisfy(cell -> assertThat(byId).containsKey(cell.getAttribute("parent")));
        return byId;
    }

    private static List<Element> edges(Map<String, Element> cells) {
        return cells.values().stream().filter(cell -> cell.hasAttribute("edge")).toList();
    }

    /// Returns the ends of the edges that begin at a cell, which trunks do not.
    private static List<String> connections(Map<String, Element> cells) {
        return edges(cells).stream().filter(edge -> edge.hasAttribute("source") && edge.getAttribute("parent").equals("NETWORK"))
                .map(edge -> edge.getAttribute("source") + " " + edge.getAttribute("target")).toList();
    }

    private static Stream<String> textsIn(String box, Map<String, Element> cells) {
        return cells.values().stream().filter(cell -> cell.getAttribute("parent").equals(box)).map(cell -> cell.getAttribute("value"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"three-node-remotes-guests", "stretched-two-site"})
    void containersHoldTheirContentsAndEveryLinkIsAttached(String template) throws Exception {
        Design design = FixedDesigns.named(template);
        Map<String, Element> cells = cells(design);
        List<Link> links = new Drawing(Scene.of(design).showing(LinkSet.all()), new BundledFonts()).lines(View.at(1), LinkSet.all());

        assertThat(edges(cells)).hasSameSizeAs(links).as("links keep their bends")
                .anyMatch(edge -> edge.getElementsByTagName("mxPoint").getLength() > 2);
        assertThat(edges(cells)).filteredOn(edge -> edge.hasAttribute("source"))
                .hasSize((int) links.stream().filter(link -> link.kind() != LinkKind.TRUNK).count()).allSatisfy(edge -> {
                    assertThat(cells).containsKeys(edge.getAttribute("source"), edge.getAttribute("target"));
                    assertThat(edge.getAttribute("style")).contains("exitX=", "entryY=");
                    assertThat(edge.getAttribute("source")).isNotEqualTo(edge.getAttribute("target"));
                });
        assertThat(cells.get("q-node1").getAttribute("value")).isEqualTo("node1");
        assertThat(textsIn("q-node1", cells)).anyMatch(text -> text.startsWith("cluster node"));
        assertThat(cells.get("q-node1").getAttribute("parent")).startsWith("q-rack");
    }

    @Test
    void eachCableJoinsALabelledPortToItsSwitchInTheColourOfItsNetwork() throws Exception {
        Map<String, Element> cells = cells(CabledDesigns.design("mirrored-rooms", "{network: public, through: sw-b}", "{network: public}"));

        assertThat(connections(cells)).contains("q-n1#port1 q-sw-a", "q-n1#port3 q-san-a", "q-n1#port4 q-sw-a", "q-array-b#port1 q-san-b",
                "q-san-b q-san-a", "q-fibre q-room-a", "q-fibre q-room-b").hasSize(10 + 1 + 4);
        assertThat(cells.get("q-n1#port1").getAttribute("parent")).isEqualTo("q-n1");
        assertThat(textsIn("q-n2", cells)).contains("ring0 → sw-b", "public", "san → san-b", "BMC → sw-b", "?");
        assertThat(textsIn("q-sw-a", cells)).contains("ring0", "bmc", "public");
        assertThat(edges(cells)).filteredOn(edge -> edge.getAttribute("source").equals("q-n1#port1")).singleElement()
                .matches(edge -> edge.getAttribute("style").contains("strokeColor=" + Palette.PRINT.color(Token.NET_BLUE).hex()));
    }

    @Test
    void fenceDevicesAreOnTheHiddenLayerOfTheirLines() throws Exception {
        Map<String, Element> cells = cells(CabledDesigns.design("mirrored-rooms"));
        Stream<String> ancestors = Stream.iterate("q-resource.fence-n1", cells::containsKey, id -> cells.get(id).getAttribute("parent"));

        assertThat(ancestors).contains("FENCING");
        assertThat(cells.get("FENCING").getAttribute("visible")).isEqualTo("0");
        assertThat(edges(cells)).anyMatch(edge -> edge.getAttribute("target").equals("q-resource.fence-n1"));
    }

    @Test
    void aSelectionKeepsItsCablesAndTheirSwitches() throws Exception {
        Map<String, Element> cells = cells(CabledDesigns.design("mirrored-rooms"), "array-a", "array-b");

        assertThat(connections(cells)).containsExactlyInAnyOrder("q-array-a#port1 q-san-a", "q-array-b#port1 q-san-b", "q-san-b q-san-a");
        assertThat(cells).doesNotContainKeys("q-n1", "q-sw-a");
    }
}
