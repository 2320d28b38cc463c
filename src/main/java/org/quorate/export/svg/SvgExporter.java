package org.quorate.export.svg;

import java.util.List;
import org.quorate.analysis.Facts;
import org.quorate.export.ExportOptions;
import org.quorate.export.ExportResult;
import org.quorate.export.Exporter;
import org.quorate.export.ViewPicture;
import org.quorate.model.Design;

/// Draws a view of a design as the window shows it, by default in the colours for print.
public final class SvgExporter implements Exporter {

    @Override
    public String format() {
        return "svg";
    }

    @Override
    public ExportResult export(Design design, ExportOptions options) {
        return export(design, Facts.of(design.topology(), options.look().seen()), options);
    }

    /// The same for whoever has the design's facts already.
    public ExportResult export(Design design, Facts facts, ExportOptions options) {
        ViewPicture.Drawn drawn = options.look().view().draw(design, facts, options);
        return new ExportResult(new SvgPainter(options.look().palette(), options.look().scale()).paint(drawn.list(), design.title(), drawn.description()), List.of(), List.of());
    }
}
