package org.quorate.drawing.look;

import java.util.List;
import org.quorate.drawing.scene.Directory;
import org.quorate.drawing.scene.Scene;
import org.quorate.drawing.scene.Unplaced;
import org.quorate.drawing.shape.Font;
import org.quorate.drawing.shape.Font.Weight;
import org.quorate.drawing.shape.Icon;
import org.quorate.drawing.shape.Pen;
import org.quorate.drawing.shape.Token;
import org.quorate.layout.Box;
import org.quorate.layout.BoxId;
import org.quorate.layout.Placed;

/// The headings over the fence devices and over what runs nowhere.
public final class StripLook implements Look {

    private final Scene scene;
    private final Unplaced unplaced;

    public StripLook(Scene scene, Directory directory) {
        unplaced = directory.unplaced();
        this.scene = scene;
    }

    @Override
    public void draw(Placed placed, Pen pen) {
        if (placed.kind() == Box.Kind.TRAY) {
            boolean isIntended = unplaced.hasOnlyDisabled(placed.box());
            heading(unplaced.heading(placed.box()), unplaced.remark(placed.box()), isIntended ? Icon.STOPPED : Icon.REFUSED,
                    isIntended ? Token.MUTED : Token.WARNING, 13, pen);
        } else if (placed.id().part().startsWith("together")) {
            frame(placed, pen);
        } else if (placed.parent().equals(BoxId.ROOT)) {
            band(placed, pen);
        }
    }

    /// The heading of fence devices stands below them: above, links have the room.
    private static void band(Placed band, Pen pen) {
        boolean framed = band.box().all().anyMatch(box -> box.id().part().startsWith("together"));
        heading("Fence devices", "isolate failed nodes" + (framed ? "; devices joined by + must all succeed" : ""), Icon.FENCE_DEVICE, Token.FENCE, pen.height() - 5, pen);
    }

    private static void heading(String heading, String remark, Icon icon, Token kind, double baseline, Pen pen) {
        pen.icon(2, baseline - 12, 15, icon, kind);
        double x = pen.whole(22, baseline, heading, Font.text(11.5, Weight.SEMI_BOLD), Token.INK, pen.width());
        pen.whole(x + 8, baseline, remark, Font.text(10, Weight.REGULAR), Token.MUTED, pen.width());
    }

    /// Around devices that must all succeed, with a plus between them.
    private void frame(Placed frame, Pen pen) {
        List<Placed> devices = scene.seen(pen.view()).children(frame);
        pen.border(Token.FENCE);
        double unit = pen.view().unit();
        for (int i = 1; i < devices.size(); i++) {
            double gap = (devices.get(i).bounds().x() - devices.get(i - 1).bounds().right()) / unit;
            double x = (devices.get(i).bounds().x() - frame.bounds().x()) / unit - gap / 2;
            double y = (devices.get(i).bounds().centerY() - frame.bounds().y()) / unit;
            if (pen.view().isFull() && gap > 6) {
                pen.textMiddle(x, y + 4.5, "+", Font.text(13, Weight.BOLD), Token.FENCE);
            } else if (gap > 6) {
                // the letter would touch both
                pen.fill(x - 2.5, y - 0.5, 5, 1, Token.FENCE);
                pen.fill(x - 0.5, y - 2.5, 1, 5, Token.FENCE);
            }
        }
    }
}
