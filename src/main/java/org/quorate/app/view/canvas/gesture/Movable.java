package org.quorate.app.view.canvas.gesture;

import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.quorate.app.view.canvas.state.CanvasModel;
import org.quorate.app.view.canvas.state.Picture;
import org.quorate.layout.Box;
import org.quorate.layout.BoxId;
import org.quorate.layout.Landing;
import org.quorate.layout.Placed;
import org.quorate.layout.Rect;
import org.quorate.layout.Sizes;
import org.quorate.model.Diagram;
import org.quorate.model.Diagram.Point;
import org.quorate.model.Diagram.Spot;
import org.quorate.model.ElementId;
import org.quorate.model.edit.Edit;

/// Positions on the drawing: what may be moved freely, and the edit that stores where it is.
public final class Movable {

    private Movable() {
    }

    /// Whether a box keeps the position that somebody gives it; others stand where they belong. A locked one does not.
    static boolean isFree(Picture picture, Placed placed) {
        boolean isInMachine = picture.around(placed).filter(around -> !around.box().isOpenPlace()).isPresent();
        boolean isInBand = picture.arrangement().find(placed.parent()).filter(parent -> parent.kind() == Box.Kind.FENCE_STRIP).isPresent();
        return hasPosition(placed) && !isInMachine && !isInBand && placed.id().element().flatMap(picture.design().diagram()::spot).filter(Spot::locked).isEmpty();
    }

    private static boolean hasPosition(Placed placed) {
        return placed.id().isElement() && switch (placed.kind()) {
            case SITE, RACK, SWITCH, HOST, STORAGE, QUORUM_DEVICE, NOTE, FENCE_DEVICE -> true;
            case ROOT, SITE_LINK, NETWORK, VM, GROUP, SERVICE, PDU, FENCE_STRIP, TRAY -> false;
        };
    }

    /// Whether the layout always places a box, so that it can be neither moved nor dropped anywhere.
    static boolean isFixed(Placed placed) {
        return placed.kind() == Box.Kind.SITE_LINK || placed.kind() == Box.Kind.NETWORK;
    }

    /// The boxes of elements, without those that stand inside of another one of them.
    static List<Placed> roots(Picture picture, Collection<ElementId> ids) {
        List<Placed> boxes = ids.stream().flatMap(id -> picture.arrangement().show(id).stream()).distinct().toList();
        Set<BoxId> own = boxes.stream().map(Placed::id).collect(Collectors.toSet());
        return boxes.stream().filter(placed -> !isInside(picture, placed, own)).toList();
    }

    private static boolean isInside(Picture picture, Placed placed, Set<BoxId> boxes) {
        Optional<Placed> around = picture.arrangement().find(placed.parent()).filter(parent -> !parent.id().equals(placed.id()));
        return around.isPresent() && (boxes.contains(around.get().id()) || isInside(picture, around.get(), boxes));
    }

    /// The site or rack in which something stands when it is dropped on a box: what is dropped on a storage stands beside it.
    ///
    /// @param over may have its drawn bounds; the result has those of the layout
    static Optional<Placed> place(Picture picture, Optional<Placed> over) {
        return over.flatMap(placed -> placed.kind() == Box.Kind.SITE || placed.kind() == Box.Kind.RACK ? picture.arrangement().find(placed.id())
                : place(picture, picture.around(placed)));
    }

    /// @param container empty: the whole drawing
    static BoxId id(Optional<Placed> container) {
        return container.map(Placed::id).orElse(BoxId.ROOT);
    }

    /// Where boxes and those beside them stand when they are put down in a container.
    ///
    /// @param container empty: the whole drawing
    static Landing landing(Picture picture, List<Placed> boxes, Optional<Placed> container, double dx, double dy) {
        return Landing.of(picture.arrangement(), id(container), boxes.stream().filter(placed -> isFree(picture, placed)).toList(),
                Math.round(dx), Math.round(dy), placed -> !isFree(picture, placed));
    }

