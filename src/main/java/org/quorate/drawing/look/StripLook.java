package org.quorate.drawing.look;

import java.util.List;
import org.quorate.drawing.scene.Scene;
import org.quorate.drawing.shape.Font;
import org.quorate.drawing.shape.Font.Weight;
import org.quorate.drawing.shape.Icon;
import org.quorate.drawing.shape.Level;
import org.quorate.drawing.shape.Pen;
import org.quorate.drawing.shape.Pixels;
import org.quorate.drawing.shape.Token;
import org.quorate.drawing.shape.View;
import org.quorate.layout.Box;
import org.quorate.layout.Placed;
import org.quorate.model.Term;

/// The headings over the fence devices and over what runs nowhere.
public final class StripLook implements Look {

    private final Scene scene;

    public StripLook(Scene scene) {
        this.scene = scene;
    }

    @Override
    public void draw(Placed placed, Pen pen) {
        if (placed.kind() == Box.Kind.TRAY) {
            heading(notPlaced(placed, pen), "resources that the cluster would not start on any node", Icon.REFUSED, Token.WARNING, pen.view().isFull() ? 13 : 10, pen);
        } else if (placed.id().part().startsWith("together")) {
            frame(placed, pen);
        } else if (scene.arrangement().find(placed.parent()).filter(parent -> parent.kind() == Box.Kind.FENCE_STRIP).isEmpty()) {
            band(placed, pen);
        }
    }

    /// Where its tiles have no room, the heading says what they are.
    private String notPlaced(Placed tray, Pen pen) {
        List<Box> all = tray.box().children();
        if (all.isEmpty() || !scene.seen(pen.view()).children(tray).isEmpty()) {
            return "Not placed";
        }
        return all.getFirst().id().element().filter(_ -> all.size() == 1).flatMap(scene.topology()::find)
                .map(element -> "Not placed: " + element.name())
                .filter(words -> 2 + pen.textWidth(words, Font.text(10.5, Weight.SEMI_BOLD)) <= pen.width())
                .orElse("Not placed: " + all.size());
    }

    /// Whether a band of fence devices is drawn as one box, which stands for them all.
    public boolean isOne(Placed band, View view) {
        return band.kind() == Box.Kind.FENCE_STRIP && view.level() == Level.NAMES && band.bounds().height() / view.unit() >= Pixels.ROOMY
                && scene.arrangement().find(band.parent()).filter(parent -> parent.kind() == Box.Kind.FENCE_STRIP).isEmpty()
                && scene.seen(view).children(band).isEmpty();
    }

    /// The heading of fence devices stands below them: above, links have the room.
    private void band(Placed band, Pen pen) {
        long count = band.box().all().filter(box -> box.kind() == Box.Kind.FENCE_DEVICE).count();
        if (pen.view().isFull()) {
            boolean framed = band.box().all().anyMatch(box -> box.id().part().startsWith("together"));
            heading("Fence devices", "isolate failed nodes" + (framed ? "; devices joined by + must all succeed" : ""), Icon.FENCE_DEVICE, Token.FENCE, pen.height() - 5, pen);
        } else if (isOne(band, pen.view())) {
            asOne(count, pen);
        } else if (pen.view().level() != Level.MAP && pen.height() >= 12) {
            if (pen.view().level() == Level.SQUARES) {
                // links end here
                double width = pen.textWidth(Term.FENCE_DEVICE.counted(count), Font.text(10.5, Weight.SEMI_BOLD)) + 5;
                pen.fill(0, pen.height() / 2 - 6, Math.min(width, pen.width()), 12, Token.CANVAS);
            }
            heading(Term.FENCE_DEVICE.counted(count), "", Icon.FENCE_DEVICE, Token.FENCE,
                    pen.view().level() == Level.SQUARES ? pen.height() / 2 + 4 : pen.height(), pen);
        }
    }

    /// Devices that have no room for their names are one box.
    private static void asOne(long count, Pen pen) {
        double middle = pen.height() / 2;
        // without a ground: links run along its head
        pen.border(Token.FENCE);
        pen.icon(8, middle - 7, 14, Icon.FENCE_DEVICE, Token.FENCE);
        pen.whole(26, middle + 3.8, Term.FENCE_DEVICE.counted(count), Font.text(10.5, Weight.SEMI_BOLD), Token.INK, pen.right() - 4);
    }

    private static void heading(String heading, String remark, Icon icon, Token kind, double baseline, Pen pen) {
        double left = 2;
        if (pen.view().isFull()) {
            pen.icon(2, baseline - 12, 15, icon, kind);
            left = 22;
        }
        double x = pen.whole(left, baseline, heading, Font.text(pen.view().isFull() ? 11.5 : 10.5, Weight.SEMI_BOLD), Token.INK, pen.width());
        pen.whole(x + 8, baseline, remark, Font.text(10, Weight.REGULAR), Token.MUTED, pen.width());
    }

    /// Around devices that must all succeed, with a plus between them.
    private void frame(Placed frame, Pen pen) {
        List<Placed> devices = scene.seen(pen.view()).children(frame);
        if (pen.view().level().compareTo(Level.OVERVIEW) < 0) {
            return;
        }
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
