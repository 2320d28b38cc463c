package org.quorate.app.widget.control;

import java.util.Objects;
import javafx.event.EventHandler;
import javafx.geometry.Bounds;
import javafx.scene.Node;
import javafx.scene.Scene;
import javafx.scene.input.MouseEvent;
import javafx.util.Duration;
import javafx.util.Subscription;
import org.controlsfx.control.PopOver;

/// Cards that explain something beside it, until something else is clicked or what they explain is gone.
public final class Cards {

    private Cards() {
    }

    public static void show(Node beside, Node content) {
        show(beside, content, false);
    }

    public static void showBelow(Node beside, Node content) {
        show(beside, content, true);
    }

    private static void show(Node beside, Node content, boolean below) {
        PopOver card = new PopOver(content);
        // its own sheet is white in every theme
        card.getRoot().getStylesheets().setAll(Objects.requireNonNull(Cards.class.getResource("card.css")).toExternalForm());
        card.setArrowLocation(below ? PopOver.ArrowLocation.TOP_CENTER : PopOver.ArrowLocation.BOTTOM_CENTER);
        card.getScene().getStylesheets().setAll(beside.getScene().getStylesheets());
        Bounds place = beside.localToScreen(beside.getBoundsInLocal());
        // styled as a part of the window: below a link all its texts would be links; a click on its owner does not close it by itself
        Scene window = beside.getScene();
        EventHandler<MouseEvent> away = _ -> card.hide();
        Subscription gone = beside.sceneProperty().subscribe(() -> card.hide(Duration.ZERO));
        card.setOnHidden(_ -> {
            window.removeEventFilter(MouseEvent.MOUSE_PRESSED, away);
            gone.unsubscribe();
        });
        card.show(window.getRoot(), place.getCenterX(), below ? place.getMaxY() : place.getMinY());
        window.addEventFilter(MouseEvent.MOUSE_PRESSED, away);
    }
}
