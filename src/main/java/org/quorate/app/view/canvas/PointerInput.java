package org.quorate.app.view.canvas;

import java.util.Optional;
import java.util.function.Consumer;
import javafx.animation.PauseTransition;
import javafx.geometry.Point2D;
import javafx.scene.Cursor;
import javafx.scene.input.ContextMenuEvent;
import javafx.scene.input.MouseButton;
import javafx.scene.input.MouseEvent;
import javafx.scene.input.ScrollEvent;
import javafx.scene.input.ZoomEvent;
import javafx.util.Duration;
import org.jspecify.annotations.Nullable;
import org.quorate.app.view.canvas.gesture.Chooser;
import org.quorate.app.view.canvas.gesture.Gesture;
import org.quorate.app.view.canvas.gesture.PanGesture;
import org.quorate.app.view.canvas.gesture.Pointer;
import org.quorate.app.view.canvas.gesture.Pointing;
import org.quorate.app.view.canvas.gesture.ProbeGesture;
import org.quorate.app.view.canvas.state.CanvasModel;
import org.quorate.app.view.canvas.state.Probe;
import org.quorate.app.view.canvas.state.ProbeTarget;
import org.quorate.layout.BoxId;
import org.quorate.model.ElementId;

/// Turns what the mouse does into gestures: which one a press starts, and what goes on with it. A gesture ends when the design
/// changes under it.
final class PointerInput {

    /// how long the pointer has to rest until a gesture hears of it
    private static final Duration REST = Duration.millis(410);

    /// how far inside of an element its menu opens
    private static final double BESIDE = 24;

    private final CanvasView view;
    private final CanvasModel model;
    private final Chooser chooser;
    private final Consumer<ElementId> rename;
    private final PauseTransition rest = new PauseTransition(REST);
    private final EdgeScroll edge;
    private @Nullable Gesture gesture;
    private @Nullable Pointer last;
    private @Nullable CanvasMenu menu;
    private @Nullable Point2D at;
    private boolean panning;

    PointerInput(CanvasView view, CanvasModel model, Chooser chooser, Consumer<ElementId> rename) {
        this.view = view;
        this.model = model;
        this.chooser = chooser;
        this.rename = rename;
        edge = new EdgeScroll(model, this::rested);
        view.setOnMousePressed(this::pressed);
        view.setOnMouseDragged(event -> withGesture(under -> dragTo(under, pointer(event, event.getX(), event.getY()))));
        view.setOnMouseReleased(event -> withGesture(under -> finish(under, pointer(event, event.getX(), event.getY()))));
        view.setOnMouseMoved(event -> hover(event.getX(), event.getY()));
        view.setOnMouseExited(_ -> {
            at = null;
            model.hover(Optional.empty());
            model.links().leave();
            model.probe().ifPresent(probe -> probe.hover(Optional.empty(), 0, 0));
        });
        view.setOnMouseClicked(this::clicked);
        view.setOnScroll(this::scrolled);
        view.setOnZoom(this::zoomed);
        view.setOnContextMenuRequested(this::contextMenu);
        rest.setOnFinished(_ -> rested());
        model.session().listen((_, _) -> cancel());
    }

    void menu(CanvasMenu shown) {
        menu = shown;
    }

    /// Opens the menu of what is selected beside it.
    ///
    /// @return whether there is one
    boolean menu() {
        CanvasMenu shown = menu;
        if (shown == null || isBusy()) {
            return false;
        }
        Point2D at = view.localToScreen(model.selection().primary().flatMap(view::boundsOf)
                .map(bounds -> new Point2D(Math.clamp(bounds.getMinX() + BESIDE, 0, view.getWidth()), Math.clamp(bounds.getMinY() + BESIDE, 0, view.getHeight())))
                .orElseGet(() -> new Point2D(view.getWidth() / 2, view.getHeight() / 2)));
        if (model.probe().isPresent()) {
            model.selection().primary().map(BoxId::of).ifPresent(box -> model.probe().get().menu(box, at.getX(), at.getY()));
        } else {
            shown.show(at.getX(), at.getY());
        }
        return true;
    }

    /// Where the pointer is; empty when it is elsewhere than on the canvas.
    Optional<Point2D> at() {
        return Optional.ofNullable(at);
    }

    static Pointer pointer(MouseEvent event, double x, double y) {
        return new Pointer(x, y, event.isShiftDown(), event.isShortcutDown(), event.isAltDown(), System.nanoTime() / 1_000_000);
    }

    boolean isBusy() {
        return gesture != null;
    }

    /// While the space bar is held, the main button pans.
    void pan(boolean on) {
        panning = on;
        view.setCursor(on ? Cursor.OPEN_HAND : Cursor.DEFAULT);
    }

    void use(Gesture started) {
        cancel();
        gesture = started;
    }

    private void withGesture(Consumer<Gesture> action) {
        Gesture present = gesture;
        if (present != null) {
            action.accept(present);
        }
    }

