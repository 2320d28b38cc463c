package org.quorate.drawing.look;

import org.quorate.drawing.shape.Pen;
import org.quorate.drawing.shape.Pixels;
import org.quorate.drawing.shape.Token;
import org.quorate.drawing.state.ChangeList;
import org.quorate.drawing.state.Standing;
import org.quorate.layout.Placed;

/// Draws the list of changes beside an overview. Each section has the sign and the colour of its boxes.
public record ChangeListLook(ChangeList list) implements Look {
    private static final double BASELINE = 10;

    @Override
    public void draw(Placed placed, Pen pen) {
        pen.ground(Token.HOST, Token.HOST_LINE);
        double top = 0;
        for (ChangeList.Section section : list.sections()) {
            Standing.State state = section.change().state();
            top += ChangeList.PADDING;
            pen.icon(ChangeList.PADDING, top + 0.5, Pixels.ICON, state.icon(), state.ink());
            pen.whole(ChangeList.PADDING + ChangeList.SIGN, top + BASELINE, section.change().title(), ChangeList.TITLE, state.ink(),
                    pen.width());
            top += ChangeList.ROW;
            for (String line : section.lines()) {
                pen.whole(ChangeList.PADDING, top + BASELINE, line, ChangeList.TEXT, Token.INK, pen.width());
                top += ChangeList.ROW;
            }
        }
    }
}
