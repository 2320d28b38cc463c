package org.quorate.app.panel.problems;

import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import javafx.scene.Node;
import javafx.scene.control.ComboBox;
import javafx.scene.control.Label;
import javafx.scene.control.TextField;
import javafx.scene.layout.HBox;
import javafx.scene.layout.VBox;
import org.quorate.app.widget.control.ChoiceWords;
import org.quorate.app.widget.control.Labels;
import org.quorate.app.widget.control.ValueField;
import org.quorate.model.Design;
import org.quorate.model.Settings;

/// The reason, owner and expiry date of an accepted finding or risk.
public final class AcceptanceFields extends VBox {

    private final TextField reason = new ValueField();
    private final TextField by = new ValueField();
    private final ComboBox<Optional<LocalDate>> until = new ComboBox<>();

    public AcceptanceFields(String prompt, String owner, LocalDate today) {
        super(8);
        reason.setId("accept-reason");
        reason.setPromptText(prompt);
        by.setId("accept-by");
        by.setText(owner);
        by.setPromptText("your name");
        until.setId("accept-until");
        List.of(1, 3, 6, 12).forEach(months -> until.getItems().add(Optional.of(today.plusMonths(months))));
        until.getItems().add(Optional.empty());
        until.setConverter(new ChoiceWords<>(day -> day.map(Days::of).orElse("never")));
        until.setValue(Optional.of(today.plusMonths(3)));
        Label heading = Labels.wrapped("Reason (saved in the design and shown in the report)", "muted");
        heading.setLabelFor(reason);
        getChildren().addAll(heading, reason, row("Accepted by", by), row("Expiry date", until));
    }

    /// Returns the latest owner of an accepted finding, or else the author.
    public static String likelyOwner(Design design) {
        return design.settings().waivers().stream().map(Settings.Waiver::by).filter(name -> !name.isEmpty()).reduce((_, last) -> last)
                .orElse(design.info().author());
    }

    public String reason() {
        return reason.getText().strip();
    }

    public String owner() {
        return by.getText().strip();
    }

    public Optional<LocalDate> until() {
        return until.getValue();
    }

    TextField reasonField() {
        return reason;
    }

    private static HBox row(String label, Node field) {
        Label name = Labels.of(label, "accept-label");
        name.setLabelFor(field);
        HBox row = new HBox(name, field);
        row.getStyleClass().add("accept-row");
        return row;
    }
}
