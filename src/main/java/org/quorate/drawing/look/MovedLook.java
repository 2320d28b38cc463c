package org.quorate.drawing.look;

import java.util.stream.Stream;
import org.quorate.drawing.scene.ChangedBoxes;
import org.quorate.drawing.scene.Directory;
import org.quorate.drawing.scene.Heading;
import org.quorate.drawing.scene.Scene;
import org.quorate.drawing.scene.ZoomedArrangement;
import org.quorate.drawing.shape.Font;
import org.quorate.drawing.shape.Font.Weight;
import org.quorate.drawing.shape.Pen;
import org.quorate.drawing.shape.Pixels;
import org.quorate.drawing.shape.Token;
import org.quorate.drawing.state.Standing;
import org.quorate.drawing.state.Standings;
import org.quorate.layout.Placed;
import org.quorate.layout.Sizes;

/// Draws what has moved in a what-if: the box on its new machine, and its outline on the former one.
public record MovedLook(Scene scene, Directory directory, BoxNames names, Standings now) implements Look {
    private static final Font CAPTION = Font.text(11.5, Weight.SEMI_BOLD);
    private static final double LEFT = 9;

    /// The heading is filled once the resource runs, which makes it the strongest object of the picture.
    @Override
    public void draw(Placed placed, Pen pen) {
        ZoomedArrangement seen = scene.seen(pen.view());
        ChangedBoxes.Move move = seen.changed().move(placed.id()).orElseThrow();
        boolean runs = now.of(placed.id()).filter(standing -> standing.state() != Standing.State.RECOVERED).isEmpty();
        double header = seen.children(placed).stream().mapToDouble(child -> (child.bounds().y() - placed.bounds().y()) / pen.view().unit())
                .min().orElse(pen.height());
        pen.ground(Token.RECOVER_SOFT);
        if (runs) {
            pen.pill(0, 0, pen.width(), Math.min(header, Sizes.COMPACT), pen.radius(), Token.RECOVER);
        }
        pen.strongFrame(Token.RECOVER);
        Token ink = runs ? Token.ON_FILL : Token.INK;
        String name = names.of(placed);
        if (!pen.view().isFull()) {
            Heading heading = seen.heading(placed);
            double baseline = seen.headingMiddle(placed) + 3.5;
            double right = pen.width() - Pixels.SLOT;
            String shown = heading.name().equals(name) ? names.fitted(placed, heading.font(), right - heading.left(), pen).orElse("")
                    : heading.name();
            double end = pen.text(heading.left(), baseline, shown, heading.font(), ink, right + 1);
            pen.whole(end + Heading.BEFORE_REMARK, baseline, runs ? heading.remark() : "", Heading.REMARK, ink, right);
            return;
        }
        double baseline = Math.min(header, Sizes.COMPACT) / 2 + pen.view().text(CAPTION.size()) * 0.36;
        double right = pen.width() - StandingTags.MOVE_SIGN - 6;
        String text = Stream.of(move.caption(name), move.shortCaption(name)).filter(each -> LEFT + pen.textWidth(each, CAPTION) <= right)
                .findFirst().orElseGet(() -> names.fitted(placed, CAPTION, right - LEFT, pen).orElse(""));
        double end = pen.whole(LEFT, baseline, text, CAPTION, ink, right + 1);
        if (runs && placed.isClosed() && placed.box().children().size() == 1) {
            pen.whole(end + 6, baseline, directory.name(placed.box().children().getFirst()), Heading.REMARK, ink, right);
        }
    }

    /// Draws the former seat of a box, with the pen of that seat.
    public void drawOutline(Placed seat, Pen pen) {
        pen.dashedFrame(Token.FAILED_MARK, 1);
        boolean isFull = pen.view().isFull();
        Font font = isFull ? Font.text(12.5, Weight.MEDIUM) : Heading.DETAIL;
        double left = isFull ? LEFT : Pixels.PADDING + 1;
        double middle = Math.min(pen.height(), isFull ? Sizes.COMPACT : Pixels.ROOMY) / 2;
        names.fitted(seat, font, pen.width() - 2 * left, pen)
                .ifPresent(name -> pen.whole(left, middle + font.size() * 0.35, name, font, Token.FAILED_INK, pen.width()));
    }
}