    private void pressed(MouseEvent event) {
        view.requestFocus();
        model.catchUp();
        Pointer start = pointer(event, event.getX(), event.getY());
        if (event.getButton() == MouseButton.MIDDLE || event.getButton() == MouseButton.PRIMARY && panning) {
            use(new PanGesture(model, start));
        } else if (event.getButton() == MouseButton.PRIMARY) {
            use(primary(start));
        }
    }

    private Gesture primary(Pointer start) {
        return model.probe().isPresent() ? new ProbeGesture(model, model.probe().get(), ProbeTarget.at(model, start.x(), start.y()), start)
                : Pointing.press(model, chooser, start);
    }

    private Optional<ElementId> under(double x, double y) {
        return model.hit(x, y).stream().findFirst().flatMap(placed -> placed.id().element());
    }

    void dragTo(Gesture under, Pointer pointer) {
        if (under == gesture) {
            last = pointer;
            rest.playFromStart();
            under.drag(pointer);
            if (under.goesFurther()) {
                edge.follow(pointer);
            }
        }
    }

    private void rested() {
        Pointer at = last;
        if (at != null) {
            withGesture(under -> under.drag(new Pointer(at.x(), at.y(), at.shift(), at.control(), at.alt(), System.nanoTime() / 1_000_000)));
        }
    }

    void finish(Gesture under, Pointer pointer) {
        if (under == gesture) {
            end();
            under.finish(pointer);
        }
    }

    /// Takes back what is under way.
    void cancel() {
        withGesture(under -> {
            end();
            under.cancel();
            // the pointer has gone on since it rested there
            model.hover(Optional.empty());
        });
    }

    private void end() {
        rest.stop();
        edge.leave();
        gesture = null;
        last = null;
        // A fitted drawing has waited for the end of the gesture.
        view.requestLayout();
    }

    private void hover(double x, double y) {
        at = new Point2D(x, y);
        // for what a chip says
        view.requestLayout();
        if (model.probe().isPresent()) {
            hover(model.probe().get(), x, y);
            return;
        }
        boolean drawsLine = Pointing.hover(model, x, y);
        view.setCursor(panning ? Cursor.OPEN_HAND : drawsLine || model.isConnecting() ? Cursor.CROSSHAIR : Cursor.DEFAULT);
    }

    private void hover(Probe probe, double x, double y) {
        model.links().point(x, y);
        ProbeTarget target = ProbeTarget.of(model, model.links().pointed(), x, y);
        model.hover(target.box().flatMap(BoxId::element));
        double worldX = model.viewport().worldX(x);
        double worldY = model.viewport().worldY(y);
        target.cable().ifPresentOrElse(cable -> probe.hover(cable, worldX, worldY), () -> probe.hover(target.box(), worldX, worldY));
        view.setCursor(panning ? Cursor.OPEN_HAND : target.equals(ProbeTarget.NONE) ? Cursor.DEFAULT : Cursor.CROSSHAIR);
    }

    private void clicked(MouseEvent event) {
        if (event.getButton() == MouseButton.PRIMARY && event.getClickCount() == 2 && event.isStillSincePress() && model.probe().isEmpty()) {
            if (model.links().selected().isPresent()) {
                model.links().turn(event.getX(), event.getY()).ifPresent(model.session()::commit);
            } else if (model.links().at(event.getX(), event.getY()).isEmpty()) {
                under(event.getX(), event.getY()).ifPresent(rename);
            }
        }
    }

    private void scrolled(ScrollEvent event) {
        if (event.isShortcutDown()) {
            double factor = Math.pow(1.0015, event.getDeltaY());
            model.look(model.viewport().zoomedTo(model.viewport().zoom() * factor, event.getX(), event.getY()));
        } else {
            boolean across = event.isShiftDown() && event.getDeltaX() == 0;
            model.look(model.viewport().panned(across ? event.getDeltaY() : event.getDeltaX(), across ? 0 : event.getDeltaY()));
        }
        event.consume();
    }

    private void zoomed(ZoomEvent event) {
        model.look(model.viewport().zoomedTo(model.viewport().zoom() * event.getZoomFactor(), event.getX(), event.getY()));
        event.consume();
    }

    private void contextMenu(ContextMenuEvent event) {
        CanvasMenu shown = menu;
        if (event.isKeyboardTrigger() || shown == null || isBusy()) {
            return;
        }
        if (model.probe().isPresent()) {
            ProbeTarget.at(model, event.getX(), event.getY()).owner()
                    .ifPresent(box -> model.probe().get().menu(box, event.getScreenX(), event.getScreenY()));
            event.consume();
            return;
        }
        Optional<ElementId> here = under(event.getX(), event.getY());
        if (here.isPresent() && !model.selection().contains(here.get())) {
            model.selection().set(here.get());
        } else if (here.isEmpty()) {
            model.selection().clear();
        }
        shown.show(event.getScreenX(), event.getScreenY());
        event.consume();
    }
}
