package org.quorate.app.dialog.blueprint;

import atlantafx.base.controls.Spacer;
import javafx.geometry.Pos;
import javafx.scene.Node;
import javafx.scene.control.ScrollPane;
import javafx.scene.control.TextArea;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.StackPane;
import javafx.scene.layout.VBox;
import org.quorate.app.widget.control.Icons;
import org.quorate.app.widget.control.Labels;
import org.quorate.app.widget.control.PendingMark;
import org.quorate.app.widget.finding.Severities;
import org.quorate.app.widget.theme.Theme;
import org.quorate.finding.Severity;
import org.quorate.model.TaskGroup;

/// The right side of the dialog: drawings or commands, scenario results, findings and tasks.
final class PreviewPane extends VBox {

    private final FittedDrawing cluster;
    private final FittedDrawing services;
    private final TextArea commands = new TextArea();
    private final StackPane pictures;
    private final VBox lines = new VBox(7);

    PreviewPane(Theme theme, PendingMark pending) {
        cluster = new FittedDrawing(theme);
        services = new FittedDrawing(theme);
        VBox diagram = new VBox(Labels.of("Cluster", "muted"), cluster, Labels.of("Services", "muted"), services);
        diagram.getStyleClass().add("blueprint-diagram");
        commands.setId("blueprint-script");
        commands.setEditable(false);
        commands.setWrapText(true);
        commands.getStyleClass().add("mono");
        commands.visibleProperty().bind(diagram.visibleProperty().not());
        pictures = new StackPane(diagram, commands);
        Segments views = new Segments();
        views.add("blueprint-diagram", "Diagram", () -> diagram.setVisible(true)).setSelected(true);
        views.add("blueprint-commands", "pcs commands", () -> diagram.setVisible(false));
        HBox head = new HBox(Labels.of("Preview", "strong"), new Spacer(), views);
        pending.dim(pictures, lines);
        head.setAlignment(Pos.CENTER_LEFT);
        lines.setId("blueprint-results");
        ScrollPane scrolled = new ScrollPane(lines);
        scrolled.setFitToWidth(true);
        scrolled.setPrefHeight(200);
        scrolled.setMinHeight(130);
        setVgrow(scrolled, Priority.ALWAYS);
        getStyleClass().addAll("blueprint-preview", "coverage-background");
        getChildren().addAll(head, pictures, scrolled);
    }

    void show(BlueprintPreview preview) {
        pictures.setVisible(true);
        cluster.show(preview.cluster());
        services.show(preview.services());
        commands.setText(preview.commands());
        lines.getChildren().setAll(preview.lines().stream().map(line -> row(
                line.severity().<Node>map(severity -> Severities.icon(severity, 15))
                        .orElseGet(() -> Icons.of("mdi2c-check-circle", "ok-icon")),
                line.text())).toList());
        if (!preview.outside().isEmpty()) {
            HBox head = new HBox(Labels.of("To do outside the cluster", "strong"), new Spacer(), Labels.of("Added to the report", "muted"));
            head.getStyleClass().add("blueprint-section");
            lines.getChildren().add(head);
        }
        int number = 0;
        for (TaskGroup group : preview.outside()) {
            lines.getChildren().add(Labels.of(group.title(), "muted"));
            for (String task : group.texts()) {
                number++;
                lines.getChildren().add(row(Labels.of(Integer.toString(number), "muted"), task));
            }
        }
    }

    void refuse(String reason) {
        pictures.setVisible(false);
        lines.getChildren().setAll(reason.lines().map(line -> row(Severities.icon(Severity.ERROR, 15), line)).toList());
    }

    private static HBox row(Node sign, String text) {
        VBox margin = new VBox(sign);
        margin.setMinWidth(18);
        margin.setAlignment(Pos.TOP_CENTER);
        return new HBox(7, margin, Labels.wrapped(text));
    }
}
