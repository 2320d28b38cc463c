package org.quorate.app.view;

import java.util.List;
import java.util.Optional;
import javafx.geometry.Point2D;
import javafx.scene.input.ContextMenuEvent;
import javafx.scene.input.MouseButton;
import javafx.scene.input.MouseEvent;
import javafx.scene.input.ScrollEvent;
import org.jspecify.annotations.Nullable;
import org.quorate.app.view.canvas.state.Viewport;
import org.quorate.drawing.shape.Shape;
import org.quorate.layout.BoxId;
import org.quorate.model.Diagram.Point;
import org.quorate.model.ElementId;

/// Handles the pointer in a diagram: it pans and zooms, and tells clicks from drags.
///
/// @param <S> the part of the diagram that can be dragged onto another one
public abstract class DiagramPointer<S> {

    /// the distance within which a line or a handle is hit, and beyond which a press becomes a drag, in pixels
    protected static final double REACH = 7;

    private final DiagramView<?> view;
    private @Nullable DiagramMenu menu;
    private @Nullable Point2D pressed;
    private Point2D at = Point2D.ZERO;
    private boolean dragged;
    private Optional<S> source = Optional.empty();

    @SuppressWarnings("this-escape") // Listeners reach the subclass only in later events of the JavaFX thread.
    protected DiagramPointer(DiagramView<?> view) {
        this.view = view;
        view.setOnMouseMoved(this::moved);
        view.setOnMouseExited(_ -> left());
        view.setOnMousePressed(this::pressed);
        view.setOnMouseDragged(this::dragged);
        view.setOnMouseReleased(this::released);
        view.setOnScroll(this::scrolled);
        view.setOnZoom(event -> zoom(event.getZoomFactor(), event.getX(), event.getY()));
        view.setOnContextMenuRequested(this::menuRequested);
        view.model().session().listen((_, _) -> cancel());
    }

    protected abstract void moved(MouseEvent event);

    /// Forgets what is under the pointer.
    protected abstract void left();

    /// Returns what a drag from a point takes along; empty: the drag pans.
    protected abstract Optional<S> grab(double x, double y);

    protected abstract void draggedOver(double x, double y);

    protected abstract void drop(S grabbed, double x, double y);

    protected abstract void click(MouseEvent event);

    /// Returns the objects at a point, which a context menu is about.
    protected abstract List<ElementId> objectsAt(double x, double y);

    /// Returns the object that a click at a point fails in what-if.
    protected abstract Optional<ElementId> failingAt(double x, double y);

    /// Returns the shapes that follow the pointer.
    protected abstract List<Shape> feedback();

    public void menu(DiagramMenu shown) {
        menu = shown;
    }

    /// Cancels a drag, and returns whether something was grabbed.
    boolean cancel() {
        boolean grabbed = source.isPresent();
        source = Optional.empty();
        pressed = null;
        left();
        view.requestLayout();
        return grabbed;
    }

    boolean isPressed() {
        return pressed != null;
    }

    protected Viewport viewport() {
        return view.lens().viewport();
    }

    protected Optional<S> source() {
        return source;
    }

    /// Returns the position of the pointer in world units, while it drags something.
    protected Optional<Point> dragPoint() {
        return source.filter(_ -> dragged).map(_ -> new Point(viewport().worldX(at.getX()), viewport().worldY(at.getY())));
    }

    private void pressed(MouseEvent event) {
        view.requestFocus();
        if (event.getButton() == MouseButton.PRIMARY || event.getButton() == MouseButton.MIDDLE) {
            at = new Point2D(event.getX(), event.getY());
            pressed = at;
            dragged = false;
            source = event.getButton() == MouseButton.PRIMARY ? grab(event.getX(), event.getY()) : Optional.empty();
        }
    }

    private void dragged(MouseEvent event) {
        Point2D now = new Point2D(event.getX(), event.getY());
        if (pressed == null || (!dragged && now.distance(pressed) < REACH / 2)) {
            return;
        }
        dragged = true;
        if (source.isPresent()) {
            draggedOver(now.getX(), now.getY());
            // Beyond the border, each move scrolls towards the pointer.
            view.lens().look(viewport().panned(Math.clamp(now.getX(), 0, viewport().width()) - now.getX(),
                    Math.clamp(now.getY(), 0, viewport().height()) - now.getY()));
            view.requestLayout();
        } else {
            view.lens().look(viewport().panned(now.getX() - at.getX(), now.getY() - at.getY()));
        }
        at = now;
    }

    private void released(MouseEvent event) {
        if (pressed == null || event.getButton() == MouseButton.SECONDARY) {
            return;
        }
        Optional<S> from = source;
        cancel();
        if (dragged) {
            from.ifPresent(grabbed -> drop(grabbed, event.getX(), event.getY()));
        } else if (event.getButton() == MouseButton.PRIMARY) {
            click(event);
        }
    }

    private void scrolled(ScrollEvent event) {
        if (event.isShortcutDown()) {
            zoom(Math.pow(1.0015, event.getDeltaY()), event.getX(), event.getY());
        } else {
            boolean across = event.isShiftDown() && event.getDeltaX() == 0;
            view.lens().look(viewport().panned(across ? event.getDeltaY() : event.getDeltaX(), across ? 0 : event.getDeltaY()));
        }
        event.consume();
    }

    private void zoom(double factor, double x, double y) {
        view.lens().look(viewport().zoomedTo(viewport().zoom() * factor, x, y));
    }

    private void menuRequested(ContextMenuEvent event) {
        DiagramModel<?> model = view.model();
        if (model.probe().isPresent()) {
            failingAt(event.getX(), event.getY()).filter(_ -> !event.isKeyboardTrigger())
                    .ifPresent(id -> model.probe().orElseThrow().menu(BoxId.of(id), event.getScreenX(), event.getScreenY()));
        } else if (menu != null && source.isEmpty()) {
            List<ElementId> ids = event.isKeyboardTrigger() ? List.of() : objectsAt(event.getX(), event.getY());
            if (!model.selection().ids().containsAll(ids)) {
                model.selection().set(ids);
            }
            menu.show(event.getScreenX(), event.getScreenY());
        }
        event.consume();
    }
}