    /// The same for boxes that stay each in what contains it.
    static Map<Optional<Placed>, Landing> atHome(Picture picture, List<Placed> boxes, double dx, double dy) {
        Map<Optional<Placed>, List<Placed>> homes = boxes.stream().collect(Collectors.groupingBy(picture::around, LinkedHashMap::new, Collectors.toList()));
        Map<Optional<Placed>, Landing> landings = new LinkedHashMap<>();
        homes.forEach((home, inside) -> landings.put(home, landing(picture, inside, home, dx, dy)));
        return landings;
    }

    /// Moves the free ones among the elements within what contains them, as far as that changes the size of nothing else.
    public static Edit nudge(Picture picture, Collection<ElementId> ids, double dx, double dy) {
        List<Placed> boxes = free(picture, ids);
        for (double part = 1; part > 0.01; part /= 2) {
            Map<Optional<Placed>, Landing> landings = atHome(picture, boxes, dx * part, dy * part);
            if (landings.entrySet().stream().allMatch(landing -> fits(picture, landing.getKey(), landing.getValue()))) {
                return putDown(picture, boxes, landings);
            }
        }
        return Edit.of(label(picture, boxes), design -> design);
    }

    private static boolean fits(Picture picture, Optional<Placed> home, Landing landing) {
        Rect inner = picture.arrangement().inner(id(home));
        Rect withSwitchRow = home.map(Placed::bounds).orElse(inner);
        for (Map.Entry<BoxId, Rect> place : landing.places().entrySet()) {
            Placed placed = picture.arrangement().find(place.getKey()).orElseThrow();
            Rect room = placed.kind() == Box.Kind.SWITCH || picture.arrangement().isInSwitchRow(placed) ? withSwitchRow : inner;
            if (!place.getValue().equals(placed.footprint()) && !room.contains(place.getValue())) {
                return false;
            }
        }
        return true;
    }

    private static Edit putDown(Picture picture, List<Placed> boxes, Map<Optional<Placed>, Landing> landings) {
        Map<ElementId, Point> positions = new LinkedHashMap<>();
        landings.forEach((home, landing) -> positions.putAll(positions(picture, landing, home)));
        return storing(label(picture, boxes), positions);
    }

    private static List<Placed> free(Picture picture, Collection<ElementId> ids) {
        return roots(picture, ids).stream().filter(placed -> isFree(picture, placed)).toList();
    }

    private static String label(Picture picture, List<Placed> boxes) {
        return "Move " + (boxes.size() == 1 ? name(picture, boxes.getFirst()) : boxes.size() + " objects");
    }

    /// Moves the free ones among the elements within what contains them. The others there make room.
    public static Edit move(Picture picture, Collection<ElementId> ids, double dx, double dy) {
        List<Placed> boxes = free(picture, ids);
        return putDown(picture, boxes, atHome(picture, boxes, dx, dy));
    }

    /// Puts boxes down in another container, at the distance from where they are now.
    ///
    /// @param container empty: the whole drawing
    static Edit into(Picture picture, List<Placed> boxes, Optional<Placed> container, double dx, double dy) {
        return putDown(picture, boxes, Map.of(container, landing(picture, boxes, container, dx, dy)));
    }

    private static Map<ElementId, Point> positions(Picture picture, Landing landing, Optional<Placed> container) {
        Map<ElementId, Point> positions = new LinkedHashMap<>();
        landing.places().forEach((id, place) -> picture.arrangement().find(id).filter(Movable::hasPosition)
                .ifPresent(placed -> positions.put(id.element().orElseThrow(), relative(place, container))));
        return positions;
    }

