package org.quorate.drawing.scene;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.quorate.drawing.shape.Pixels;
import org.quorate.layout.Box.Kind;
import org.quorate.layout.Placed;
import org.quorate.layout.Rect;

/// Gives the label of each site link the size of its name in a [FoldedLayout]. The boxes beside it give way. Sizes are in pixels.
final class FoldedSiteLinks {

    /// The visible part of a site link beside its label.
    private static final double LEG = 2.5 * PlaceHead.PITCH;
    private static final double ROW = Pixels.LINE + PlaceHead.PITCH;
    private static final int MOST_ROWS_AWAY = 3;
    /// The loss that is as bad as moving a label by one pixel.
    private static final double LOSS_PER_PIXEL = 0.0002;

    private FoldedSiteLinks() {
    }

    /// A label that finds no free place is left out.
    static List<Placed> placed(List<Placed> contents, Rect room, NameSizes names) {
        List<Placed> others = new ArrayList<>(contents.stream().filter(box -> box.kind() != Kind.SITE_LINK).toList());
        List<Placed> labels = new ArrayList<>();
        for (Placed link : contents.stream().filter(box -> box.kind() == Kind.SITE_LINK).toList()) {
            double width = Math.min(names.width(link) + 8, room.width() / 3);
            Rect wanted = new Rect(link.bounds().centerX() - width / 2, link.bounds().centerY() - Pixels.LINE / 2, width, Pixels.LINE);
            candidates(wanted).filter(room::contains)
                    .filter(label -> labels.stream().noneMatch(earlier -> earlier.bounds().grown(PlaceHead.PITCH - 1).overlaps(label)))
                    .min(Comparator.comparingDouble(label -> loss(label, wanted, others))).ifPresent(label -> {
                        labels.add(Inside.at(link, label));
                        others.replaceAll(box -> Inside.at(box, without(box.bounds(), label.grown(LEG))));
                        others.removeIf(box -> area(box.bounds()) == 0);
                    });
        }
        others.addAll(labels);
        return others;
    }

    private static Stream<Rect> candidates(Rect wanted) {
        List<Rect> candidates = new ArrayList<>();
        int steps = (int) (wanted.width() / 2 / PlaceHead.PITCH);
        for (int across = -steps; across <= steps; across++) {
            for (int down = -2 * MOST_ROWS_AWAY; down <= 2 * MOST_ROWS_AWAY; down++) {
                candidates.add(wanted.moved(across * PlaceHead.PITCH, down * ROW / 2));
            }
        }
        return candidates.stream();
    }

    /// Adds the squared shares that the other boxes lose, so that a small box is spared.
    private static double loss(Rect label, Rect wanted, List<Placed> others) {
        double loss = LOSS_PER_PIXEL * (Math.abs(label.x() - wanted.x()) + 4 * Math.abs(label.y() - wanted.y()));
        for (Placed other : others) {
            loss += Math.pow(1 - area(without(other.bounds(), label.grown(LEG))) / area(other.bounds()), 2);
        }
        return loss;
    }

    private static double area(Rect rect) {
        return Math.max(0, rect.width()) * Math.max(0, rect.height());
    }

    /// Returns the largest part of a box that lies beside an area.
    private static Rect without(Rect box, Rect area) {
        if (!box.overlaps(area)) {
            return box;
        }
        Rect left = new Rect(box.x(), box.y(), area.x() - box.x(), box.height());
        Rect right = new Rect(area.right(), box.y(), box.right() - area.right(), box.height());
        Rect above = new Rect(box.x(), box.y(), box.width(), area.y() - box.y());
        Rect below = new Rect(box.x(), area.bottom(), box.width(), box.bottom() - area.bottom());
        return Stream.of(left, right, above, below).max(Comparator.comparingDouble(FoldedSiteLinks::area)).orElseThrow();
    }
}
