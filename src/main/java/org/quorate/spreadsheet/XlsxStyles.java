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

/// The number format and the strikethrough of each cell style of a workbook.
final class XlsxStyles {

    private static final Style DEFAULT = new Style(NumberFormat.GENERAL, false);

    private final Map<Integer, NumberFormat> formats = new HashMap<>();
    private final BitSet struckFonts = new BitSet();
    private final BitSet struckConditionalStyles = new BitSet();
    private final List<Style> styles = new ArrayList<>();

    record Style(NumberFormat format, boolean isStruck) {}

    void element(XMLStreamReader xml) throws XMLStreamException {
        switch (xml.getLocalName()) {
            case "numFmt" -> formats.put(index(xml, "numFmtId"), new NumberFormat(attribute(xml, "formatCode")));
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
                NumberFormat format = formats.computeIfAbsent(index(xml, "numFmtId"), id -> new NumberFormat(builtIn(id)));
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

    /// ECMA-376, part 1, 18.8.30. All dates and times are treated alike.
    private static String builtIn(int id) {
        return switch (id) {
            case 1 -> "0";
            case 2 -> "0.00";
            case 3, 5, 6, 37, 38, 41, 42 -> "#,##0";
            case 4, 7, 8, 39, 40, 43, 44 -> "#,##0.00";
            case 9 -> "0%";
            case 10 -> "0.00%";
            case 11, 48 -> "0.00E+00";
            case 12, 13 -> "# ?/?";
            case 49 -> "@";
            default -> id >= 14 && id <= 58 ? "yyyy-mm-dd" : "General";
        };
    }

    Style style(int index) {
        return index < styles.size() ? styles.get(index) : DEFAULT;
    }

    boolean strikesThrough(int conditionalStyle) {
        return struckConditionalStyles.get(conditionalStyle);
    }
}
