package org.quorate.drawing.shape;

/// The three levels of detail of the Hardware view. A picture has one, which depends on its zoom and on the room that its names need.
public enum Level {
    /// Everything. The texts grow and shrink with their boxes.
    DETAILED,
    /// Every name and every cable, at the positions of the detailed level.
    NAMES,
    /// One line for the cables from a rack to a switch. The boxes make room for the names.
    OVERVIEW
}
