package org.quorate.layout;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.quorate.model.Diagram.Size;

/// Keeps the boxes of one container apart.
///
/// @param left least x
/// @param top  least y
/// @param gapX distance that is kept beside something new
/// @param gapY distance that is kept above and below something new
record Room(double left, double top, double gapX, double gapY) {

    /// Boxes that were dropped by hand form a row although their tops differ by less than this.
    private static final double ROW_TOLERANCE = 24;

    /// Leaves boxes where they are, but for those right of one that has grown and below it: they make room by that much.
    ///
    /// Boxes beside each other stay so by the first pass, which looks at x alone. All others are one above the other, and the
    /// second pass keeps them so where they would meet. It moves whole rows.
    ///
    /// @param before apart from each other
    /// @param now    their sizes, in the same order
    List<Rect> grown(List<Rect> before, List<Size> now) {
        // what a box has shrunk by needs no room any more
        double[] bottom = IntStream.range(0, before.size())
                .mapToDouble(i -> before.get(i).y() + Math.min(before.get(i).height(), now.get(i).height()))
                .toArray();
        Rect[] after = new Rect[before.size()];
        int[] across = order(before, Rect::x);
        for (int i = 0; i < across.length; i++) {
            Rect box = before.get(across[i]);
            double x = Math.max(left, box.x());
            for (int j = 0; j < i; j++) {
                Rect other = before.get(across[j]);
                if (box.y() < bottom[across[j]] && other.y() < bottom[across[i]]) {
                    x = Math.max(x, after[across[j]].right() + Math.min(gapX, box.x() - other.right()));
                }
            }
            Size size = now.get(across[i]);
            after[across[i]] = new Rect(x, Math.max(top, box.y()), size.width(), size.height());
        }
        List<Integer> above = new ArrayList<>();
        for (List<Integer> row : rows(before, bottom)) {
            double shift = 0;
            for (int index : row) {
                Rect box = after[index];
                for (int upper : above) {
                    Rect other = after[upper];
                    double distance = before.get(index).y() - bottom[upper];
                    if (distance >= 0 && box.x() < other.right() && other.x() < box.right()) {
                        shift = Math.max(shift, other.bottom() + Math.min(gapY, distance) - box.y());
                    }
                }
            }
            for (int index : row) {
                after[index] = after[index].moved(0, shift);
            }
            above.addAll(row);
        }
        return List.of(after);
    }

    /// Groups the indexes of boxes that are beside each other at about one height, from the top.
    private static List<List<Integer>> rows(List<Rect> boxes, double[] bottom) {
        List<List<Integer>> rows = new ArrayList<>();
        double limit = Double.NEGATIVE_INFINITY;
        for (int index : order(boxes, Rect::y)) {
            double y = boxes.get(index).y();
            if (y >= limit) {
                rows.add(new ArrayList<>());
                limit = y + ROW_TOLERANCE;
            }
            rows.getLast().add(index);
            limit = Math.min(limit, bottom[index]);
        }
        return rows;
    }

    /// Moves stored positions into the room and apart. Boxes that have outgrown their distances stay beside or below each other.
    List<Rect> apart(List<Rect> wanted) {
        double down = Math.max(0, top - wanted.stream().mapToDouble(Rect::y).min().orElse(top));
        Rect[] trimmed = wanted.stream().map(box -> box.moved(0, down)).toArray(Rect[]::new);
        for (int i = 0; i < trimmed.length; i++) {
            for (int j = 0; j < i; j++) {
                // Trimming a box for one neighbour can leave it touching another.
                if (wanted.get(i).overlaps(wanted.get(j)) && trimmed[i].grown(Math.min(gapX, gapY)).overlaps(trimmed[j])) {
                    trim(trimmed, i, j);
                }
            }
        }
        return grown(List.of(trimmed), wanted.stream().map(box -> new Size(box.width(), box.height())).toList());
    }

    /// Ends the overlap of two boxes on the axis on which it is smaller.
    private void trim(Rect[] boxes, int one, int other) {
        int first = boxes[one].x() < boxes[other].x() ? one : other;
        int upper = boxes[one].y() < boxes[other].y() ? one : other;
        double across = Math.abs(boxes[one].x() - boxes[other].x());
        double down = Math.abs(boxes[one].y() - boxes[other].y());
        if (across * boxes[upper].height() > down * boxes[first].width()) {
            boxes[first] = new Rect(boxes[first].x(), boxes[first].y(), Math.max(0, across - gapX), boxes[first].height());
        } else {
            boxes[upper] = new Rect(boxes[upper].x(), boxes[upper].y(), boxes[upper].width(), Math.max(0, down - gapY));
        }
    }

    private static int[] order(List<Rect> boxes, ToDoubleFunction<Rect> by) {
        return IntStream.range(0, boxes.size()).boxed().sorted(Comparator.comparingDouble(i -> by.applyAsDouble(boxes.get(i))))
                .mapToInt(i -> i).toArray();
    }

    /// Where something is wanted, or the free place nearest to that.
    Rect near(Rect wanted, List<Rect> taken) {
        Rect inside = new Rect(Math.max(left, wanted.x()), Math.max(top, wanted.y()), wanted.width(), wanted.height());
        return taken.stream().noneMatch(inside::overlaps) ? inside
                : free(inside, taken, place -> Math.hypot(place.x() - inside.x(), place.y() - inside.y()));
    }

    /// Returns where a dropped box stays. It yields only to firm boxes, and lines up with a neighbour that it merely grazes.
    Rect dropped(Rect wanted, List<Rect> firm, List<Rect> neighbours) {
        Rect place = near(wanted, firm);
        Rect beside = near(place, Stream.concat(firm.stream(), neighbours.stream()).toList());
        return Math.hypot(beside.x() - place.x(), beside.y() - place.y()) <= Sizes.SITE_GAP ? beside : place;
    }

    /// Moves a box out of the way of others. A card stays in its column. A site or rack goes right if that is shorter than down.
    Rect givingWay(Rect box, Box.Kind kind, Collection<Rect> taken) {
        boolean isPlace = kind == Box.Kind.SITE || kind == Box.Kind.RACK;
        Rect place = box;
        while (true) {
            Optional<Rect> obstacle = taken.stream().filter(place::overlaps).reduce(Rect::union);
            if (obstacle.isEmpty()) {
                return place;
            }
            double across = obstacle.get().right() + gapX - place.x();
            double down = obstacle.get().bottom() + gapY - place.y();
            place = isPlace && across < down ? place.moved(across, 0) : place.moved(0, down);
        }
    }

    /// The free place beside, above or below what is there that costs least.
    Rect free(Rect wanted, List<Rect> taken, ToDoubleFunction<Rect> cost) {
        double margin = Math.min(gapX, gapY) / 2;
        return taken.stream().flatMap(box -> around(box, wanted)).filter(place -> place.x() >= left && place.y() >= top)
                .filter(place -> taken.stream().noneMatch(place.grown(margin)::overlaps))
                .min(Comparator.comparingDouble(cost)).orElse(wanted);
    }

    private Stream<Rect> around(Rect box, Rect wanted) {
        double right = box.right() + gapX;
        double below = box.bottom() + gapY;
        double before = box.x() - gapX - wanted.width();
        double above = box.y() - gapY - wanted.height();
        return Stream.of(at(wanted, right, box.y()), at(wanted, box.x(), below), at(wanted, right, wanted.y()),
                at(wanted, wanted.x(), below),
                at(wanted, before, wanted.y()), at(wanted, wanted.x(), above));
    }

    private static Rect at(Rect size, double x, double y) {
        return new Rect(x, y, size.width(), size.height());
    }
}
