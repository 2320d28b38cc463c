package org.quorate.spreadsheet;

import static org.quorate.spreadsheet.XlsxParts.attribute;

import java.util.Optional;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamReader;

/// The facts about a cell that fastexcel does not give: without them, struck-through values and errors would be imported.
///
/// @param type            the attribute `t`; the library does not tell a formula's error from a text
/// @param richText        empty if the whole text has the font of the cell
/// @param sharedFormulaId empty if the cell has no shared formula
record XlsxMarkup(int style, String type, Optional<XlsxText> richText, String sharedFormulaId) {

    /// Reads the element `c` to its end.
    static XlsxMarkup read(XMLStreamReader xml, XlsxParts parts) throws XMLStreamException {
        int style = XlsxParts.index(xml, "s");
        String type = attribute(xml, "t");
        Optional<XlsxText> richText = Optional.empty();
        String sharedFormulaId = "";
        while (XlsxParts.nextWithin(xml, "c")) {
            switch (xml.getLocalName()) {
                case "v" -> richText = type.equals("s") ? parts.richText(xml.getElementText()) : richText;
                case "is" -> richText = XlsxText.readIfRich(xml);
                case "f" -> sharedFormulaId = attribute(xml, "si");
                default -> {
                }
            }
        }
        return new XlsxMarkup(style, type, richText, sharedFormulaId);
    }
}
