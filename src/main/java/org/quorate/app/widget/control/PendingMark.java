package org.quorate.app.widget.control;

import javafx.animation.PauseTransition;
import javafx.beans.property.BooleanProperty;
import javafx.beans.property.SimpleBooleanProperty;
import javafx.beans.value.ObservableValue;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.util.Duration;
import org.quorate.app.task.Freshness;

/// Marks the nodes that show a result of background work. They are dimmed while the result is pending, and hidden while it belongs to
/// another design. A hidden node keeps its room and the keyboard focus.
public final class PendingMark {

    /// How long a pending result stays unmarked. Most are replaced sooner, and would only flicker.
    public static final Duration PATIENCE = Duration.millis(200);
    public static final double DIMMED = 0.45;

    private final BooleanProperty overdue = new SimpleBooleanProperty();
    private final BooleanProperty absent = new SimpleBooleanProperty();
    private final ObservableValue<Double> dimming = overdue.map(isOverdue -> isOverdue ? DIMMED : 1.0);
    private final ObservableValue<Double> opacity = absent.flatMap(isAbsent -> dimming.map(dimmed -> isAbsent ? 0.0 : dimmed));

    public PendingMark(ObservableValue<Freshness> freshness) {
        PauseTransition patience = new PauseTransition(PATIENCE);
        patience.setOnFinished(_ -> overdue.set(true));
        freshness.subscribe(now -> {
            absent.set(now == Freshness.ABSENT);
            if (now == Freshness.CURRENT) {
                patience.stop();
                overdue.set(false);
            } else {
                patience.play();
            }
        });
    }

    /// Dims or hides nodes from now on.
    public void apply(Node... nodes) {
        for (Node node : nodes) {
            node.opacityProperty().bind(opacity);
            node.mouseTransparentProperty().bind(absent);
        }
    }

    /// Only dims nodes, because their owner removes the result of another design.
    public void dim(Node... nodes) {
        for (Node node : nodes) {
            node.opacityProperty().bind(dimming);
        }
    }

    /// Whether the patience has run out.
    public ObservableValue<Boolean> overdue() {
        return overdue;
    }

    /// Creates a label that says in words what the dimming means.
    public Label sign() {
        Label sign = Labels.of("Updating…", "pending-sign");
        sign.visibleProperty().bind(overdue);
        sign.setMouseTransparent(true);
        return sign;
    }
}
