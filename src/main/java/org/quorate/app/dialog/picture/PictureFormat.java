package org.quorate.app.dialog.picture;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import org.quorate.app.dialog.Dialogs;
import org.quorate.export.ExportOptions;
import org.quorate.export.drawio.DrawioExporter;
import org.quorate.export.picture.Picture;
import org.quorate.export.svg.SvgExporter;
import org.quorate.model.Design;

/// What a picture can be saved as.
enum PictureFormat {

    PNG("PNG: bitmap for email and chat"),
    PDF("PDF: vector image for printing"),
    SVG("SVG: vector image for web pages"),
    DRAWIO("draw.io: editable diagram");

    private final String title;

    PictureFormat(String title) {
        this.title = title;
    }

    String title() {
        return title;
    }

    /// of its files, without the dot
    String extension() {
        return name().toLowerCase(Locale.ROOT);
    }

    Dialogs.FileKind fileKind() {
        return new Dialogs.FileKind(title, List.of("*." + extension()));
    }

    /// Whether a file has its extension.
    boolean names(Path file) {
        return file.toString().toLowerCase(Locale.ROOT).endsWith("." + extension());
    }

    /// Whether it is drawn for one size; an editor zooms by itself.
    boolean hasSize() {
        return this != DRAWIO;
    }

    byte[] bytes(Design design, ExportOptions options) {
        return switch (this) {
            case PNG -> Picture.png(design, options);
            case PDF -> Picture.pdf(design, options);
            case SVG -> new SvgExporter().export(design, options).text().getBytes(StandardCharsets.UTF_8);
            case DRAWIO -> new DrawioExporter().export(design, options).text().getBytes(StandardCharsets.UTF_8);
        };
    }
}
