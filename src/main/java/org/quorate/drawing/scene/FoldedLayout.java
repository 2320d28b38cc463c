package org.quorate.drawing.scene;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.quorate.drawing.shape.Level;
import org.quorate.drawing.shape.Pixels;
import org.quorate.layout.Arrangement;
import org.quorate.layout.Box;
import org.quorate.layout.Box.Kind;
import org.quorate.layout.BoxId;
import org.quorate.layout.Placed;
import org.quorate.layout.Rect;
import org.quorate.layout.Sizes;
import org.quorate.layout.cables.CableLine;
import org.quorate.layout.cables.CableRouter;

/// Lays out sites and racks for a zoom at which single cables or the names of switches would be unreadable.
///
/// Sites and racks stay near their positions. In each, the switches get room for their names, the cables to one switch become one line
/// with a count, and cards without room for their names become [Stacks]. The layout works in pixels; its results are in world units.
final class FoldedLayout {

    private static final double LOWEST_HOST = 22;
    /// The room beside a host's name for its bar and a mark.
    private static final double BESIDE_NAME = 30;
    private static final double LABEL = 14;

    private final Arrangement arrangement;
    private final NameSizes names;
    private final double zoom;
    private final Map<BoxId, List<Placed>> children = new HashMap<>();
    private final Map<BoxId, Rect> titles = new HashMap<>();
    private final List<Placed> obstacles = new ArrayList<>();
    private @Nullable List<CableLine> lines;

    FoldedLayout(Arrangement arrangement, NameSizes names, double zoom) {
        this.arrangement = arrangement;
        this.names = names;
        this.zoom = zoom;
        arrangement.find(BoxId.ROOT).ifPresent(root -> layOut(Inside.at(root, scaled(arrangement.bounds(), zoom))));
    }

    List<Placed> children(BoxId place) {
        return children.getOrDefault(place, List.of());
    }

    /// The area that lines leave free for the name of an open site or rack.
    Optional<Rect> title(BoxId place) {
        return Optional.ofNullable(titles.get(place));
    }

    synchronized List<CableLine> lines() {
        if (lines == null) {
            lines = CableRouter.routeTightly(obstacles, PlaceHead.PITCH / zoom);
        }
        return lines;
    }

    private static Rect scaled(Rect rect, double factor) {
        return new Rect(rect.x() * factor, rect.y() * factor, rect.width() * factor, rect.height() * factor);
    }

    private void layOut(Placed place) {
        List<Placed> all = arrangement.children(place.id());
        List<Placed> cabled = all.stream().filter(box -> !box.box().cabling().ports().isEmpty()).toList();
        PlaceHead head = new PlaceHead(place, ofKind(all, Kind.SWITCH), cabled, names);
        Rect border = place.bounds();
        List<Placed> listed = networkList(ofKind(all, Kind.NETWORK), border);
        double bottom = listed.isEmpty() ? border.bottom() - PlaceHead.PADDING : listed.getFirst().bounds().y() - PlaceHead.PITCH;
        double left = border.x() + PlaceHead.PADDING;
        Rect room = new Rect(left, head.bottom(), head.contentsRight() - left, bottom - head.bottom());
        List<BoxId> inHead = head.boxes().stream().map(Placed::id).toList();
        List<Placed> contents = new ArrayList<>();
        for (Placed box : all) {
            if (isContent(box) && !inHead.contains(box.id())) {
                contents.add(new Placed(box.box().withoutPorts(), box.bounds(), box.parent(), box.compact()));
            }
        }
        List<Placed> body = contents.isEmpty() || room.height() < 2 || room.width() < 2 ? List.of() : body(place, contents, room);
        if (place.kind() != Kind.ROOT) {
            titles.put(place.id(), scaled(head.title(), 1 / zoom));
            Box title = new Box(place.id().part("title"), Kind.TRAY, List.of(), 0, true);
            obstacles.add(new Placed(title, scaled(head.title(), 1 / zoom), place.id(), false));
        }
        keep(place, Stream.of(head.boxes(), body, listed).flatMap(List::stream).toList());
        body.stream().filter(box -> box.box().isOpenPlace()).forEach(this::layOut);
    }

    private static boolean isContent(Placed box) {
        return box.kind() != Kind.SWITCH && box.kind() != Kind.NETWORK;
    }

    private static List<Placed> ofKind(List<Placed> boxes, Kind kind) {
        return boxes.stream().filter(box -> box.kind() == kind).toList();
    }

    /// Cells lie on their stack, so the router needs only that.
    private void keep(Placed place, List<Placed> boxes) {
        List<Placed> inWorld = new ArrayList<>();
        Rect stack = new Rect(0, 0, 0, 0);
        for (Placed box : boxes) {
            inWorld.add(Inside.at(box, scaled(box.bounds(), 1 / zoom)));
            if (!stack.contains(box.bounds())) {
                obstacles.add(inWorld.getLast());
            }
            stack = Summary.is(box) ? box.bounds() : stack;
        }
        children.put(place.id(), inWorld);
    }

    /// One row at the foot, with as many networks as fit.
    private List<Placed> networkList(List<Placed> networks, Rect border) {
        List<Placed> row = new ArrayList<>();
        double x = border.x();
        for (Placed network : border.height() < 6 * LABEL ? List.<Placed>of() : networks) {
            double width = names.width(network) + Pixels.SMALL_SWATCH + 4;
            if (x + width <= border.right()) {
                row.add(Inside.at(network, new Rect(x, border.bottom() - LABEL, width, LABEL)));
                x += width + PlaceHead.PITCH;
            }
        }
        return row;
    }

