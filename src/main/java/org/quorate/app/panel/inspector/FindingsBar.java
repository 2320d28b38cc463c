package org.quorate.app.panel.inspector;

import atlantafx.base.controls.Spacer;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import javafx.geometry.Pos;
import javafx.scene.control.Button;
import javafx.scene.control.ContentDisplay;
import javafx.scene.control.Hyperlink;
import javafx.scene.control.Label;
import javafx.scene.control.ScrollPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.VBox;
import org.quorate.app.widget.control.Icons;
import org.quorate.app.widget.control.Labels;
import org.quorate.app.widget.control.WrappedButton;
import org.quorate.app.widget.finding.FindingCard;
import org.quorate.app.widget.finding.Severities;
import org.quorate.finding.Finding;
import org.quorate.finding.Fix;
import org.quorate.text.Count;

/// The findings of the selected object, below the inspector's fields, where a new finding moves no field. It shows only
/// the worst one until it is opened.
final class FindingsBar extends VBox {

    private static final int CARDS = 3;

    private final BiConsumer<Finding, Fix> fix;
    private final Consumer<Finding> explain;
    private final Label message = Labels.wrapped("");
    private final Label rule = Labels.of("", "mono", "muted");
    private final Label count = Labels.of("", "muted");
    private final VBox cards = new VBox();
    private final ScrollPane details = new ScrollPane(cards);
    private List<Finding> findings = List.of();
    private boolean isOpen;

    FindingsBar(BiConsumer<Finding, Fix> fix, Consumer<Finding> explain) {
        this.fix = fix;
        this.explain = explain;
        setId("inspector-findings");
        count.setContentDisplay(ContentDisplay.RIGHT);
        HBox summary = new HBox(8, rule, new Spacer(), count);
        summary.setAlignment(Pos.CENTER_LEFT);
        Button line = new WrappedButton(new VBox(2, summary, message), () -> {
            isOpen = !isOpen;
            show(findings);
        });
        line.setId("inspector-findings-line");
        message.managedProperty().bind(message.visibleProperty());
        line.accessibleTextProperty().bind(message.textProperty());
        cards.getStyleClass().add("cards");
        details.setFitToWidth(true);
        getChildren().addAll(line, details);
        setMinHeight(USE_PREF_SIZE);
        show(findings);
    }

    /// @param present the worst first
    void show(List<Finding> present) {
        findings = present;
        setVisible(!present.isEmpty());
        setManaged(isVisible());
        details.setVisible(isOpen);
        details.setManaged(isOpen);
        cards.getChildren().setAll(present.stream().limit(isOpen ? CARDS : 0)
                .map(finding -> new FindingCard(finding, chosen -> fix.accept(finding, chosen), () -> explain.accept(finding))).toList());
        // Only the fix of the worst finding is the main button.
        cards.getChildren().stream().skip(1).flatMap(card -> card.lookupAll(".accent").stream())
                .forEach(button -> button.getStyleClass().remove("accent"));
        if (isOpen && present.size() > CARDS) {
            Hyperlink more = new Hyperlink((present.size() - CARDS) + " more");
            more.setOnAction(_ -> explain.accept(present.get(CARDS)));
            cards.getChildren().add(more);
        }
        present.stream().findFirst().ifPresent(worst -> {
            getStyleClass().setAll("findings-bar", worst.severity().word());
            message.setText(worst.message());
            // The first card repeats the message.
            message.setVisible(!isOpen);
            rule.setText(worst.rule());
            rule.setGraphic(Severities.icon(worst.severity(), 16));
            count.setText(Count.of(present.size(), "finding"));
            count.setGraphic(Icons.of(isOpen ? "mdi2c-chevron-down" : "mdi2c-chevron-up"));
        });
    }
}
