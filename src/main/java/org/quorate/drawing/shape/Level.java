package org.quorate.drawing.shape;

/// The three levels of detail of the Hardware view. A picture has one, which depends on its zoom and on the room that its names need.
public enum Level {
    /// Everything. The texts grow and shrink with their boxes.
    DETAILED("all details"),
    /// Every name and every cable, at the positions of the detailed level.
    NAMES("names and cables"),
    /// One line for the cables from a rack to a switch. The boxes make room for the names.
    OVERVIEW("overview");

    private final String words;

    Level(String words) {
        this.words = words;
    }

    /// Returns the name of the level for the user.
    public String words() {
        return words;
    }
}
