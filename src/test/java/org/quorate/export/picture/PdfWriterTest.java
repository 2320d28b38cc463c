package org.quorate.export.picture;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.apache.pdfbox.Loader;
import org.apache.pdfbox.cos.COSName;
import org.apache.pdfbox.pdmodel.PDDocument;
import org.apache.pdfbox.pdmodel.PDPage;
import org.apache.pdfbox.pdmodel.PDResources;
import org.apache.pdfbox.pdmodel.documentinterchange.logicalstructure.PDStructureElement;
import org.apache.pdfbox.pdmodel.documentinterchange.logicalstructure.PDStructureNode;
import org.apache.pdfbox.pdmodel.font.PDFont;
import org.apache.pdfbox.pdmodel.graphics.form.PDFormXObject;
import org.apache.pdfbox.text.PDFTextStripper;
import org.junit.jupiter.api.Test;
import org.quorate.FixedDesigns;
import org.quorate.export.ExportOptions;
import org.quorate.model.Design;

class PdfWriterTest {

    private static final String PAGE = """
            <html lang="en"><head><title>Shop &lt;1&gt;</title><style>body { font-family: Inter }</style></head>
            <body><h1>Shop &lt;1&gt;</h1>
            <svg viewBox="0 0 16 16" width="16" height="16" aria-label="works"><path d="M1 1H9V9Z" fill="#1A7F37"/></svg></body></html>
            """;

    private static List<PDStructureElement> elements(PDStructureNode parent) {
        List<PDStructureElement> all = new ArrayList<>();
        parent.getKids().stream().filter(PDStructureElement.class::isInstance).map(PDStructureElement.class::cast).forEach(element -> {
            all.add(element);
            all.addAll(elements(element));
        });
        return all;
    }

    private static List<PDFont> fonts(PDResources resources) throws IOException {
        List<PDFont> fonts = new ArrayList<>();
        for (COSName name : resources.getFontNames()) {
            fonts.add(resources.getFont(name));
        }
        for (COSName name : resources.getXObjectNames()) {
            if (resources.getXObject(name) instanceof PDFormXObject form) {
                fonts.addAll(fonts(form.getResources()));
            }
        }
        return fonts;
    }

    @Test
    void aPageIsTaggedForThoseWhoDoNotSeeIt() throws IOException {
        try (PDDocument pdf = Loader.loadPDF(PdfWriter.pdf(PAGE))) {
            assertThat(pdf.getDocumentInformation().getTitle()).isEqualTo("Shop <1>");
            assertThat(pdf.getDocumentCatalog().getMarkInfo().isMarked()).isTrue();
            assertThat(pdf.getDocumentCatalog().getLanguage()).isEqualTo("en");
            List<PDStructureElement> elements = elements(pdf.getDocumentCatalog().getStructureTreeRoot());
            assertThat(elements).extracting(PDStructureElement::getStructureType).contains("H1", "Figure");
            assertThat(elements).extracting(PDStructureElement::getAlternateDescription).contains("works");
        }
    }

    @Test
    void theSamePageGivesTheSameBytes() {
        assertThat(PdfWriter.pdf(PAGE)).isEqualTo(PdfWriter.pdf(PAGE));
    }

    @Test
    void aDrawingIsOnePageOfTextInEmbeddedFonts() throws IOException {
        Design design = FixedDesigns.named("three-node-remotes-guests");
        try (PDDocument pdf = Loader.loadPDF(Picture.pdf(design, ExportOptions.DEFAULT))) {
            assertThat(pdf.getNumberOfPages()).isOne();
            PDPage page = pdf.getPage(0);
            assertThat(page.getMediaBox().getWidth()).isGreaterThan(page.getMediaBox().getHeight());
            assertThat(new PDFTextStripper().getText(pdf)).contains("rack-a", "pdu-a1", "10.0.0.102");
            assertThat(fonts(page.getResources())).isNotEmpty().allMatch(PDFont::isEmbedded)
                    .extracting(PDFont::getName).anyMatch(name -> name.endsWith("+Inter-SemiBold"));
        }
    }

    @Test
    void aDrawingIsTheSameWhereNumbersHaveACommaToo() {
        Design design = FixedDesigns.named("three-node-remotes-guests");
        byte[] usual = Picture.pdf(design, ExportOptions.DEFAULT);
        Locale before = Locale.getDefault();
        Locale.setDefault(Locale.GERMANY);
        try {
            assertThat(Picture.pdf(design, ExportOptions.DEFAULT)).isEqualTo(usual);
        } finally {
            Locale.setDefault(before);
        }
    }
}
