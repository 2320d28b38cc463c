package org.quorate.drawing.look;

import java.util.List;
import org.quorate.drawing.scene.NoteSpace;
import org.quorate.drawing.scene.Scene;
import org.quorate.drawing.shape.Font;
import org.quorate.drawing.shape.Font.Weight;
import org.quorate.drawing.shape.Pen;
import org.quorate.drawing.shape.Token;
import org.quorate.layout.NoteLines;
import org.quorate.layout.Placed;
import org.quorate.model.Note;

/// A remark.
public final class NoteLook implements Look {

    private static final Font FONT = Font.text(13, Weight.REGULAR);
    /// As a share of the height of a line.
    private static final double BASELINE = 0.77;
    private static final double ROUNDING = 0.05;

    private final Scene scene;

    public NoteLook(Scene scene) {
        this.scene = scene;
    }

    @Override
    public void draw(Placed placed, Pen pen) {
        pen.ground(Token.NOTE, Token.NOTE_LINE);
        boolean full = pen.view().isFull();
        String text = scene.topology().find(placed.id().element(), Note.class).map(Note::shownText).orElse("");
        Font font = full ? FONT : NoteSpace.FONT;
        double padding = full ? NoteLines.PADDING : NoteSpace.PADDING;
        double pitch = full ? NoteLines.PITCH : NoteSpace.PITCH;
        List<String> lines = NoteLines.of(text, pen.width() - 2 * padding + ROUNDING, line -> pen.textWidth(line, font));
        int shown = Math.min(lines.size(), (int) ((pen.height() - 2 * padding + ROUNDING) / pitch));
        for (int i = 0; i < shown; i++) {
            boolean isCut = i == shown - 1 && shown < lines.size();
            pen.text(padding, padding + (i + BASELINE) * pitch, lines.get(i) + (isCut ? "…" : ""), font, Token.INK, pen.width());
        }
    }
}
