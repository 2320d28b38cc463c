package org.quorate.export.svg;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import javax.xml.parsers.DocumentBuilderFactory;
import org.junit.jupiter.api.Test;
import org.quorate.Designs;
import org.quorate.FixedDesigns;
import org.quorate.drawing.scene.Overlay;
import org.quorate.export.ExportOptions;
import org.quorate.model.Design;
import org.quorate.model.Note;
import org.quorate.model.Site;
import org.quorate.model.edit.Edit;
import org.w3c.dom.Document;
import org.xml.sax.InputSource;

class SvgExporterTest {

    private static final Path GOLDEN = Path.of("src/test/resources/golden/svg/two-hosts.svg");

    private static String svg(Design design) {
        return new SvgExporter().export(design, ExportOptions.DEFAULT).text();
    }

    private static Document parsed(String svg) throws Exception {
        return DocumentBuilderFactory.newDefaultInstance().newDocumentBuilder().parse(new InputSource(new StringReader(svg)));
    }

    @Test
    void aSmallDesignLooksAsItDid() throws IOException {
        String svg = svg(Designs.cluster().hosts(2).guest("vm1", "g1").resource("web", "ocf:heartbeat:apache").confine("web", "g1").fenceEach().design());
        if (Boolean.getBoolean("golden.update")) {
            Files.writeString(GOLDEN, svg);
        }
        assertThat(svg).isEqualTo(Files.readString(GOLDEN));
    }

    @Test
    void onlyTheNetworkOverlayLabelsPorts() {
        Design design = FixedDesigns.named("three-node-remotes-guests");
        ExportOptions network = ExportOptions.DEFAULT.withLook(ExportOptions.Look.PRINT.withOverlay(Overlay.NETWORK, List.of()));

        assertThat(svg(design)).contains(">cluster node · 1 vote").doesNotContain(">ring0 → sw-1<");
        assertThat(new SvgExporter().export(design, network).text()).contains(">ring0 → sw-1<");
    }

    @Test
    void aSmallPictureHasTheTextOfANote() {
        Design design = Edit.put("Add", new Note(Designs.id("memo"), "memo", "Buy a second switch now, and a second filer in March"))
                .apply(Designs.cluster().hosts(2).design());
        ExportOptions small = ExportOptions.DEFAULT.withLook(ExportOptions.Look.PRINT.withScale(0.4));

        assertThat(new SvgExporter().export(design, small).text()).contains(">node1<", ">Buy a second", "March<");
    }

    @Test
    void theSameDesignGivesTheSameText() {
        Design design = FixedDesigns.named("scale-out-16-64-64");
        assertThat(svg(design)).isEqualTo(svg(design));
    }

    @Test
    void namesCannotBreakOutOfTheText() throws Exception {
        Design design = Designs.cluster().site("hall").design();
        String evil = "</text><script>\"&'\u0001\ud800";
        Design hostile = design.withTopology(design.topology().withElements(design.topology().elements().with(
                new Site(Designs.id("hall"), evil, Optional.empty()))));
        String svg = svg(hostile);
        assertThat(parsed(svg).getElementsByTagName("script").getLength()).isZero();
        assertThat(svg).contains("�").doesNotContain("\u0001");
    }

    @Test
    void everyThingHasATitleAndAnIdOfItsOwn() throws Exception {
        Document document = parsed(svg(FixedDesigns.named("three-node-remotes-guests")));
        List<String> ids = new java.util.ArrayList<>();
        var groups = document.getElementsByTagName("g");
        for (int i = 0; i < groups.getLength(); i++) {
            ids.add(groups.item(i).getAttributes().getNamedItem("id").getNodeValue());
            assertThat(groups.item(i).getTextContent()).isNotBlank();
        }
        assertThat(ids).doesNotHaveDuplicates().contains("q~node1");
        assertThat(document.getDocumentElement().getElementsByTagName("desc").getLength()).isEqualTo(1);
    }

    @Test
    void aSelectionIsDrawnAlone() {
        Design design = Designs.cluster().hosts(2).design();
        String svg = new SvgExporter().export(design, ExportOptions.DEFAULT.withSelect(List.of(Designs.id("host2")))).text();
        assertThat(svg).contains(">node2<").doesNotContain(">node1<");
    }
}
