package org.quorate.drawing.look;

import java.util.ArrayList;
import java.util.List;
import org.quorate.drawing.scene.Scene;
import org.quorate.drawing.shape.Font;
import org.quorate.drawing.shape.Font.Weight;
import org.quorate.drawing.shape.Icon;
import org.quorate.drawing.shape.Pen;
import org.quorate.drawing.shape.Token;
import org.quorate.layout.Placed;
import org.quorate.layout.Sizes;
import org.quorate.model.Note;

/// A remark.
public final class NoteLook implements Look {

    private final Scene scene;

    public NoteLook(Scene scene) {
        this.scene = scene;
    }

    @Override
    public void draw(Placed placed, Pen pen) {
        pen.ground(Token.NOTE, Token.NOTE_LINE);
        boolean full = pen.view().isFull();
        String text = scene.topology().find(placed.id().element(), Note.class).map(Note::text).orElse("");
        Font font = Font.text(full ? 11.5 : 10, Weight.REGULAR);
        double left = full ? 30 : 6;
        double pitch = full ? Sizes.NOTE_LINE : 13;
        List<String> lines = wrapped(text, pen.width() - left - 10, font, pen);
        if (full || lines.size() * pitch + 4 > pen.height()) {
            double size = Math.min(15, pen.height() - 2);
            pen.icon(full ? 9 : 4, full ? 9 : Math.min(4, (pen.height() - size) / 2), size, Icon.NOTE, Token.NOTE_LINE);
        }
        if (!full && lines.size() * pitch + 4 > pen.height()) {
            return;
        }
        double y = full ? 21 : 13;
        for (String line : lines) {
            if (y > pen.height() - 4) {
                break;
            }
            pen.text(left, y, line, font, Token.INK, pen.width() - 4);
            y += pitch;
        }
    }

    /// Broken at blanks; a word that is too long is left to be cut.
    private static List<String> wrapped(String text, double width, Font font, Pen pen) {
        List<String> lines = new ArrayList<>();
        text.lines().forEach(paragraph -> {
            StringBuilder line = new StringBuilder();
            for (String word : paragraph.split(" ")) {
                if (!line.isEmpty() && pen.textWidth(line + " " + word, font) > width) {
                    lines.add(line.toString());
                    line.setLength(0);
                }
                line.append(line.isEmpty() ? "" : " ").append(word);
            }
            lines.add(line.toString());
        });
        return lines;
    }
}
