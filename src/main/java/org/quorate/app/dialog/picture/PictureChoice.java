package org.quorate.app.dialog.picture;

import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import javafx.scene.control.CheckBox;
import javafx.scene.control.ComboBox;
import javafx.scene.control.Label;
import javafx.scene.layout.GridPane;
import org.quorate.app.widget.control.ChoiceWords;
import org.quorate.drawing.Legend;
import org.quorate.drawing.scene.Overlay;
import org.quorate.drawing.shape.Palette;
import org.quorate.export.ExportOptions;
import org.quorate.export.ExportOptions.Look;
import org.quorate.finding.Finding;
import org.quorate.model.ElementId;

/// Asks what a picture shows, and how.
final class PictureChoice extends GridPane {

    private static final double WIDTH = 270;

    private final ComboBox<PictureFormat> format = box("picture-format", List.of(PictureFormat.values()), PictureFormat::title);
    private final ComboBox<Content> selected;
    private final ComboBox<Overlay> overlay = box("picture-overlay", List.of(Overlay.values()), PictureChoice::title);
    private final ComboBox<Palette> colours =
            box("picture-colours", List.of(Palette.PRINT, Palette.LIGHT, Palette.DARK, Palette.HIGH_CONTRAST),
                    palette -> palette == Palette.PRINT ? "Print (white background)" : words(palette));
    private final ComboBox<Double> scale = box("picture-scale", List.of(0.2, 0.4, 0.6, 1.0, 2.0, 3.0),
            size -> Math.round(size * 100) + " %" + (size < 1 ? ", less detail" : ""));
    private final CheckBox legend = new CheckBox("Title and legend below the diagram");
    private final CheckBox slide = new CheckBox("16:9 slide with readable names");

    enum Content {
        WHOLE("Whole design"), AFFECTED("Affected part, or all if it fits"), SELECTION("Selection");

        private final String title;

        Content(String title) {
            this.title = title;
        }
    }

    /// @param present what the window shows, which is proposed
    /// @param hardware whether the view is Hardware, which alone has overlays and an editable format
    PictureChoice(boolean isSelected, Overlay present, boolean hardware) {
        selected = box("picture-selected", isSelected ? List.of(Content.WHOLE, Content.SELECTION) : List.of(Content.WHOLE),
                content -> content.title);
        overlay.setValue(hardware ? present : Overlay.NONE);
        overlay.setDisable(!hardware);
        format.getItems().removeIf(each -> !hardware && each == PictureFormat.DRAWIO);
        scale.setValue(1.0);
        legend.setId("picture-legend");
        legend.setSelected(true);
        setHgap(12);
        setVgap(8);
        addRow(0, new Label("Format"), format);
        addRow(1, new Label("Content"), selected);
        addRow(2, new Label("Overlay"), overlay);
        addRow(3, new Label("Colours"), colours);
        addRow(4, new Label("Size"), scale);
        add(slide, 1, 5);
        add(legend, 1, 6);
        slide.setId("picture-slide");
        slide.disableProperty().bind(format.valueProperty().map(chosen -> !chosen.hasSize()));
        scale.disableProperty().bind(slide.disableProperty().or(slide.selectedProperty()));
    }

    /// Lets a slide show only what a what-if step affects, and proposes that.
    void offerAffected() {
        Runnable offer = () -> {
            if (isSlide() == selected.getItems().contains(Content.AFFECTED)) {
                return;
            }
            Content chosen = selected.getValue();
            if (isSlide()) {
                selected.getItems().add(Content.AFFECTED);
            } else {
                selected.getItems().remove(Content.AFFECTED);
            }
            selected.setValue(chosen == Content.SELECTION ? chosen : isSlide() ? Content.AFFECTED : Content.WHOLE);
        };
        slide.selectedProperty().subscribe(offer);
        format.valueProperty().subscribe(offer);
    }

    boolean isWhole() {
        return selected.getValue() == Content.WHOLE;
    }

    boolean isSlide() {
        return slide.isSelected() && format().hasSize();
    }

    /// Calls a listener after each change.
    void listen(Runnable listener) {
        List.of(format, selected, overlay, colours, scale).forEach(box -> box.valueProperty().subscribe(listener));
        List.of(slide, legend).forEach(box -> box.selectedProperty().subscribe(listener));
    }

    private static <T> ComboBox<T> box(String id, List<T> values, Function<T, String> title) {
        return ChoiceWords.box(id, values, title, WIDTH);
    }

    private static String title(Overlay overlay) {
        return overlay == Overlay.NONE ? "None" : Legend.of(overlay).title();
    }

    private static String words(Palette palette) {
        String name = palette.name().replace('_', ' ');
        return name.charAt(0) + name.substring(1).toLowerCase(Locale.ROOT);
    }

    PictureFormat format() {
        return format.getValue();
    }

    /// @param selection what is selected
    /// @param findings  of the design
    ExportOptions options(List<ElementId> selection, List<Finding> findings) {
        Look look = Look.PRINT.withColours(colours.getValue()).withOverlay(overlay.getValue(), findings).withLegend(legend.isSelected())
                .withScale(scale.getValue());
        return ExportOptions.DEFAULT.withLook(look).withSelect(selected.getValue() == Content.SELECTION ? selection : List.of());
    }
}
