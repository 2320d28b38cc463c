package org.quorate.app.mode.whatif;

import javafx.application.Platform;
import org.quorate.app.mode.whatif.timeline.TimelineBar;
import org.quorate.app.view.Views;
import org.quorate.app.view.canvas.CanvasView;

/// Folds the timeline while the diagram needs its room. That depends on the design and the window, so a failure does not move the diagram.
final class TimelineFolding {
    /// The other views need this height for their bars, their legend and a row of boxes.
    private static final double LEAST_HEIGHT = 480;
    /// The height of the bar below the Hardware view.
    private static final double FOOT = 30;

    private final TimelineBar timeline;
    private final Views views;
    private final CanvasView canvas;
    private boolean isDue;

    TimelineFolding(TimelineBar timeline, Views views, CanvasView canvas) {
        this.timeline = timeline;
        this.views = views;
        this.canvas = canvas;
        views.layoutBoundsProperty().subscribe(this::request);
        views.shownProperty().subscribe(this::request);
        timeline.sceneProperty().subscribe(() -> {
            timeline.forgetChoice();
            request();
        });
    }

    /// Decides again, once the present layout pass is over.
    void request() {
        if (!isDue && timeline.getScene() != null) {
            isDue = true;
            Platform.runLater(this::decide);
        }
    }

    private void decide() {
        isDue = false;
        if (timeline.getScene() == null) {
            return;
        }
        timeline.getScene().getRoot().applyCss();
        timeline.getScene().getRoot().layout();
        double height = views.getHeight() - timeline.possibleGrowth();
        boolean isLow = views.shown() != canvas && height < LEAST_HEIGHT;
        timeline.suggestFolding(isLow || !canvas.model().namesAllIn(views.getWidth(), height - FOOT));
    }
}
