package org.quorate.spreadsheet;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamReader;

/// A text of a workbook, in runs that can each have their own font.
record XlsxText(List<Run> runs) {

    enum Font { OF_CELL, PLAIN, STRUCK }

    record Run(String text, Font font) {}

    static XlsxText of(String text) {
        return new XlsxText(List.of(new Run(text, Font.OF_CELL)));
    }

    /// Reads the element `si` or `is` to its end. Empty if it is one plain run, which the library reads.
    static Optional<XlsxText> readIfRich(XMLStreamReader xml) throws XMLStreamException {
        String element = xml.getLocalName();
        List<Run> runs = new ArrayList<>();
        Font font = Font.OF_CELL;
        boolean isPronunciation = false;
        while (XlsxParts.nextWithin(xml, element)) {
            switch (xml.getLocalName()) {
                case "r" -> font = Font.OF_CELL;
                case "rPr" -> font = Font.PLAIN;
                case "strike" -> font = XlsxStyles.isOn(xml) ? Font.STRUCK : Font.PLAIN;
                case "rPh" -> isPronunciation = true;
                case "t" -> runs.add(new Run(isPronunciation ? "" : xml.getElementText().replace("_x000D_", ""), font));
                default -> {
                }
            }
        }
        return runs.size() > 1 || font != Font.OF_CELL ? Optional.of(new XlsxText(List.copyOf(runs))) : Optional.empty();
    }

    String whole() {
        return runs.stream().map(Run::text).collect(Collectors.joining());
    }

    String withoutStruck(boolean isCellStruck) {
        return runs.stream().filter(run -> run.font() == Font.PLAIN || run.font() == Font.OF_CELL && !isCellStruck).map(Run::text)
                .collect(Collectors.joining());
    }
}
