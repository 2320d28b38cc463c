package org.quorate.app.panel.problems;

import java.time.LocalDate;
import java.util.List;
import java.util.function.Consumer;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.TextField;
import javafx.scene.input.MouseEvent;
import javafx.scene.layout.FlowPane;
import javafx.scene.layout.VBox;
import org.quorate.app.widget.control.Buttons;
import org.quorate.app.widget.control.Labels;
import org.quorate.finding.Finding;
import org.quorate.model.Settings;
import org.quorate.rules.Waiving;

/// Accepts a finding as it is: with a reason, by whom, and until when.
final class AcceptPart extends VBox {

    private final AcceptanceFields fields;
    private final TextField reason;
    private final Label missing = Labels.of("enter a reason first", "muted");
    private final Button all;
    private List<Finding> alike = List.of();

    /// @param name   who accepts it, as far as is known
    /// @param accept keeps it in the design
    AcceptPart(Finding finding, String name, LocalDate today, Consumer<List<Settings.Waiver>> accept) {
        getStyleClass().addAll("finding-part", "finding-choice");
        fields = new AcceptanceFields("Why is this finding acceptable?", name, today);
        reason = fields.reasonField();
        Button button = Buttons.of("Accept", () -> accept.accept(waivers(finding)));
        button.setId("accept");
        button.disableProperty().bind(reason.textProperty().map(String::isBlank));
        all = Buttons.of("", () -> accept.accept(alike.stream().flatMap(each -> waivers(each).stream()).distinct().toList()));
        all.setId("accept-all");
        all.disableProperty().bind(button.disableProperty());
        all.managedProperty().bind(all.visibleProperty());
        List.of(button, all).forEach(each -> each.setMinWidth(USE_PREF_SIZE));
        missing.visibleProperty().bind(button.disableProperty());
        reason.setOnAction(_ -> button.fire());
        getChildren().addAll(Labels.wrapped("Accept this finding", "strong"), fields, new FlowPane(6, 4, button, all, missing));
        addEventHandler(MouseEvent.MOUSE_CLICKED, event -> {
            if (event.getTarget() == this || event.getTarget() instanceof javafx.scene.text.Text) {
                write();
            }
        });
    }

    /// Lets one reason do for all findings of the rule.
    void offer(List<Finding> ofTheRule) {
        alike = ofTheRule;
        all.setVisible(alike.size() > 1);
        all.setText("All %d findings of this rule".formatted(alike.size()));
    }

    /// Puts the cursor into the reason.
    void write() {
        reason.requestFocus();
    }

    private List<Settings.Waiver> waivers(Finding finding) {
        return Waiving.waivers(finding, fields.reason(), fields.owner(), fields.until());
    }
}
