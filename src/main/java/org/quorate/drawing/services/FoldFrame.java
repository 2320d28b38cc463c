package org.quorate.drawing.services;

import java.util.List;
import org.quorate.drawing.shape.Group;
import org.quorate.drawing.shape.Token;
import org.quorate.drawing.sketch.Sketch;
import org.quorate.layout.Rect;
import org.quorate.layout.services.Fold;
import org.quorate.layout.services.ServiceLayout;

/// Frames the boxes of a fold, and counts its stacks.
record FoldFrame(Fold fold, Rect bounds) {

    private static final double ACTION = 56;

    /// Returns one frame for all boxes, or one for each box if a common frame would cover another box.
    static List<FoldFrame> of(Fold fold, ServiceLayout layout) {
        List<Rect> frames = fold.keys().stream().flatMap(key -> layout.box(key).stream())
                .map(box -> new Rect(box.x() - 9, box.y() - ServiceLayout.FOLD_MARGIN + 2, box.width() + 23,
                        box.height() + ServiceLayout.FOLD_MARGIN + 14))
                .toList();
        return frames.stream().reduce(Rect::union)
                .filter(all -> layout.boxes().values().stream().filter(all::overlaps).count() == frames.size())
                .map(List::of).orElse(frames).stream().map(bounds -> new FoldFrame(fold, bounds)).toList();
    }

    Rect header() {
        return new Rect(bounds.x(), bounds.y(), bounds.width(), ServiceLayout.FOLD_MARGIN - 4);
    }

    Group draw(boolean interactive) {
        Sketch sketch = new Sketch();
        sketch.dashedFrame(bounds, Token.VM_LINE);
        String count = "× " + fold.stacks();
        double width = Math.ceil(Sketch.width(count, Sketch.HEADING)) + 12;
        double baseline = bounds.y() + 20;
        sketch.rounded(new Rect(bounds.x() + 9, bounds.y() + 7, width, 18), 3, Token.GUEST);
        sketch.text(bounds.x() + 15, baseline, count, Sketch.HEADING, Token.HOST, bounds.right());
        double x = bounds.x() + 17 + width;
        String what = x + Sketch.width("identical stacks", Sketch.TEXT) < bounds.right() - ACTION ? "identical stacks" : "identical";
        sketch.text(x, baseline, what, Sketch.TEXT, Token.MUTED, bounds.right());
        if (interactive) {
            sketch.textBefore(bounds.right() - 9, baseline, "Expand", Sketch.TEXT, Token.ACCENT);
        }
        return sketch.group("fold " + fold.keys().getFirst() + " " + (long) bounds.x() + " " + (long) bounds.y(),
                fold.stacks() + " identical stacks",
                Group.Layer.GROUND, bounds.grown(1));
    }
}
