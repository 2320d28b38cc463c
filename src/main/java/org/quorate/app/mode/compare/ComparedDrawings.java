package org.quorate.app.mode.compare;

import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import javafx.beans.value.ObservableValue;
import javafx.scene.control.Label;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;
import org.quorate.app.view.canvas.Lens;
import org.quorate.app.view.canvas.state.Viewport;
import org.quorate.app.widget.control.Labels;
import org.quorate.app.widget.theme.Theme;
import org.quorate.drawing.DiffDrawings;
import org.quorate.drawing.Drawing;
import org.quorate.model.ElementId;

/// The drawings of two compared designs: one of them, both over each other, or both side by side.
final class ComparedDrawings extends HBox implements Lens {

    /// Wide designs are above each other if that makes them so much larger.
    private static final double STACKING_GAIN = 1.3;

    private final ComparedCanvas one;
    private final ComparedCanvas other;
    private final Label beforeTitle = Labels.of("", "muted", "compare-version");
    private final Label nowTitle = Labels.of("", "muted", "compare-version");
    private final Runnable moved;
    private Look look = Look.OVER;
    private Optional<DiffDrawings> shown = Optional.empty();

    /// How the two designs are shown.
    enum Look {
        OVER("Overlay"), BESIDE("Side by side"), BEFORE("Before"), NOW("Now");

        private final String title;

        Look(String title) {
            this.title = title;
        }

        String title() {
            return title;
        }
    }

    /// @param id     that of the first canvas
    /// @param moved  is told when another part of the drawings is in view
    /// @param choose gets the clicked objects, the innermost first
    ComparedDrawings(String id, ObservableValue<Theme> theme, Runnable moved, Consumer<Collection<ElementId>> choose) {
        this.moved = moved;
        one = new ComparedCanvas(id, theme, this::looked, choose::accept);
        other = new ComparedCanvas(id + "-now", theme, this::looked, choose::accept);
        getChildren().add(one);
        getStyleClass().add("compare-canvases");
        HBox.setHgrow(one, Priority.ALWAYS);
    }

    void use(Look wanted) {
        if (wanted != look) {
            look = wanted;
            if (look == Look.BESIDE) {
                getChildren().setAll(captioned(Look.BEFORE, beforeTitle, one), captioned(Look.NOW, nowTitle, other));
            } else {
                getChildren().setAll(one);
            }
            draw();
            fit();
        }
    }

    private static VBox captioned(Look side, Label title, ComparedCanvas canvas) {
        Label name = Labels.of(side.title(), "strong", "compare-caption");
        name.setMinWidth(USE_PREF_SIZE);
        HBox caption = new HBox(name, title);
        caption.getStyleClass().add("compare-captions");
        VBox half = new VBox(caption, canvas);
        half.setMinWidth(0);
        half.setPrefWidth(1);
        VBox.setVgrow(canvas, Priority.ALWAYS);
        HBox.setHgrow(half, Priority.ALWAYS);
        return half;
    }

    void show(DiffDrawings pictures, Sides sides) {
        shown = Optional.of(pictures);
        beforeTitle.setText(sides.before());
        nowTitle.setText(sides.now());
        draw();
    }

    void clear() {
        shown = Optional.empty();
        beforeTitle.setText("");
        nowTitle.setText("");
        one.clear();
        other.clear();
    }

    private void draw() {
        shown.ifPresent(pictures -> {
            Drawing first = switch (look) {
                case OVER -> pictures.over();
                case BESIDE, BEFORE -> pictures.before();
                case NOW -> pictures.after();
            };
            // Side by side, both halves show the same area.
            List<Drawing> whole = look == Look.BESIDE ? List.of(first, pictures.after()) : List.of(first);
            one.show(first, whole);
            other.show(pictures.after(), whole);
            requestLayout();
        });
    }

    @Override
    protected void layoutChildren() {
        if (look != Look.BESIDE || !isBetterStacked()) {
            super.layoutChildren();
            return;
        }
        double half = Math.floor((getHeight() - getSpacing()) / 2);
        getChildren().getFirst().resizeRelocate(0, 0, getWidth(), half);
        getChildren().getLast().resizeRelocate(0, half + getSpacing(), getWidth(), getHeight() - half - getSpacing());
    }

    private boolean isBetterStacked() {
        double caption = beforeTitle.getParent().prefHeight(-1);
        double beside = Viewport.of(getWidth() / 2, getHeight() - caption).fitting(one.extent(), 1).zoom();
        double stacked = Viewport.of(getWidth(), getHeight() / 2 - caption).fitting(one.extent(), 1).zoom();
        return stacked > STACKING_GAIN * beside;
    }

    private void looked(Viewport viewport) {
        if (look == Look.BESIDE) {
            if (!one.viewport().equals(viewport)) {
                one.follow(viewport);
            } else {
                other.follow(viewport);
            }
            other.adopt(one.view());
        }
        moved.run();
    }

    @Override
    public Viewport viewport() {
        return one.viewport();
    }

    @Override
    public void look(Viewport next) {
        one.tell(next);
    }

    @Override
    public void fit() {
        one.fitNext();
    }

    @Override
    public boolean isFitted() {
        return one.isFitted();
    }

    void mark(Optional<ElementId> element) {
        one.mark(element);
        other.mark(element);
    }
}
