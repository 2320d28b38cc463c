package org.quorate.drawing;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jgrapht.alg.util.UnionFind;
import org.quorate.drawing.shape.DisplayList;
import org.quorate.drawing.shape.Group;
import org.quorate.drawing.shape.Shape;
import org.quorate.layout.Rect;

/// Follows the lines of a display list as a reader does, who knows nothing but their shapes.
///
/// Two lines belong together where they form a corner or share a dot. A vertical line continues beyond a short gap through which a
/// horizontal line passes. Any other contact is ambiguous.
final class LineReader {

    private static final double LARGEST_GAP = 20;
    private static final double LARGEST_GAP_PX = 8;
    private static final double TOUCH = 1;
    private static final double ROUNDING = 1e-6;

    private final double largestGap;
    private final List<Rect> lines = new ArrayList<>();
    private final List<Rect> dots = new ArrayList<>();
    private final List<String> ambiguities = new ArrayList<>();
    private final UnionFind<Integer> joined = new UnionFind<>(new HashSet<>());

    LineReader(DisplayList list) {
        largestGap = Math.max(LARGEST_GAP, LARGEST_GAP_PX / list.view().zoom());
        for (Group group : list.groups()) {
            for (Shape shape : group.layer() == Group.Layer.LINKS ? group.shapes() : List.<Shape>of()) {
                if (shape instanceof Shape.Line line) {
                    joined.addElement(lines.size());
                    lines.add(new Rect(line.x1(), line.y1(), 0, 0).union(new Rect(line.x2(), line.y2(), 0, 0)));
                } else if (shape instanceof Shape.Card dot) {
                    dots.add(new Rect(dot.rect().centerX(), dot.rect().centerY(), 0, 0).grown(TOUCH));
                }
            }
        }
        for (int i = 0; i < lines.size(); i++) {
            for (int j = 0; j < i; j++) {
                relate(i, j);
            }
        }
    }

    private void relate(int i, int j) {
        Rect one = lines.get(i);
        Rect other = lines.get(j);
        if (one.grown(TOUCH).overlaps(other.grown(TOUCH))) {
            joined.union(i, j);
            boolean isCorner = ends(one).stream().anyMatch(end -> ends(other).stream().anyMatch(end.grown(ROUNDING)::overlaps));
            if (!isCorner && dots.stream().noneMatch(dot -> dot.overlaps(one) && dot.overlaps(other))) {
                ambiguities.add(one + " touches " + other);
            }
        } else if (one.width() == 0 && other.width() == 0 && one.x() == other.x()) {
            double top = Math.min(one.bottom(), other.bottom());
            Rect gap = new Rect(one.x(), top, 0, Math.max(one.y(), other.y()) - top);
            if (gap.height() <= largestGap && lines.stream().anyMatch(line -> line.height() == 0 && line.overlaps(gap))
                    && ends(gap).stream().noneMatch(this::isCorner)) {
                joined.union(i, j);
            }
        }
    }

    private boolean isCorner(Rect end) {
        return lines.stream().anyMatch(line -> line.height() == 0 && line.width() > 0 && line.overlaps(end.grown(ROUNDING)))
                && dots.stream().noneMatch(end::overlaps);
    }

    static List<Rect> ends(Rect line) {
        return List.of(new Rect(line.x(), line.y(), 0, 0), new Rect(line.right(), line.bottom(), 0, 0));
    }

    List<Rect> lines() {
        return lines;
    }

    List<String> ambiguities() {
        return ambiguities;
    }

    /// Returns all lines that belong together with a line that touches an area.
    List<Rect> from(Rect area) {
        Set<Integer> groups = new HashSet<>();
        for (int i = 0; i < lines.size(); i++) {
            if (lines.get(i).overlaps(area)) {
                groups.add(joined.find(i));
            }
        }
        List<Rect> reached = new ArrayList<>();
        for (int i = 0; i < lines.size(); i++) {
            if (groups.contains(joined.find(i))) {
                reached.add(lines.get(i));
            }
        }
        return reached;
    }
}
