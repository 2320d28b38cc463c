package org.quorate.export;

import java.util.List;

import org.quorate.finding.LeftOut;
import org.quorate.model.ElementId;

/// An exported text and what has to be known about it.
///
/// @param leftOut what the format cannot express
/// @param origins which lines come from which elements, in the order of the lines; lines without an origin belong to
///                the format
/// @param warnings what the tool that applies the text will refuse, a sentence each
public record ExportResult(String text, List<LeftOut> leftOut, List<Origin> origins, List<String> warnings) {
    public ExportResult {
        leftOut = List.copyOf(leftOut);
        origins = List.copyOf(origins);
        warnings = List.copyOf(warnings);
    }

    public ExportResult(String text, List<LeftOut> leftOut, List<Origin> origins) {
        this(text, leftOut, origins, List.of());
    }

    public ExportResult withWarnings(List<String> newWarnings) {
        return new ExportResult(text, leftOut, origins, newWarnings);
    }

    /// Puts lines before the text, and moves the origins accordingly.
    public ExportResult withHeader(List<String> lines) {
        List<Origin> moved = origins.stream()
                .map(origin -> new Origin(origin.firstLine() + lines.size(), origin.lastLine() + lines.size(), origin.elements())).toList();
        return lines.isEmpty() ? this : new ExportResult(String.join("\n", lines) + "\n" + text, leftOut, moved, warnings);
    }

    /// Puts lines after the text.
    public ExportResult withFooter(List<String> lines) {
        return new ExportResult(text.stripTrailing() + "\n" + String.join("\n", lines) + "\n", leftOut, origins, warnings);
    }

    /// A range of lines, counted from 1, both ends included, and the elements that they say something of.
    public record Origin(int firstLine, int lastLine, List<ElementId> elements) {
        public Origin {
            elements = List.copyOf(elements);
        }
    }
}
