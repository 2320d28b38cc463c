package org.quorate.layout;

/// The shape that an automatic layout aims at.
///
/// @param shape           width to height
/// @param cabledPerColumn the cabled hosts that fill a column before another may begin
public record Proportions(double shape, int cabledPerColumn) {

    /// A window with its panels open. Cabled cards are easiest to read in one column.
    public static final Proportions WINDOW = new Proportions(1.5, 8);
}
