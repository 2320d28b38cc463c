package org.quorate.app.mode;

import java.util.List;

/// The words that accompany a diagram in a presentation or on a slide.
///
/// @param moves  what has moved where
/// @param detail is written smaller
public record Caption(String text, List<String> moves, String detail) {

    public static final Caption NONE = new Caption("", "");

    public Caption {
        moves = List.copyOf(moves);
    }

    public Caption(String text, String detail) {
        this(text, List.of(), detail);
    }

    public Caption withDetail(String other) {
        return new Caption(text, moves, other);
    }
}
