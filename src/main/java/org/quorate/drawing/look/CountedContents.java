package org.quorate.drawing.look;

import java.util.List;
import org.quorate.drawing.scene.Directory;
import org.quorate.drawing.scene.Summary;
import org.quorate.drawing.scene.ZoomedArrangement;
import org.quorate.drawing.shape.Ink;
import org.quorate.drawing.shape.Pen;
import org.quorate.drawing.shape.Token;
import org.quorate.layout.Box.Kind;
import org.quorate.layout.Placed;
import org.quorate.layout.Rect;

/// Draws a bar for each VM and service that an overview only counts, so that a large host or tray does not look empty.
final class CountedContents {
    /// In pixels: the least free height of a box, the least height of a bar, and the margin around all bars.
    private static final double LEAST_ROOM = 4 * Summary.ROW;
    private static final double LEAST_HEIGHT = 5;
    private static final double MARGIN = 4;
    private static final double SHARE = 0.3;

    private CountedContents() {
    }

    /// Draws nothing in a box that is small, or has anything else below its heading.
    static void draw(Placed box, ZoomedArrangement seen, Directory directory, Pen pen) {
        boolean isBare = !box.isClosed() && seen.children(box).isEmpty() && seen.departed(box).isEmpty() && seen.listedPorts(box).isEmpty()
                && !seen.changed().tagged().containsKey(box.id());
        List<Placed> contents = seen.arrangement().children(box.id());
        if (!seen.detail().isOverview() || !isBare || contents.isEmpty()) {
            return;
        }
        double top = 2 * seen.headingMiddle(box) + MARGIN;
        Rect room = new Rect(MARGIN, top, pen.width() - 2 * MARGIN, pen.height() - top - MARGIN);
        Rect all = contents.stream().map(Placed::bounds).reduce(Rect::union).orElseThrow();
        double lowest = contents.stream().mapToDouble(child -> child.bounds().height()).min().orElseThrow();
        double height = Math.min(room.height(), all.height() * pen.view().zoom());
        if (room.height() < LEAST_ROOM || lowest * height / all.height() < LEAST_HEIGHT) {
            return;
        }
        for (Placed child : contents) {
            Rect at = child.bounds().mapped(all, new Rect(room.x(), room.y(), room.width(), height));
            Token colour = child.kind() == Kind.VM ? RoleLook.of(child.box(), directory).ink() : Token.SVC;
            pen.fill(at.x(), at.y(), at.width(), at.height(), Ink.faded(colour, Token.HOST, SHARE));
        }
    }
}
