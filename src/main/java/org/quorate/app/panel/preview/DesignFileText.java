package org.quorate.app.panel.preview;

import java.util.Comparator;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.quorate.designfile.DesignText;
import org.quorate.designfile.Places;
import org.quorate.export.ExportOptions;
import org.quorate.export.ExportResult;
import org.quorate.export.ExportResult.Origin;
import org.quorate.export.Exporter;
import org.quorate.finding.UnusableFileException;
import org.quorate.model.Design;
import org.quorate.model.Element;

/// The design's own file as a save would write it, with the lines of each element.
///
/// @param saved gives the text of the file for a design
public record DesignFileText(Function<Design, String> saved) implements Exporter {

    @Override
    public String format() {
        return "design";
    }

    @Override
    public ExportResult export(Design design, ExportOptions options) {
        // the view counts a line break as one character
        String text = saved.apply(design).replaceAll("\r\n?", "\n");
        try {
            return new ExportResult(text, List.of(), origins(design, DesignText.parsePart("the design", text).places()));
        } catch (UnusableFileException unreadable) {
            throw new IllegalStateException(unreadable.getMessage(), unreadable);
        }
    }

    private static List<Origin> origins(Design design, Places places) {
        return design.topology().elements().stream().map(Element::id).collect(Collectors.groupingBy(places::lines)).entrySet().stream()
                .flatMap(each -> each.getKey().map(lines -> new Origin(lines.first(), lines.last(), each.getValue())).stream())
                .sorted(Comparator.comparingInt(Origin::firstLine)).toList();
    }
}
