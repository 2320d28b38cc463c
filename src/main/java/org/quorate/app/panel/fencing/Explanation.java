package org.quorate.app.panel.fencing;

import java.util.Optional;
import javafx.scene.control.Label;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;
import org.quorate.analysis.fencing.availability.FencingMatrix;
import org.quorate.analysis.fencing.availability.Verdict;
import org.quorate.analysis.nodes.Node;
import org.quorate.app.widget.control.Cards;
import org.quorate.app.widget.control.Labels;

/// A card beside a cell of the matrix: each device of the try with all that speaks against it, where the cell names the worst alone.
final class Explanation {

    private static final double WIDTH = 340;

    private Explanation() {
    }

    static void show(Region cell, Node node, FencingMatrix.Way way) {
        Cards.show(cell, content(node, way));
    }

    /// What a question mark stands for, and how it is answered.
    static Optional<String> of(Verdict.Cause cause) {
        return Optional.ofNullable(switch (cause) {
            case DEVICES_UNKNOWN -> "The fence devices are unknown. Import the CIB to see them.";
            case WATCHDOG_UNKNOWN -> "The design specifies no watchdog for the host. Select the host and set Watchdog in the inspector.";
            case TARGETS_UNKNOWN ->
                    "Pacemaker queries the fence device for its targets at run time. To check the targets, set a host list.";
            default -> null;
        });
    }

    static VBox content(Node node, FencingMatrix.Way way) {
        VBox content = new VBox(Labels.of(
                way.level().map(level -> "Fencing level %s for node %s".formatted(level.index(), node.name()))
                        .orElse("Fencing of " + node.name()),
                "strong"));
        content.getStyleClass().add("explanation");
        content.setPrefWidth(WIDTH);
        for (FencingMatrix.Cell each : way.cells()) {
            Label device = Labels.wrapped(each.device() + " " + each.verdict().kind().label());
            device.setGraphic(FencingPanel.icon(each.verdict()));
            content.getChildren().add(device);
            each.verdict().reasons().stream().map(Verdict.Reason::text)
                    .forEach(reason -> content.getChildren().add(Labels.wrapped(reason, "explanation-reason")));
        }
        if (way.verdict().has(Verdict.Cause.POWER_UNKNOWN)) {
            content.getChildren().add(Labels.wrapped("To check the power source, connect each node's host to a PDU.", "muted"));
        }
        if (way.verdict().has(Verdict.Cause.NETWORK_UNKNOWN)) {
            content.getChildren().add(Labels.wrapped("To check the network path, connect the BMC or PDU to a switch.", "muted"));
        }
        return content;
    }
}
