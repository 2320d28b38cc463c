package org.quorate.spreadsheet;

import static org.quorate.spreadsheet.XlsxParts.attribute;
import static org.quorate.spreadsheet.XlsxParts.index;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamReader;
import org.dhatim.fastexcel.reader.ReadableWorkbook;

/// The number format and the strikethrough of each cell style of a workbook. fastexcel reads the formats, but no fonts.
final class XlsxStyles {

    private static final Style DEFAULT = new Style(CellFormat.GENERAL, false);

    private final ReadableWorkbook book;
    private final Map<Integer, CellFormat> formats = new HashMap<>();
    private final BitSet struckFonts = new BitSet();
    private final BitSet struckConditionalStyles = new BitSet();
    private final List<Style> styles = new ArrayList<>();

    record Style(CellFormat format, boolean isStruck) {}

    XlsxStyles(ReadableWorkbook book) {
        this.book = book;
    }

    void element(XMLStreamReader xml) throws XMLStreamException {
        switch (xml.getLocalName()) {
            case "fonts" -> findStruck(xml, "font", struckFonts);
            case "dxfs" -> findStruck(xml, "dxf", struckConditionalStyles);
            case "cellXfs" -> readStyles(xml);
            default -> {
            }
        }
    }

    private void readStyles(XMLStreamReader xml) throws XMLStreamException {
        while (XlsxParts.nextWithin(xml, "cellXfs")) {
            if (xml.getLocalName().equals("xf")) {
                CellFormat format = formats.computeIfAbsent(index(xml, "numFmtId"), id -> new CellFormat(code(id)));
                styles.add(new Style(format, struckFonts.get(index(xml, "fontId"))));
            }
        }
    }

    private static void findStruck(XMLStreamReader xml, String item, BitSet struck) throws XMLStreamException {
        String list = xml.getLocalName();
        int at = -1;
        while (XlsxParts.nextWithin(xml, list)) {
            if (xml.getLocalName().equals(item)) {
                at++;
            } else if (xml.getLocalName().equals("strike")) {
                struck.set(at, isOn(xml));
            }
        }
    }

    static boolean isOn(XMLStreamReader xml) {
        return !attribute(xml, "val").matches("0|false");
    }

    /// The library lacks the built-in dates of East Asian languages (ECMA-376, part 1, 18.8.30).
    private String code(int id) {
        boolean isAsianDate = (id >= 27 && id <= 36) || (id >= 50 && id <= 58);
        return book.getNumFmtIdToFormat().getOrDefault(Integer.toString(id), isAsianDate ? "yyyy-mm-dd" : "General");
    }

    Style style(int index) {
        return index < styles.size() ? styles.get(index) : DEFAULT;
    }

    boolean strikesThrough(int conditionalStyle) {
        return struckConditionalStyles.get(conditionalStyle);
    }
}