    private List<Placed> body(Placed place, List<Placed> contents, Rect room) {
        if (contents.stream().allMatch(Summary::isCard)) {
            return tiles(place, contents, room).orElseGet(() -> stacks(place, contents, room));
        }
        List<Placed> body = FoldedSiteLinks.placed(withTracks(place, contents, room), room, names);
        List<Placed> cards = body.stream().filter(Summary::isCard).toList();
        if (!cards.stream().allMatch(this::holdsName)) {
            Rect area = freeArea(Inside.around(cards), body, room);
            if (body.stream().noneMatch(box -> !Summary.isCard(box) && box.bounds().overlaps(area))) {
                body.removeIf(Summary::isCard);
                body.addAll(stacks(place, cards, area));
            }
        }
        return body;
    }

    /// The cards are listed in the design's order, whichever columns they have at 100 %.
    private List<Placed> stacks(Placed place, List<Placed> cards, Rect area) {
        Map<BoxId, Integer> order = new HashMap<>();
        place.box().children().forEach(box -> order.put(box.id(), order.size()));
        List<Placed> sorted = cards.stream().sorted(Comparator.comparingInt(card -> order.getOrDefault(card.id(), 0))).toList();
        return Stacks.of(place.id(), sorted, area, names);
    }

    /// Extends the area of some cards to the right and downwards, as far as a row of names needs it and no other box is there.
    private static Rect freeArea(Rect cards, List<Placed> body, Rect room) {
        Rect area = cards;
        Rect wider = new Rect(cards.x(), cards.y(), Math.max(cards.width(), Math.min(90, room.right() - cards.x())), cards.height());
        for (Rect larger : List.of(wider, wider.union(new Rect(cards.x(), Math.min(cards.y() + 2 * LABEL, room.bottom()), 0, 0)))) {
            area = body.stream().anyMatch(box -> !Summary.isCard(box) && box.bounds().overlaps(larger)) ? area : larger;
        }
        return area;
    }

    private boolean holdsName(Placed card) {
        boolean isLarge = card.bounds().height() >= LOWEST_HOST && card.bounds().width() >= names.width(card) + BESIDE_NAME;
        return isLarge && zoom >= Level.SQUARES.least();
    }

    /// Keeps each card, with the PDUs in rows at the foot. Empty if a name would have no room.
    private Optional<List<Placed>> tiles(Placed place, List<Placed> cards, Rect room) {
        List<Placed> pdus = ofKind(cards, Kind.PDU);
        List<Placed> others = cards.stream().filter(card -> card.kind() != Kind.PDU).toList();
        double pitch = Pixels.LINE + 2;
        double height = room.height() - pdus.size() * pitch;
        if (others.isEmpty() || height <= 0) {
            return Optional.empty();
        }
        double left = place.kind() == Kind.RACK ? place.bounds().x() + Sizes.GUTTER * zoom : room.x() + 1;
        Rect natural = scaled(Inside.around(others), zoom);
        double width = Math.min(room.right() - 1 - left, natural.width() * 1.5);
        Rect area = new Rect(left, room.y(), width, Math.min(height - 1, natural.height() * 1.5));
        List<Placed> tiles = new ArrayList<>(Inside.scaled(others, area));
        if (!tiles.stream().allMatch(this::holdsName)) {
            return Optional.empty();
        }
        for (int i = 0; i < pdus.size(); i++) {
            tiles.add(Inside.at(pdus.get(i), new Rect(left, area.bottom() + 2 + i * pitch, width, Pixels.LINE)));
        }
        return Optional.of(tiles);
    }

    /// Moves the contents together, so that trunks have tracks right of them and above each site or rack.
    private List<Placed> withTracks(Placed place, List<Placed> contents, Rect room) {
        Rect original = place.kind() == Kind.ROOT ? arrangement.bounds() : arrangement.find(place.id()).orElseThrow().bounds();
        // The contents also get the room of the cards that the head shows.
        List<Placed> withHeadRows = arrangement.children(place.id()).stream().filter(FoldedLayout::isContent).toList();
        Rect natural = Inside.moved(Inside.around(withHeadRows), original, place.bounds());
        int tracks = place.box().cabling().tracks();
        double corridor = tracks == 0 ? 0 : (tracks + 1) * PlaceHead.PITCH;
        double left = Math.max(natural.x(), room.x());
        double right = Math.min(natural.right(), room.right() - Math.min(corridor, room.width() / 8));
        double top = Math.clamp(natural.y(), room.y(), room.centerY());
        double bottom = Math.min(room.bottom(), top + natural.height());
        List<Placed> body = new ArrayList<>();
        List<Placed> moved = Inside.scaled(contents, new Rect(left, top, Math.max(1, right - left), bottom - top));
        // Below switches, the head has already left tracks free.
        double freeFrom = room.y() - (place.box().children(Kind.SWITCH).findAny().isPresent() ? corridor : 0);
        for (Placed box : moved) {
            Rect at = box.bounds();
            double inset =
                    corridor > 0 && box.box().isOpenPlace() ? Math.clamp(corridor - gapAbove(at, moved, freeFrom), 0, at.height() / 4) : 0;
            body.add(Inside.at(box, new Rect(at.x(), at.y() + inset, at.width(), at.height() - inset)));
        }
        return body;
    }

    private static double gapAbove(Rect box, List<Placed> others, double freeFrom) {
        double lowest = freeFrom;
        for (Placed other : others) {
            lowest = other.bounds().bottom() <= box.y() ? Math.max(lowest, other.bounds().bottom()) : lowest;
        }
        return box.y() - lowest;
    }
}
