package org.quorate.app.view.canvas.paint;

import java.util.ArrayList;
import java.util.List;
import org.quorate.layout.Rect;

/// What is left to be seen of a ground on which things stand. Without a graphics card a frame's time goes into filling pixels, and canvas,
/// site, rack and host would each fill the same ones.
final class Uncovered {

    private Uncovered() {
    }

    /// The ground without the covers, in rectangles that do not overlap.
    static List<Rect> parts(Rect ground, List<Rect> covers) {
        List<Rect> parts = new ArrayList<>();
        collect(ground, covers, parts);
        return parts;
    }

    private static void collect(Rect ground, List<Rect> covers, List<Rect> parts) {
        if (ground.width() <= 0 || ground.height() <= 0) {
            return;
        }
        List<Rect> here = new ArrayList<>(covers);
        here.removeIf(cover -> !cover.overlaps(ground));
        if (here.isEmpty()) {
            parts.add(ground);
            return;
        }
        // covers come row by row, so the middle one halves the work
        Rect cover = here.remove(here.size() / 2);
        double top = Math.max(ground.y(), cover.y());
        double bottom = Math.min(ground.bottom(), cover.bottom());
        collect(new Rect(ground.x(), ground.y(), ground.width(), top - ground.y()), here, parts);
        collect(new Rect(ground.x(), top, cover.x() - ground.x(), bottom - top), here, parts);
        collect(new Rect(cover.right(), top, ground.right() - cover.right(), bottom - top), here, parts);
        collect(new Rect(ground.x(), bottom, ground.width(), ground.bottom() - bottom), here, parts);
    }
}
