package org.quorate.spreadsheet;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.zip.Deflater;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import javax.xml.stream.XMLInputFactory;
import javax.xml.stream.XMLStreamConstants;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamReader;
import org.apache.commons.compress.archivers.zip.ZipArchiveEntry;
import org.apache.commons.compress.archivers.zip.ZipFile;
import org.apache.commons.compress.utils.SeekableInMemoryByteChannel;
import org.apache.commons.io.IOUtils;
import org.dhatim.fastexcel.reader.ReadableWorkbook;
import org.dhatim.fastexcel.reader.ReadingOptions;
import org.quorate.model.Numbers;

/// Opens the parts of a workbook's archive for what fastexcel does not read: fonts, merged cells and hidden columns.
///
/// Apache POI reads these, but adds 17 MB to the package, and holds half a million cells in 390 MB.
final class XlsxParts {

    static final int MOST_UNPACKED_BYTES = 100_000_000;

    /// fastexcel fails on ISO dates and on some shared formulas, and is slow with array formulas.
    private static final Pattern UNREADABLE_TYPE = Pattern.compile(" t=[\"'](?:d|shared|array)[\"'](?=[^<>]{0,200}>)");

    private final ZipFile zip;
    private final Map<String, String> partsById = new HashMap<>();
    private final XlsxStyles styles;
    private final List<Optional<XlsxText>> sharedTexts = new ArrayList<>();
    private String stylesPart = "";

    interface Visitor {
        void element(XMLStreamReader xml) throws IOException, XMLStreamException;

        /// Whether the rest of the part stays unread.
        default boolean isPastLimit() {
            return false;
        }
    }

    XlsxParts(ZipFile zip, ReadableWorkbook book) throws IOException, XMLStreamException {
        this.zip = zip;
        this.styles = new XlsxStyles(book);
        List<String> stringParts = new ArrayList<>();
        scan("xl/_rels/workbook.xml.rels", xml -> {
            String target = attribute(xml, "Target");
            String part = target.startsWith("/") ? target.substring(1) : "xl/" + target;
            partsById.put(attribute(xml, "Id"), part);
            if (attribute(xml, "Type").endsWith("/styles")) {
                stylesPart = part;
            }
            if (attribute(xml, "Type").endsWith("/sharedStrings")) {
                stringParts.add(part);
            }
        });
        scan(stylesPart, styles::element);
        if (!stringParts.isEmpty()) {
            scan(stringParts.getFirst(), xml -> {
                if (xml.getLocalName().equals("si")) {
                    sharedTexts.add(XlsxText.readIfRich(xml));
                }
            });
        }
    }

    static ZipFile open(byte[] bytes) throws IOException {
        return ZipFile.builder().setSeekableByteChannel(new SeekableInMemoryByteChannel(bytes)).get();
    }

    /// Unpacks the parts, because the sizes that an archive states can be wrong.
    static boolean isTooLarge(ZipFile zip) throws IOException {
        long left = MOST_UNPACKED_BYTES + 1L;
        for (ZipArchiveEntry entry : Collections.list(zip.getEntries())) {
            try (InputStream in = zip.getInputStream(entry)) {
                left -= IOUtils.skip(in, left);
            }
        }
        return left == 0;
    }

    /// Opens the workbook with the library, to which the types that it cannot read appear as text.
    static ReadableWorkbook workbook(ZipFile zip) throws IOException {
        ByteArrayOutputStream readable = new ByteArrayOutputStream();
        boolean hasStyles = false;
        try (ZipOutputStream out = new ZipOutputStream(readable)) {
            out.setLevel(Deflater.BEST_SPEED);
            for (ZipArchiveEntry entry : Collections.list(zip.getEntries())) {
                String content = IOUtils.toString(() -> zip.getInputStream(entry), StandardCharsets.ISO_8859_1);
                hasStyles |= entry.getName().equals("[Content_Types].xml") && content.contains("spreadsheetml.styles+xml");
                out.putNextEntry(new ZipEntry(entry.getName()));
                out.write(UNREADABLE_TYPE.matcher(content).replaceAll(" t='str'").getBytes(StandardCharsets.ISO_8859_1));
            }
        }
        return new ReadableWorkbook(new ByteArrayInputStream(readable.toByteArray()), new ReadingOptions(hasStyles, true));
    }

    XlsxStyles styles() {
        return styles;
    }

    /// Also fails on a wrong index, for which the library would search until the memory is full.
    Optional<XlsxText> richText(String index) {
        return index.isEmpty() ? Optional.empty() : sharedTexts.get(Integer.parseInt(index));
    }

    void scanSheet(String sheetId, Visitor visitor) throws IOException, XMLStreamException {
        scan(partsById.getOrDefault(sheetId, ""), visitor);
    }

    private void scan(String part, Visitor visitor) throws IOException, XMLStreamException {
        XMLInputFactory factory = XMLInputFactory.newDefaultFactory();
        factory.setProperty(XMLInputFactory.SUPPORT_DTD, false);
        factory.setProperty(XMLInputFactory.IS_SUPPORTING_EXTERNAL_ENTITIES, false);
        // These limits also count each "&amp;".
        factory.setProperty("jdk.xml.totalEntitySizeLimit", MOST_UNPACKED_BYTES);
        factory.setProperty("jdk.xml.maxGeneralEntitySizeLimit", MOST_UNPACKED_BYTES);
        for (ZipArchiveEntry entry : Collections.list(zip.getEntries())) {
            if (entry.getName().equalsIgnoreCase(part)) {
                try (InputStream in = zip.getInputStream(entry)) {
                    XMLStreamReader xml = factory.createXMLStreamReader(in);
                    while (!visitor.isPastLimit() && xml.hasNext()) {
                        if (xml.next() == XMLStreamConstants.START_ELEMENT) {
                            visitor.element(xml);
                        }
                    }
                }
            }
        }
    }

    /// Moves to the start of the next element; false at the end of the enclosing one.
    static boolean nextWithin(XMLStreamReader xml, String enclosing) throws XMLStreamException {
        while (xml.next() != XMLStreamConstants.START_ELEMENT) {
            if (xml.isEndElement() && xml.getLocalName().equals(enclosing)) {
                return false;
            }
        }
        return true;
    }

    static String attribute(XMLStreamReader xml, String name) {
        return Objects.requireNonNullElse(xml.getAttributeValue(null, name), "");
    }

    /// 0 if the attribute is missing.
    static int index(XMLStreamReader xml, String name) {
        return Math.max(0, Numbers.integer(attribute(xml, name)).orElse(0));
    }
}
