package org.quorate.app.files;

import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import javafx.geometry.Pos;
import javafx.scene.control.ComboBox;
import javafx.scene.control.Label;
import javafx.scene.layout.GridPane;
import org.quorate.app.widget.control.ChoiceWords;
import org.quorate.app.widget.control.Labels;

/// Asks what kind of file a report is, and since when it tells the changes.
final class ReportChoice extends GridPane {

    private static final double WIDTH = 400;

    private final ComboBox<Format> format = ChoiceWords.box("report-format", List.of(Format.values()), Format::title, WIDTH);
    private final ComboBox<Since> since;

    enum Format {
        PDF("PDF: A4 pages for printing and signing", ".pdf"),
        HTML("HTML: a single file for any browser", ".html");

        private final String title;
        private final String ending;

        Format(String title, String ending) {
            this.title = title;
            this.ending = ending;
        }

        String title() {
            return title;
        }

        String ending() {
            return ending;
        }
    }

    /// What the design is held against.
    ///
    /// @param effect  on the report, as a sentence
    /// @param earlier empty: nothing, or files that are still to be chosen
    record Since(String title, String effect, Supplier<Optional<Opened>> earlier) {
    }

    /// @param choices the first one is proposed
    ReportChoice(List<Since> choices) {
        since = ChoiceWords.box("report-since", choices, Since::title, WIDTH);
        Label effect = Labels.wrapped("", "muted");
        effect.setId("report-effect");
        effect.textProperty().bind(since.valueProperty().map(Since::effect));
        effect.setPrefSize(WIDTH, 40);
        effect.setAlignment(Pos.TOP_LEFT);
        setHgap(12);
        setVgap(8);
        addRow(0, new Label("Format"), format);
        addRow(1, new Label("Show changes since"), since);
        add(effect, 1, 2);
    }

    Format format() {
        return format.getValue();
    }

    Since since() {
        return since.getValue();
    }
}
