package org.quorate.app.mode.compare;

import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import javafx.beans.value.ObservableValue;
import javafx.scene.canvas.Canvas;
import javafx.scene.input.MouseEvent;
import javafx.scene.input.ScrollEvent;
import javafx.scene.layout.Region;
import org.quorate.app.view.canvas.paint.Colours;
import org.quorate.app.view.canvas.paint.DrawingPainter;
import org.quorate.app.view.canvas.state.Framing;
import org.quorate.app.view.canvas.state.Viewport;
import org.quorate.app.widget.theme.Theme;
import org.quorate.drawing.Drawing;
import org.quorate.drawing.scene.LinkSet;
import org.quorate.drawing.scene.Scene;
import org.quorate.drawing.shape.View;
import org.quorate.layout.BoxId;
import org.quorate.layout.Placed;
import org.quorate.layout.Rect;
import org.quorate.model.ElementId;

/// A drawing to look at: it scrolls and zooms like the canvas, and nothing in it can be moved.
final class ComparedCanvas extends Region {

    private static final double CLICK = 4;

    private final Canvas canvas = new Canvas();
    private final Region mark = new Region();
    private final Consumer<Viewport> looked;
    private final Consumer<List<ElementId>> clicked;
    private final DrawingPainter painter;
    private Optional<Drawing> drawing = Optional.empty();
    private Optional<ElementId> marked = Optional.empty();
    private final Framing framing = new Framing(this::extent, this::fitting, this::moved);
    private View view = View.at(1);
    private List<Drawing> fitted = List.of();
    private Colours colours;
    private boolean needsFit;
    private double x;
    private double y;
    private double dragged;

    /// @param looked  is told when another part is looked at
    /// @param clicked gets the elements at the pointer, the innermost first
    ComparedCanvas(String id, ObservableValue<Theme> theme, Consumer<Viewport> looked, Consumer<List<ElementId>> clicked) {
        this.looked = looked;
        this.clicked = clicked;
        colours = new Colours(theme.getValue().palette());
        painter = new DrawingPainter(canvas, colours);
        setId(id);
        getStyleClass().add("canvas");
        mark.getStyleClass().add("difference-mark");
        mark.setManaged(false);
        mark.setMouseTransparent(true);
        getChildren().addAll(canvas, mark);
        setMinSize(0, 0);
        theme.subscribe(now -> {
            colours = new Colours(now.palette());
            requestLayout();
        });
        setOnScroll(this::scrolled);
        setOnMousePressed(this::pressed);
        setOnMouseDragged(this::dragged);
        setOnMouseClicked(this::released);
    }

    /// @param whole the drawings for which a fit leaves room
    void show(Drawing next, List<Drawing> whole) {
        fitted = whole;
        framing.edited();
        drawing = Optional.of(next);
        canvas.setVisible(true);
        requestLayout();
    }

    void clear() {
        drawing = Optional.empty();
        canvas.setVisible(false);
        mark.setVisible(false);
    }

    /// Shows all of it as soon as it has a size.
    void fitNext() {
        needsFit = true;
        requestLayout();
    }

    /// The view with which it paints.
    View view() {
        return view;
    }

    /// Paints with the view of another one. Half a pixel of width, or another history of zooms, could change the level of detail.
    void adopt(View other) {
        if (!other.equals(view)) {
            view = other;
            requestLayout();
        }
    }

    /// Looks at the same part of the world as another one.
    void follow(Viewport other) {
        framing.look(new Viewport(other.zoom(), other.left(), other.top(), viewport().width(), viewport().height()));
    }

    Viewport viewport() {
        return framing.viewport();
    }

    boolean isFitted() {
        return framing.isFitted();
    }

    /// Encloses the layouts for which a fit leaves room.
    Rect extent() {
        return enclosing(scene -> scene.arrangement().bounds());
    }

