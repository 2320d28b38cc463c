package org.quorate.app.mode;

/// The words that accompany a diagram in a presentation or on a slide.
///
/// @param detail is written smaller
public record Caption(String text, String detail) {

    public static final Caption NONE = new Caption("", "");
}
