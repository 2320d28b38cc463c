package org.quorate.app.widget.control;

import javafx.scene.Node;

/// Defers a panel's updates while it is behind another tab or its window is still opening.
public final class WhenVisible {

    private WhenVisible() {
    }

    /// @param show brings the node up to date
    /// @return does so now when the node stands in a window, else once when it comes into one
    public static Runnable by(Node node, Runnable show) {
        boolean[] due = new boolean[1];
        node.sceneProperty().subscribe(scene -> {
            if (scene != null && due[0]) {
                due[0] = false;
                show.run();
            }
        });
        return () -> {
            if (node.getScene() == null) {
                due[0] = true;
            } else {
                show.run();
            }
        };
    }
}
