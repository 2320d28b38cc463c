package org.quorate.drawing.services;

import java.util.Optional;
import org.quorate.drawing.shape.Icon;
import org.quorate.drawing.shape.Token;
import org.quorate.drawing.sketch.Sketch;
import org.quorate.layout.Rect;
import org.quorate.text.Abbreviations;

/// A label in a box that tells where the resource runs, or why it does not.
///
/// @param brief the text for a chip without room for the full one
/// @param node  the node that a click fails in what-if
public record Chip(String text, String brief, Tone tone, Optional<String> node) {

    static final double HEIGHT = 18;
    private static final double PADDING = 6;
    private static final double ICON = 14;

    /// Selects the colours and the sign of a chip.
    public enum Tone {
        RUNNING(Token.CHIP, Token.MEMBER), PROMOTED(Token.MEMBER, Token.HOST), STOPPED(Token.FAILED, Token.FAILED_INK),
        ROOT_CAUSE(Token.WARNING, Token.HOST), PARTLY_STOPPED(Token.WARNING_SOFT, Token.WARNING),
        CHANGED(Token.RECOVER_SOFT, Token.RECOVER), FAILED(Token.ERROR_SOFT, Token.ERROR);

        private final Token ground;
        private final Token ink;

        Tone(Token ground, Token ink) {
            this.ground = ground;
            this.ink = ink;
        }
    }

    static Chip of(String text, Tone tone) {
        return new Chip(text, text, tone, Optional.empty());
    }

    private Optional<Icon> icon() {
        return switch (tone) {
            case PROMOTED -> Optional.of(Icon.PROMOTED);
            case ROOT_CAUSE -> Optional.of(Icon.STOPPED);
            case RUNNING, STOPPED, PARTLY_STOPPED, CHANGED, FAILED -> Optional.empty();
        };
    }

    double width() {
        return Math.ceil(2 * PADDING + (icon().isPresent() ? ICON : 0) + Sketch.width(text, Sketch.SMALL));
    }

    /// @param names shortens the node at the end of the brief text
    Chip within(double room, Abbreviations names) {
        if (width() <= room) {
            return this;
        }
        double forText = Sketch.width(brief, Sketch.SMALL) + room - new Chip(brief, brief, tone, node).width();
        String shown = node.filter(brief::endsWith).map(name -> {
            String before = brief.substring(0, brief.length() - name.length());
            return before + Sketch.fitted(name, names, Sketch.SMALL, forText - Sketch.width(before, Sketch.SMALL));
        }).orElseGet(() -> Sketch.fitted(brief, Sketch.SMALL, forText));
        return new Chip(shown, brief, tone, node);
    }

    void draw(Sketch sketch, double x, double y) {
        sketch.rounded(new Rect(x, y, width(), HEIGHT), 3, tone.ground);
        icon().ifPresent(icon -> sketch.icon(x + PADDING - 1, y + 3, 12, icon, tone.ink));
        sketch.text(x + PADDING + (icon().isPresent() ? ICON : 0), y + 13, text, Sketch.SMALL, tone.ink, x + width());
    }
}
