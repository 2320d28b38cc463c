package org.quorate.drawing.shape;

/// Sizes and distances on the screen at every level but [Level#FULL].
public final class Pixels {

    /// of a host: name, finding, vote
    public static final double HOST_HEADER = 22;
    /// the lowest part of a host that shows its supplies
    public static final double SUPPLIES = 17;
    /// The space below the badges of a host, which keeps them clear of the thick border of a state.
    public static final double BADGE_MARGIN = 3;
    /// what a host keeps free at its foot in a what-if
    public static final double SPARE_ROW = 19;
    /// of a virtual machine that shows what is inside: its name
    public static final double GUEST_HEADER = 16;
    /// the same where its services would otherwise have no room
    public static final double TIGHT_HEADER = 13;
    /// the lowest box in which a line of text stands free
    public static final double LINE = 14;
    /// the lowest box in which a thick border leaves a line of text free
    public static final double ROOMY = 20;
    /// a guest without a name
    public static final double SQUARE = 16;
    /// between tiles
    public static final double GAP = 4;
    /// from a host's edge to what is inside, behind its bar
    public static final double INSET = 8;
    /// The space for a listed network's colour, and the least space beside a switch's name.
    public static final double SMALL_SWATCH = 15;
    public static final double BESIDE_NAME = 3;

    /// below this zoom, a chip that overhangs its box would cover the next one
    public static final double LEAST_ZOOM_FOR_CHIPS = 0.33;

    private Pixels() {
    }
}
