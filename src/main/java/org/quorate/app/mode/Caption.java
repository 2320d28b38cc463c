package org.quorate.app.mode;

/// The words that accompany a diagram in a presentation or on a slide.
///
/// @param moves  what has moved where
/// @param detail is written smaller
public record Caption(String text, String moves, String detail) {

    public static final Caption NONE = new Caption("", "");

    public Caption(String text, String detail) {
        this(text, "", detail);
    }

    public Caption withDetail(String other) {
        return new Caption(text, moves, other);
    }
}
