package org.quorate.app.mode.compare;

import java.util.Optional;
import javafx.beans.value.ObservableValue;
import javafx.scene.layout.BorderPane;
import org.quorate.app.widget.theme.Theme;
import org.quorate.diff.VariantSummary;

/// A comparison for the full screen: both drawings beside the summary, without the differences in detail and the script.
final class ComparisonSlide extends BorderPane {

    private static final double SUMMARY_SHARE = 0.4;
    /// The summary's font grows with the screen, so that the same rows fit on each.
    private static final double HEIGHT_IN_FONT_SIZES = 56;
    private static final double LEAST_FONT = 12;

    private final ComparedDrawings drawings;
    private final SummaryTable table = new SummaryTable();

    ComparisonSlide(ObservableValue<Theme> theme) {
        drawings = new ComparedDrawings("slide-canvas", theme, () -> {}, _ -> {});
        drawings.use(ComparedDrawings.Look.BESIDE);
        setId("compare-slide");
        setCenter(new BorderPane(drawings, null, null, CompareView.legend(), null));
        setRight(table);
        table.prefWidthProperty().bind(widthProperty().multiply(SUMMARY_SHARE));
        heightProperty().subscribe(height -> {
            double size = Math.max(LEAST_FONT, Math.rint(height.doubleValue() / HEIGHT_IN_FONT_SIZES));
            setStyle("-fx-font-size: " + size + "px");
        });
    }

    void show(Compared compared, Optional<VariantSummary> summary, Sides sides) {
        drawings.show(compared.pictures(), sides);
        drawings.fit();
        table.show(compared.comparison().all(), summary, sides);
    }

    void clear() {
        drawings.clear();
        table.clear();
    }

    @Override
    public void requestFocus() {
        table.requestFocus();
    }
}
