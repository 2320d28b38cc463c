package org.quorate.app.shell;

import javafx.application.Platform;
import javafx.scene.Scene;
import javafx.scene.shape.Rectangle;

/// Does something once a scene's present state is on the screen.
///
/// A pulse only hands the scene to the renderer, and a picture that was drawn by software needs the JavaFX thread once more to
/// be shown. A thread that goes on with other work then leaves the window black.
public final class Painted {

    private Painted() {
    }

    /// @param action runs on the JavaFX thread
    public static void then(Scene scene, Runnable action) {
        handedOver(scene, () -> {
            // the renderer takes one picture after the other, so this one waits for the scene's
            new Rectangle(1, 1).snapshot(null, null);
            // by now it has asked this thread to show the scene's
            Platform.runLater(action);
        });
    }

    /// The same without waiting for the renderer: what the action changes comes with the frame after this one.
    public static void handedOver(Scene scene, Runnable action) {
        Runnable[] once = new Runnable[1];
        once[0] = () -> {
            scene.removePostLayoutPulseListener(once[0]);
            Platform.runLater(action);
        };
        scene.addPostLayoutPulseListener(once[0]);
        Platform.requestNextPulse();
    }
}
