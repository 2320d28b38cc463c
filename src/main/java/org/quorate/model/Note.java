package org.quorate.model;

/// A remark on the drawing. It has no effect on anything.
public record Note(ElementId id, String name, String text) implements Element {

    /// Returns what a picture shows: the text, or else the name, which is all that some notes of earlier releases have.
    public String shownText() {
        return text.isBlank() ? name : text;
    }
}