    /// Moves each of some boxes by its own distance.
    static Edit move(Picture picture, String label, Map<Placed, Point> shifts) {
        Map<ElementId, Point> positions = new LinkedHashMap<>();
        shifts.keySet().forEach(placed -> positions.putAll(siblings(picture, picture.around(placed))));
        shifts.forEach((placed, by) -> positions.put(placed.id().element().orElseThrow(),
                relative(placed.bounds().moved(by.x(), by.y()), picture.around(placed))));
        return storing(label, positions);
    }

    /// Gives a new element a position. What stands there already keeps its own.
    private static Edit at(Picture picture, ElementId id, Optional<Placed> container, double x, double y) {
        Map<ElementId, Point> positions = siblings(picture, container);
        positions.put(id, relative(new Rect(x, y, 0, 0), container));
        return storing("Place", positions);
    }

    /// Gives a new element the position where it was dropped, unless that is the heading of a rack, which packs it.
    ///
    /// @param x as drawn, in world units
    public static Edit dropped(CanvasModel model, ElementId id, Optional<Placed> over, double x, double y) {
        Picture picture = model.layout();
        Optional<Placed> place = place(picture, over);
        Point stored = model.drawn().stored(x, y, id(place));
        Point corner = new Point(Snap.toGrid(stored.x()), Snap.toGrid(stored.y()));
        if (place.isEmpty() || place.get().kind() == Box.Kind.SITE) {
            return at(picture, id, place, corner.x(), corner.y());
        }
        Rect inner = picture.arrangement().inner(place.get().id());
        if (place.get().isClosed() || stored.y() < inner.y()) {
            return Edit.of("Place", design -> design);
        }
        // It joins the column of cards in which it is dropped.
        List<Rect> column = picture.arrangement().children(place.get().id()).stream()
                .filter(card -> hasPosition(card) && !picture.arrangement().isInSwitchRow(card)).map(Placed::bounds)
                .filter(card -> card.x() - Sizes.GUTTER <= stored.x() && stored.x() < card.right()).toList();
        double left = !column.isEmpty() ? column.getFirst().x() : stored.x() < inner.x() + Sizes.HOST_WIDTH ? inner.x() : corner.x();
        Rect inLine = Landing.inLine(new Rect(left, corner.y(), Sizes.HOST_WIDTH, 1), column);
        return at(picture, id, place, inLine.x(), inLine.y());
    }

    private static Map<ElementId, Point> siblings(Picture picture, Optional<Placed> container) {
        Map<ElementId, Point> positions = new LinkedHashMap<>();
        picture.arrangement().children(id(container)).stream().filter(Movable::hasPosition)
                .filter(placed -> !picture.arrangement().isInSwitchRow(placed))
                .forEach(placed -> positions.put(placed.id().element().orElseThrow(), relative(placed.bounds(), container)));
        return positions;
    }

    private static Point relative(Rect place, Optional<Placed> container) {
        double left = container.map(around -> around.bounds().x()).orElse(0.0);
        double top = container.map(around -> around.bounds().y()).orElse(0.0);
        return new Point(Math.round(place.x() - left), Math.round(place.y() - top));
    }

    private static Edit storing(String label, Map<ElementId, Point> positions) {
        return Edit.of(label, design -> {
            Diagram diagram = design.diagram();
            Map<ElementId, Spot> spots = new LinkedHashMap<>();
            positions.forEach((id, at) -> {
                Spot old = diagram.spot(id).orElse(Spot.at(0, 0));
                spots.put(id, old.withAt(Optional.of(at)));
            });
            return design.withDiagram(diagram.with(spots));
        });
    }

    private static String name(Picture picture, Placed placed) {
        return placed.id().element().flatMap(picture.design().topology()::find).map(org.quorate.model.Element::name).orElse("");
    }

    /// The elements of boxes, each once.
    static List<ElementId> elements(List<Placed> boxes) {
        List<ElementId> ids = new ArrayList<>();
        boxes.forEach(placed -> placed.id().element().filter(id -> !ids.contains(id)).ifPresent(ids::add));
        return ids;
    }
}