    private Viewport fitting(Viewport screen, Rect all) {
        return Framing.fitting(all, area -> screen.fitting(area, 1),
                at -> enclosing(scene -> scene.seen(View.at(at.zoom()).in(at.shape())).bounds()));
    }

    private Rect enclosing(Function<Scene, Rect> bounds) {
        return fitted.stream().map(Drawing::scene).map(bounds).reduce(Rect::union).orElse(new Rect(0, 0, 0, 0));
    }

    private void moved(Viewport next) {
        view = view.zoomed(next.zoom()).in(next.shape());
        requestLayout();
    }

    /// Looks at another part, and tells it.
    void tell(Viewport next) {
        framing.look(next);
        looked.accept(next);
    }

    /// Frames an element, and brings it into view.
    void mark(Optional<ElementId> element) {
        marked = element;
        element.flatMap(this::boundsOf).filter(area -> !viewport().visible().contains(area)).filter(_ -> viewport().width() > 1)
                .ifPresent(area -> tell(viewport().revealing(area)));
        requestLayout();
    }

    private Optional<Rect> boundsOf(ElementId element) {
        return drawing.map(Drawing::scene).flatMap(scene -> scene.seen(view).show(element)).map(Placed::bounds);
    }

    private void scrolled(ScrollEvent event) {
        if (event.isShortcutDown()) {
            tell(viewport().zoomedTo(viewport().zoom() * Math.pow(1.0015, event.getDeltaY()), event.getX(), event.getY()));
        } else {
            boolean across = event.isShiftDown() && event.getDeltaX() == 0;
            tell(viewport().panned(across ? event.getDeltaY() : event.getDeltaX(), across ? 0 : event.getDeltaY()));
        }
        event.consume();
    }

    private void pressed(MouseEvent event) {
        x = event.getX();
        y = event.getY();
        dragged = 0;
    }

    private void dragged(MouseEvent event) {
        dragged += Math.abs(event.getX() - x) + Math.abs(event.getY() - y);
        if (dragged > CLICK) {
            tell(viewport().panned(event.getX() - x, event.getY() - y));
        }
        x = event.getX();
        y = event.getY();
    }

    private void released(MouseEvent event) {
        if (dragged <= CLICK) {
            clicked.accept(
                    drawing.map(
                            shown -> shown.scene().seen(view).at(viewport().worldX(event.getX()), viewport().worldY(event.getY())).stream()
                                    .map(Placed::id).map(BoxId::element).flatMap(Optional::stream).toList()).orElse(List.of()));
        }
    }

    /// It takes the room that there is, whatever its drawing had before.
    @Override
    protected double computePrefWidth(double height) {
        return 1;
    }

    @Override
    protected double computePrefHeight(double width) {
        return 1;
    }

    @Override
    protected void layoutChildren() {
        double width = Math.max(1, getWidth());
        double height = Math.max(1, getHeight());
        canvas.setWidth(width);
        canvas.setHeight(height);
        Viewport before = viewport();
        framing.update(width, height);
        if (isFitted() && !before.equals(viewport())) {
            looked.accept(viewport());
        }
        drawing.ifPresent(shown -> paint(shown, width, height));
    }

    private void paint(Drawing shown, double width, double height) {
        if (needsFit && width > 1 && height > 1) {
            needsFit = false;
            framing.fit();
            view = View.at(viewport().zoom()).in(viewport().shape());
            looked.accept(viewport());
        }
        double scale = getScene() == null || getScene().getWindow() == null ? 1 : getScene().getWindow().getOutputScaleX();
        painter.paint(shown, viewport(), view, LinkSet.NONE, colours, scale, true);
        Optional<Rect> frame = marked.flatMap(this::boundsOf).map(viewport()::screen).map(area -> area.grown(4));
        mark.setVisible(frame.isPresent());
        frame.ifPresent(area -> mark.resizeRelocate(Math.rint(area.x()), Math.rint(area.y()), Math.rint(area.width()),
                Math.rint(area.height())));
    }
}
