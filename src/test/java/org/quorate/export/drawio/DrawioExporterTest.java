package org.quorate.export.drawio;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.StringReader;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.IntStream;
import javax.xml.parsers.DocumentBuilderFactory;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.FixedDesigns;
import org.quorate.export.ExportOptions;
import org.quorate.model.Design;
import org.w3c.dom.Element;
import org.w3c.dom.NodeList;
import org.xml.sax.InputSource;

class DrawioExporterTest {

    @ParameterizedTest
    @ValueSource(strings = {"three-node-remotes-guests", "stretched-two-site"})
    void containersHoldWhatIsInThemAndLinksHoldOnToTheirEnds(String template) throws Exception {
        Design design = FixedDesigns.named(template);
        String text = new DrawioExporter().export(design, ExportOptions.DEFAULT).text();
        NodeList cells = DocumentBuilderFactory.newDefaultInstance().newDocumentBuilder().parse(new InputSource(new StringReader(text)))
                .getElementsByTagName("mxCell");
        Map<String, Element> byId = new HashMap<>();
        IntStream.range(0, cells.getLength()).mapToObj(i -> (Element) cells.item(i))
                .forEach(cell -> assertThat(byId.put(cell.getAttribute("id"), cell)).isNull());
        assertThat(byId.values()).filteredOn(cell -> !cell.getAttribute("id").equals("0"))
                .allSatisfy(cell -> assertThat(byId).containsKey(cell.getAttribute("parent")));
        assertThat(byId.values()).filteredOn(cell -> cell.hasAttribute("edge")).hasSizeGreaterThan(10).allSatisfy(cell -> {
            assertThat(byId).containsKeys(cell.getAttribute("source"), cell.getAttribute("target"));
            assertThat(cell.getAttribute("style")).contains("exitX=", "entryY=");
            assertThat(cell.getAttribute("source")).isNotEqualTo(cell.getAttribute("target"));
        });
        assertThat(text).as("links keep their bends").contains("<mxPoint ");
        assertThat(byId.get("q-node1").getAttribute("value")).startsWith("node1 · cluster node");
        assertThat(byId.get("q-node1").getAttribute("parent")).startsWith("q-rack");
    }
}
