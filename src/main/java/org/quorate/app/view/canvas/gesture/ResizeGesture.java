package org.quorate.app.view.canvas.gesture;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.quorate.app.view.canvas.state.CanvasModel;
import org.quorate.app.view.canvas.state.Feedback;
import org.quorate.app.view.canvas.state.Handles.Handle;
import org.quorate.layout.Box;
import org.quorate.layout.Placed;
import org.quorate.layout.Rect;
import org.quorate.model.Diagram.Point;
import org.quorate.model.Diagram.Size;
import org.quorate.model.Diagram.Spot;
import org.quorate.model.Element;
import org.quorate.model.ElementId;
import org.quorate.model.edit.Edit;

/// Makes a site, rack or note larger than its content asks, or smaller again. It never becomes smaller than that.
public final class ResizeGesture implements Gesture {

    private static final double LEAST = 40;

    private final CanvasModel model;
    private final ElementId id;
    private final Handle handle;
    private final Pointer start;

    public ResizeGesture(CanvasModel model, ElementId id, Handle handle, Pointer start) {
        this.model = model;
        this.id = id;
        this.handle = handle;
        this.start = start;
    }

    @Override
    public void drag(Pointer pointer) {
        model.give(Feedback.resizing(bounds(pointer), List.of()));
    }

    private Rect bounds(Pointer pointer) {
        Rect old = handle.bounds();
        double dx = (pointer.x() - start.x()) / model.viewport().zoom();
        double dy = (pointer.y() - start.y()) / model.viewport().zoom();
        boolean snaps = model.isSnapping() && !pointer.control();
        double width = Math.max(LEAST, size(old.width() + handle.across() * dx, snaps));
        double height = Math.max(LEAST, size(old.height() + handle.down() * dy, snaps));
        return new Rect(handle.across() < 0 ? old.right() - width : old.x(), handle.down() < 0 ? old.bottom() - height : old.y(), width, height);
    }

    private static double size(double wanted, boolean snaps) {
        return snaps ? Snap.toGrid(wanted) : Math.round(wanted);
    }

    @Override
    public void finish(Pointer pointer) {
        Rect bounds = bounds(pointer);
        Rect old = handle.bounds();
        model.give(Feedback.NONE);
        Optional<Placed> box = model.layout().arrangement().show(id);
        if (box.isPresent() && hasMoved(pointer) && !bounds.equals(old)) {
            model.session().commit(box.get().kind() == Box.Kind.NOTE ? resizeNote(box.get(), bounds) : resizePlace(box.get(), bounds));
        }
    }

    private boolean hasMoved(Pointer pointer) {
        return pointer.x() != start.x() || pointer.y() != start.y();
    }

    /// A place changes by the way of the handle, because an overview draws it with another size than it has.
    private Edit resizePlace(Placed place, Rect bounds) {
        Rect old = handle.bounds();
        Size size = new Size(Math.max(LEAST, Math.round(place.bounds().width() + bounds.width() - old.width())),
                Math.max(LEAST, Math.round(place.bounds().height() + bounds.height() - old.height())));
        return storing(size, spot -> spot.at().map(point -> new Point(point.x() + bounds.x() - old.x(), point.y() + bounds.y() - old.y())));
    }

    /// A note gets the bounds that the user sees.
    private Edit resizeNote(Placed note, Rect bounds) {
        Point shift = model.drawn().shift(note, bounds.x() - handle.bounds().x(), bounds.y() - handle.bounds().y(), note.parent());
        Point corner = model.layout().arrangement().relative(note);
        Point at = new Point(Math.round(corner.x() + shift.x()), Math.round(corner.y() + shift.y()));
        return storing(new Size(bounds.width(), bounds.height()), _ -> Optional.of(at));
    }

    private Edit storing(Size size, Function<Spot, Optional<Point>> position) {
        return Edit.of("Resize " + model.element(id).map(Element::name).orElse(""), design -> {
            Spot spot = design.diagram().spot(id).orElse(Spot.NONE);
            return design.withDiagram(design.diagram().with(Map.of(id, spot.withAt(position.apply(spot)).withSize(size))));
        });
    }

    @Override
    public void cancel() {
        model.give(Feedback.NONE);
    }
}
