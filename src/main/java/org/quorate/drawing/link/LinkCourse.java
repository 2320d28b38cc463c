package org.quorate.drawing.link;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.quorate.drawing.scene.Link;
import org.quorate.drawing.shape.View;
import org.quorate.layout.BoxId;
import org.quorate.model.Diagram;
import org.quorate.model.Diagram.Point;
import org.quorate.model.Diagram.Spot;

/// What somebody has decided of a line's way: further bends, and lanes. A bend divides a part in two, with a third between them that has no
/// length until one of the two goes to another lane.
///
/// @param bends where they are, counted in the parts that the line has by itself: 1.4 is 40 % along its second part
/// @param lanes how far each inner part is moved, those that the bends have made among them; empty: none is
public record LinkCourse(List<Double> bends, List<Integer> lanes) {

    /// The line finds its way by itself.
    public static final LinkCourse NONE = new LinkCourse(List.of(), List.of());

    /// A bend is kept away from the corners.
    private static final double LEAST_SHARE = 0.02;

    public LinkCourse {
        bends = bends.stream().sorted().toList();
        lanes = lanes.stream().allMatch(lane -> lane == 0) ? List.of() : List.copyOf(lanes);
    }

    public static LinkCourse of(BoxId link, Diagram diagram) {
        Optional<Spot> spot = link.element().flatMap(diagram::spot);
        return new LinkCourse(spot.map(Spot::bends).map(lines -> lines.getOrDefault(Lanes.name(link), List.of())).orElse(List.of()),
                spot.map(Spot::lanes).map(lines -> lines.getOrDefault(Lanes.name(link), List.of())).orElse(List.of()));
    }

    /// The line where the diagram has it. Lanes count for a line that has as many parts as when it was moved.
    Link placed(Link link, View view) {
        Link bent = link.withRoute(bent(link.route()));
        return lanes.size() == Lanes.inner(bent) ? Lanes.moved(bent, lanes, view) : bent;
    }

    private List<Point> bent(List<Point> route) {
        List<Point> all = new ArrayList<>();
        for (int part = 0; part < route.size() - 1; part++) {
            Point from = route.get(part);
            Point to = route.get(part + 1);
            all.add(from);
            for (double bend : bends) {
                if ((int) bend == part) {
                    double share = bend - part;
                    all.addAll(Collections.nCopies(2, new Point(Math.floor(from.x() + (to.x() - from.x()) * share),
                            Math.floor(from.y() + (to.y() - from.y()) * share))));
                }
            }
        }
        all.add(route.getLast());
        return all;
    }

    /// With a further bend at a place, or without the one that is there.
    ///
    /// @param link as it is drawn
    /// @param part of its route, from 0
    public LinkCourse turned(Link link, int part, Point place, View view) {
        List<Piece> pieces = pieces(link.route().size() - 1);
        List<Integer> moved = new ArrayList<>(Collections.nCopies(pieces.size(), 0));
        for (int i = 0; lanes.size() == Lanes.inner(link) && i < lanes.size(); i++) {
            moved.set(i + 1, lanes.get(i));
        }
        Piece piece = pieces.get(part);
        List<Double> next = new ArrayList<>(bends);
        if (piece.isBend()) {
            next.remove(piece.from());
            moved.remove(/* index */ part);
            // what leads to an end stays where that is
            moved.remove(/* index */ part == moved.size() - 1 ? part - 1 : part);
        } else {
            double pitch = Lanes.pitch(view);
            double from = along(link, part, link.route().get(part)) - (part == 0 ? 0 : moved.get(part - 1) * pitch);
            double to = along(link, part, link.route().get(part + 1)) - (part == moved.size() - 1 ? 0 : moved.get(part + 1) * pitch);
            if (Math.abs(to - from) < 1) {
                return this;
            }
            double share = Math.clamp((along(link, part, place) - from) / (to - from), LEAST_SHARE, 1 - LEAST_SHARE);
            next.add(Math.round((piece.from() + share * (piece.to() - piece.from())) * 1000) / 1000.0);
            moved.addAll(part + 1, List.of(0, moved.get(part)));
        }
        return new LinkCourse(next, moved.subList(1, moved.size() - 1));
    }

    private static double along(Link link, int part, Point place) {
        return Lanes.isUpright(link, part) ? place.y() : place.x();
    }

    /// A part of the line as it is drawn, by where it begins and ends on the parts that the line has by itself.
    private record Piece(double from, double to) {

        boolean isBend() {
            return from == to;
        }
    }

    /// @param drawn so many parts
    private List<Piece> pieces(int drawn) {
        List<Piece> pieces = new ArrayList<>();
        for (int part = 0; pieces.size() < drawn; part++) {
            double from = part;
            for (double bend : bends) {
                if ((int) bend == part) {
                    pieces.add(new Piece(from, bend));
                    pieces.add(new Piece(bend, bend));
                    from = bend;
                }
            }
            pieces.add(new Piece(from, part + 1));
        }
        return pieces;
    }
}
