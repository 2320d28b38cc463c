package org.quorate.app.panel.preview;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import javafx.beans.value.ObservableValue;
import javafx.scene.control.Label;
import javafx.scene.control.Tooltip;
import javafx.scene.layout.VBox;
import org.jspecify.annotations.NullMarked;
import org.kordamp.ikonli.javafx.FontIcon;
import org.quorate.diff.Hazard;
import org.quorate.finding.LeftOut;
import org.quorate.text.Count;

/// Shows the design's errors, and the limits and purpose of an export, above its text.
@NullMarked
final class ExportNotices extends VBox {

    /// Further sentences are in the tooltip.
    private static final int SHOWN_SENTENCES = 3;
    private static final int SHOWN_ITEMS = 2;

    private final Label interruptions = label("export-interruptions");
    private final Label errors = label("export-errors");
    private final Label extent = label("export-complete");
    private final Label caution = label("export-caution");

    ExportNotices(ObservableValue<String> purpose) {
        Label explanation = label("export-explanation");
        explanation.getStyleClass().add("purpose");
        explanation.textProperty().bind(purpose);
        interruptions.getStyleClass().add("incomplete");
        interruptions.setGraphic(new FontIcon("mdi2a-alert"));
        errors.getStyleClass().add("wrong");
        errors.setGraphic(new FontIcon("mdi2a-alert-octagon"));
        extent.setText("Generating the export…");
        caution.getStyleClass().add("told");
        caution.setGraphic(new FontIcon("mdi2i-information"));
        getChildren().addAll(interruptions, errors, extent, caution, explanation);
    }

    private static Label label(String id) {
        Label label = new Label();
        label.setId(id);
        label.getStyleClass().add("export-state");
        label.setMaxWidth(Double.MAX_VALUE);
        label.setWrapText(true);
        label.setMinHeight(USE_PREF_SIZE);
        label.visibleProperty().bind(label.textProperty().isNotEmpty());
        label.managedProperty().bind(label.visibleProperty());
        return label;
    }

    void showErrors(List<String> found) {
        errors.setText(found.isEmpty() ? "" : Count.of(found.size(), "error") + " in the design: " + shortened(found));
        errors.setTooltip(new Tooltip(String.join("\n", found)));
    }

    void showFailure(RuntimeException failure) {
        showExtent("The export failed: " + failure.getMessage(), false, List.of());
        interruptions.setText("");
        caution.setText("");
    }

    void show(ExportRequest request, ExportRequest.Exported exported) {
        List<String> leftOut = exported.shown().leftOut().stream().map(LeftOut::message).toList();
        List<String> warnings = exported.shown().warnings();
        List<String> risks = exported.hazards().stream().map(Hazard::told).toList();
        List<String> lines = new ArrayList<>();
        if (!warnings.isEmpty()) {
            lines.add(Count.of(warnings.size(), "warning") + ": " + shortened(warnings));
        }
        if (!exported.hazards().isEmpty()) {
            lines.add(listed("Risks during the change:", exported.hazards().stream().map(Hazard::what).toList()));
        }
        interruptions.setText(String.join(" ", exported.interruptions()));
        boolean isComplete = lines.isEmpty() && leftOut.isEmpty() && exported.interruptions().isEmpty() && !request.lacksSelection()
                && (request.baseline().isPresent() || !request.isChangeScript());
        lines.add(request.isChangeScript() ? changes(request, exported, leftOut) : contents(request, leftOut));
        showExtent(String.join("\n", lines), isComplete,
                Stream.of(warnings, risks, leftOut).flatMap(List::stream).toList());
        caution.setText(exported.caution().orElse(""));
    }

    private void showExtent(String text, boolean isComplete, List<String> details) {
        extent.setText(text);
        extent.getStyleClass().setAll("export-state", isComplete ? "complete" : "incomplete");
        extent.setGraphic(new FontIcon(isComplete ? "mdi2c-check-circle" : "mdi2a-alert"));
        extent.setTooltip(details.isEmpty() ? null : new Tooltip(String.join("\n", details)));
    }

    private static String contents(ExportRequest request, List<String> leftOut) {
        if (request.lacksSelection()) {
            return "Select the objects to export, such as a guest node.";
        }
        String missing = (leftOut.size() > 1 ? leftOut.size() + " items are converted or not exported: " : "") + shortened(leftOut);
        if (!request.part().isEmpty()) {
            return ("This export contains only the selected objects and their dependencies. " + missing).strip();
        }
        return leftOut.isEmpty() ? "The export contains everything that this format supports." : missing;
    }

    private static String changes(ExportRequest request, ExportRequest.Exported exported, List<String> manual) {
        if (request.baseline().isEmpty()) {
            return "There is no saved version to compare with. Use File > Compare versions to create a change script from any version.";
        }
        String since = request.startsFromImport() ? "since the import." : "since the last save.";
        if (exported.whole().text().isEmpty()) {
            return "No changes " + since;
        }
        if (!manual.isEmpty()) {
            return "The script's header lists %s.".formatted(Count.of(manual.size(), "manual step"));
        }
        return "The script applies all changes " + since;
    }

    /// Shows the first items, each on a line of its own.
    private static String listed(String title, List<String> items) {
        StringBuilder text = new StringBuilder(title);
        for (String item : items.subList(0, Math.min(SHOWN_ITEMS, items.size()))) {
            text.append("\n• ").append(item);
        }
        return text + (items.size() > SHOWN_ITEMS ? "\n• and %d more".formatted(items.size() - SHOWN_ITEMS) : "");
    }

    private static String shortened(List<String> sentences) {
        int others = sentences.size() - SHOWN_SENTENCES;
        return String.join(" ", sentences.stream().limit(SHOWN_SENTENCES).toList()) + (others > 0 ? " And %d more.".formatted(others) : "");
    }
}
