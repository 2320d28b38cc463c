package org.quorate.drawing.shape;

import org.quorate.layout.Rect;

/// The colours of a theme.
public enum Palette {

    LIGHT, DARK, HIGH_CONTRAST,
    /// light, with white in place of the large grounds
    PRINT;

    public Rgb color(Token token) {
        return switch (this) {
            case LIGHT -> token.light();
            case DARK -> token.dark();
            case HIGH_CONTRAST -> token.highContrast();
            case PRINT -> isLargeGround(token) ? Token.HOST.light() : token.light();
        };
    }

    private static boolean isLargeGround(Token token) {
        return token == Token.CANVAS || token == Token.SITE || token == Token.RACK;
    }

    public Rgb color(Ink ink) {
        return switch (ink) {
            case Token token -> color(token);
            // nothing is translucent in high contrast
            case Ink.Blend blend when this == HIGH_CONTRAST -> color(blend.token());
            // on a dark site a line needs more of its colour to keep a contrast of 3 to 1
            case Ink.Blend(Token token, Token ground, double share) when this == DARK && ground == Token.SITE ->
                color(token).over(color(ground), Math.max(share, 0.6));
            case Ink.Blend(Token token, Token ground, double share) -> color(token).over(color(ground), share);
        };
    }

    /// A line as this theme draws it: in high contrast one that steps back is thin, since nothing is pale.
    public Shape.Line line(Shape.Line line) {
        return this != HIGH_CONTRAST || line.ink() instanceof Token ? line : Shape.Line.solid(line.x1(), line.y1(), line.x2(), line.y2(), line.ink(), 1);
    }

    /// The width of a border in screen pixels. High contrast makes it thick, but not on low parts or from afar, where it would meet the texts.
    public double border(Rect around, double px, double zoom) {
        boolean thick = this == HIGH_CONTRAST && around.height() * zoom >= Pixels.ROOMY && zoom >= View.LEAST_FULL;
        return Math.max(px, thick ? 2 : 1);
    }
}
