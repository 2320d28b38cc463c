package org.quorate.export;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.StringReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import javax.imageio.ImageIO;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import javax.xml.xpath.XPathFactory;
import org.apache.pdfbox.Loader;
import org.apache.pdfbox.pdmodel.PDDocument;
import org.apache.pdfbox.text.PDFTextStripper;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.designfile.DesignFile;
import org.quorate.export.formats.Exporters;
import org.quorate.export.picture.Picture;
import org.quorate.finding.UnusableFileException;
import org.quorate.model.Design;
import org.quorate.report.ReportText;
import org.quorate.report.Review;
import org.quorate.rules.Checker;
import org.quorate.rules.catalogue.RuleCatalogue;
import org.w3c.dom.Document;
import org.xml.sax.InputSource;
import org.xml.sax.SAXException;

/// Every picture and report format accepts any character in titles, names and notes.
class UnusualCharactersTest {
    /// In YAML's escapes: control characters, line separators, a bidi override, noncharacters, half a surrogate pair, and letters that the
    /// bundled fonts lack.
    private static final String ODD =
            "\\e[1m\\0\\a\\t\\r\\x7f\\x85\\x9b\\xad\\u2028\\u202e\\ufeff\\ufffe\\uffff\\ud800 \\U0001F600\\u4e2d\\u05d0e\\u0301<&]]>";
    private static final String DESIGN = """
            quorate: 2
            design: {title: "Shop %1$s", author: "A %1$s", revision: "1 %1$s", notes: "N %1$s"}
            topology:
              racks: [{id: rack, name: "rack %1$s"}]
              hosts: [{name: n1}]
              notes: [{name: hint, text: "first\\nsecond\\tthird %1$s"}]
            cluster:
              name: "c %1$s"
              nodes: [{node: n1, machine: n1}]
              resources:
                - {primitive: ip, agent: "ocf:heartbeat:IPaddr2", parameters: {ip: "10 %1$s"}}
            """.formatted(ODD);

    @TempDir
    private Path folder;

    private Design design() throws IOException, UnusableFileException {
        return DesignFile.read(Files.writeString(folder.resolve("odd.yaml"), DESIGN)).design();
    }

    private Document xml(String format) throws IOException, UnusableFileException, ParserConfigurationException, SAXException {
        String text = Exporters.named(format).orElseThrow().export(design(), withLegend()).text();
        assertThat(StandardCharsets.UTF_8.newEncoder().canEncode(text)).isTrue();
        return DocumentBuilderFactory.newDefaultInstance().newDocumentBuilder().parse(new InputSource(new StringReader(text)));
    }

    private static ExportOptions withLegend() {
        return ExportOptions.DEFAULT.withLook(ExportOptions.Look.PRINT.withLegend(true));
    }

    private static String textOf(byte[] pdf) throws IOException {
        try (PDDocument document = Loader.loadPDF(pdf)) {
            return document.getDocumentInformation().getTitle() + "\n" + new PDFTextStripper().getText(document);
        }
    }

    @Test
    void picturesAreWritten() throws Exception {
        assertThat(xml("svg").getElementsByTagName("title").item(0).getTextContent()).startsWith("Shop ");
        assertThat(ImageIO.read(new ByteArrayInputStream(Picture.png(design(), withLegend()))).getWidth()).isPositive();
        assertThat(textOf(Picture.pdf(design(), withLegend()))).startsWith("Shop ").contains("n1");
    }

    @Test
    void drawioKeepsLineBreaksAndTabs() throws Exception {
        String values = XPathFactory.newDefaultInstance().newXPath().evaluate("//mxCell/@value[contains(., 'third')]",
                xml("drawio"));
        assertThat(values).startsWith("first\nsecond\tthird");
    }

    @Test
    void theReportIsWrittenAsHtmlAndPdf() throws Exception {
        Review review = Review.of(design(), DESIGN, Optional.empty(), new Checker(RuleCatalogue.standard()));
        assertThat(textOf(ReportText.bytes(review, Path.of("report.pdf")))).contains("Shop ", "n1");
        assertThat(ReportText.missing(design(), Path.of("report.pdf")).orElseThrow()).contains("中").doesNotContain("\033");
    }
}
