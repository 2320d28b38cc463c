package org.quorate.app.view.canvas.state;

import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.quorate.drawing.scene.ZoomedArrangement;
import org.quorate.layout.Arrangement;
import org.quorate.layout.Box.Kind;
import org.quorate.layout.BoxId;
import org.quorate.layout.Placed;
import org.quorate.layout.Rect;
import org.quorate.layout.Sizes;
import org.quorate.model.Diagram.Point;
import org.quorate.model.ElementId;

/// The boxes as the canvas draws them at its present zoom. Whatever points at a box, frames it or brings it into view uses these bounds.
///
/// A design stores the positions of the layout at 100 %, from which an overview differs. [#stored] and [#shift] convert to that layout.
public final class DrawnBoxes {

    /// The width of the sign that folds a site or rack at the detailed level, in world units.
    private static final double CHEVRON = 22;

    private final ZoomedArrangement seen;
    private final Arrangement layout;
    private final boolean isRearranged;

    /// @param isRearranged whether boxes are drawn elsewhere than in the layout
    DrawnBoxes(ZoomedArrangement seen, Arrangement layout, boolean isRearranged) {
        this.seen = seen;
        this.layout = layout;
        this.isRearranged = isRearranged;
    }

    public boolean isRearranged() {
        return isRearranged;
    }

    /// Where an element is, or the box that stands for it.
    public Optional<Rect> boundsOf(ElementId id) {
        return seen.show(id).map(Placed::bounds);
    }

    public Optional<Rect> boundsOf(Collection<ElementId> ids) {
        return ids.stream().flatMap(id -> boundsOf(id).stream()).reduce(Rect::union);
    }

    /// Where a box of the layout is drawn.
    public Rect boundsOf(Placed box) {
        return seen.find(box.id()).orElse(box).bounds();
    }

    /// Encloses all boxes.
    public Rect bounds() {
        return seen.bounds();
    }

    public List<Placed> children(BoxId container) {
        return (container.equals(BoxId.ROOT) ? seen.arrangement().find(container) : seen.find(container)).map(seen::children)
                .orElse(List.of());
    }

    /// The boxes of elements at a point, the innermost first.
    List<Placed> at(double x, double y) {
        return seen.at(x, y).stream().filter(DrawnBoxes::isTouchable).toList();
    }

    private static boolean isTouchable(Placed box) {
        return box.id().element().isPresent() && box.kind() != Kind.FENCE_STRIP && box.kind() != Kind.TRAY;
    }

    /// The elements whose boxes lie wholly in an area, without those inside of others of them.
    public Set<ElementId> within(Rect area) {
        Set<BoxId> inside = new HashSet<>();
        Set<ElementId> found = new LinkedHashSet<>();
        for (Placed box : seen.in(area)) {
            if (isTouchable(box) && area.contains(box.bounds())) {
                inside.add(box.id());
                if (!inside.contains(box.parent())) {
                    found.add(box.id().element().orElseThrow());
                }
            }
        }
        return found;
    }

    /// The strip with the name of a drawn site or rack.
    public Rect header(Placed place) {
        double height = Sizes.HEADER;
        if (!seen.view().isFull()) {
            double row = seen.heading(place).height() * seen.view().unit();
            height = seen.detail().isOverview() ? row : Math.max(row, height);
        }
        return new Rect(place.bounds().x(), place.bounds().y(), place.bounds().width(), height);
    }

    /// The sign that folds a drawn site or rack. The overview has none.
    public Optional<Rect> chevron(Placed place) {
        if (seen.detail().isOverview()) {
            return Optional.empty();
        }
        Rect header = header(place);
        double width = seen.view().isFull() ? CHEVRON : seen.heading(place).left() * seen.view().unit();
        return Optional.of(new Rect(header.x(), header.y(), width, header.height()));
    }

    /// Converts a drawn point in a container to the layout. It keeps its side of the nearest box, and its distance from it.
    public Point stored(double x, double y, BoxId container) {
        if (!isRearranged) {
            return new Point(x, y);
        }
        Optional<Placed> around = seen.find(container);
        Optional<Placed> nearest = Optional.empty();
        for (Placed box : children(container)) {
            boolean isNearer = nearest.isEmpty() || distance(box.bounds(), x, y) < distance(nearest.get().bounds(), x, y);
            if (isNearer && box.kind() != Kind.NOTE && layout.find(box.id()).isPresent()) {
                nearest = Optional.of(box);
            }
        }
        Point point = nearest.or(() -> around).map(box -> beside(box, x, y)).orElse(new Point(x, y));
        if (around.isEmpty() || !around.get().bounds().contains(x, y)) {
            return point;
        }
        Rect limits = layout.find(container).orElse(around.get()).bounds();
        return new Point(Math.clamp(point.x(), limits.x(), limits.right()), Math.clamp(point.y(), limits.y(), limits.bottom()));
    }

    private static double distance(Rect box, double x, double y) {
        return Math.hypot(x - Math.clamp(x, box.x(), box.right()), y - Math.clamp(y, box.y(), box.bottom()));
    }

    private Point beside(Placed drawn, double x, double y) {
        Rect from = drawn.bounds();
        double nearX = Math.clamp(x, from.x(), from.right());
        double nearY = Math.clamp(y, from.y(), from.bottom());
        Rect near = new Rect(nearX, nearY, 0, 0).mapped(from, layout.find(drawn.id()).orElse(drawn).bounds());
        return new Point(near.x() + x - nearX, near.y() + y - nearY);
    }

    /// Returns how far a box of the layout must move to be where its drawing was dragged in a container.
    public Point shift(Placed box, double dx, double dy, BoxId container) {
        Rect dragged = boundsOf(box).moved(dx, dy);
        if (box.kind() == Kind.NOTE) {
            // A note may be drawn beside its position, and grows from its upper left corner. Other boxes grow around their centres.
            Point corner = stored(dragged.x(), dragged.y(), container);
            return new Point(corner.x() - box.bounds().x(), corner.y() - box.bounds().y());
        }
        boolean staysNear = container.equals(box.parent()) && boundsOf(box).contains(dragged.centerX(), dragged.centerY());
        if (!isRearranged || staysNear) {
            return new Point(dx, dy);
        }
        Point centre = stored(dragged.centerX(), dragged.centerY(), container);
        return new Point(centre.x() - box.bounds().centerX(), centre.y() - box.bounds().centerY());
    }
}
