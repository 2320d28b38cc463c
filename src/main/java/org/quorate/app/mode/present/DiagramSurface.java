package org.quorate.app.mode.present;

import java.util.List;
import java.util.Optional;
import javafx.scene.layout.Region;
import org.quorate.app.view.canvas.paint.Colours;
import org.quorate.app.view.canvas.paint.ListCanvas;
import org.quorate.app.view.canvas.state.Viewport;
import org.quorate.app.widget.theme.Themes;
import org.quorate.drawing.shape.Group;
import org.quorate.drawing.shape.Shape;
import org.quorate.drawing.shape.Token;
import org.quorate.export.PictureArea;
import org.quorate.layout.Rect;

/// Paints the diagram of a presentation.
final class DiagramSurface extends Region {

    private static final double MARGIN = 8;
    /// The smallest text is this part of the screen's height: 12 pixels of 720.
    private static final double TEXT_SHARE = 1 / 60.0;
    private static final double LEAST_TEXT = 10;

    private final ListCanvas canvas = new ListCanvas();
    private final Themes themes;
    private Optional<PresentedPicture> shown = Optional.empty();

    DiagramSurface(Themes themes) {
        this.themes = themes;
        setId("present-diagram");
        setFocusTraversable(true);
        setAccessibleText("Diagram");
        getChildren().add(canvas);
    }

    PictureArea area(boolean frames) {
        Rect bounds = new Rect(MARGIN, MARGIN, Math.max(1, getWidth() - 2 * MARGIN), Math.max(1, getHeight() - 2 * MARGIN));
        return new PictureArea(bounds, Math.max(LEAST_TEXT, getScene().getHeight() * TEXT_SHARE), frames);
    }

    Optional<PresentedPicture> shown() {
        return shown;
    }

    void show(Optional<PresentedPicture> picture) {
        shown = picture;
        requestLayout();
    }

    @Override
    protected void layoutChildren() {
        List<Group> groups = shown.map(picture -> picture.fitted().groups()).orElse(List.of());
        List<Shape> marks = shown.stream().flatMap(picture -> picture.marked().stream())
                .<Shape>map(bounds -> new Shape.Frame(bounds.grown(4), Token.ACCENT, 3, 6)).toList();
        canvas.paint(groups, marks, Viewport.of(Math.max(1, getWidth()), Math.max(1, getHeight())), new Colours(themes.theme().palette()));
    }
}
