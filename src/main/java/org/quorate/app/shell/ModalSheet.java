package org.quorate.app.shell;

import java.util.Objects;
import java.util.stream.Stream;
import javafx.application.Platform;
import javafx.geometry.Pos;
import javafx.scene.Node;
import javafx.scene.Scene;
import javafx.scene.layout.Region;
import javafx.scene.layout.StackPane;
import javafx.util.Subscription;
import org.quorate.app.action.Actions;
import org.quorate.app.action.Command;
import org.quorate.app.document.DesignSession;

/// Shows a large dialog over the work area. No other command runs while it is open.
public final class ModalSheet {

    private ModalSheet() {
    }

    /// @param cancel  runs if the design is replaced, for example by a dropped file
    /// @param refocus runs after Tab has left the dialog
    /// @return removes the dialog
    public static Subscription show(Region dialog, StackPane layers, DesignSession session, Actions actions, Runnable cancel,
            Runnable refocus) {
        StackPane backdrop = new StackPane(dialog);
        backdrop.getStyleClass().add("sheet-backdrop");
        backdrop.setAlignment(Pos.TOP_CENTER);
        backdrop.setMinSize(0, 0);
        backdrop.setPrefSize(0, 0);
        Scene scene = layers.getScene();
        Node focused = scene.getFocusOwner();
        Subscription replaced = session.listen((before, after) -> {
            if (!after.equals(before)) {
                cancel.run();
            }
        });
        Subscription focus = scene.focusOwnerProperty().subscribe(() -> Platform.runLater(() -> {
            if (dialog.getScene() != null
                    && Stream.iterate(scene.getFocusOwner(), Objects::nonNull, Node::getParent).noneMatch(dialog::equals)) {
                refocus.run();
            }
        }));
        actions.allow(layers, command -> command == Command.QUIT);
        layers.getChildren().add(backdrop);
        return Subscription.combine(replaced, focus, () -> {
            layers.getChildren().remove(backdrop);
            actions.allow(layers, _ -> true);
            (focused != null && focused.getScene() != null ? focused : layers).requestFocus();
        });
    }
}
