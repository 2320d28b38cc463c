package org.quorate.app.widget.control;

import javafx.scene.control.ScrollPane;
import javafx.scene.control.skin.ScrollPaneSkin;

/// Draws the content of a scroll pane directly. JavaFX normally keeps an image of the viewport, and does not release that image when the
/// pane is discarded. Each rebuilt panel would then occupy memory until the heap is full. `base.css` selects this skin.
public final class UncachedScrollPaneSkin extends ScrollPaneSkin {

    public UncachedScrollPaneSkin(ScrollPane pane) {
        super(pane);
        getChildren().forEach(part -> part.setCache(false));
    }
}
