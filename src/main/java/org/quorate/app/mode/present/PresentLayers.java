package org.quorate.app.mode.present;

import javafx.geometry.Pos;
import javafx.scene.input.KeyCombination;
import javafx.scene.layout.Region;
import javafx.scene.layout.StackPane;
import javafx.stage.Stage;

/// The root of a window's scene: the usual content, or a presentation on the full screen. The hidden content keeps its size meanwhile,
/// so that no panel folds and no drawing moves.
public final class PresentLayers extends StackPane {

    private final Stage stage;
    private final Region content;
    private boolean wasFullScreen;

    public PresentLayers(Stage stage, Region content) {
        super(content);
        this.stage = stage;
        this.content = content;
        setAlignment(Pos.TOP_LEFT);
        content.setMinSize(0, 0);
        layoutBoundsProperty().subscribe(() -> content.setManaged(content.isVisible()));
    }

    void cover(Region presentation) {
        content.setVisible(false);
        content.setManaged(false);
        getChildren().add(presentation);
        wasFullScreen = stage.isFullScreen();
        // Esc leaves the presentation, and with it the full screen.
        stage.setFullScreenExitKeyCombination(KeyCombination.NO_MATCH);
        stage.setFullScreen(true);
    }

    void uncover() {
        boolean willShrink =
                stage.isFullScreen() && !wasFullScreen && (getWidth() != content.getWidth() || getHeight() != content.getHeight());
        getChildren().retainAll(content);
        content.setVisible(true);
        content.setManaged(!willShrink);
        stage.setFullScreen(wasFullScreen);
        stage.setFullScreenExitKeyCombination(null);
    }
}
