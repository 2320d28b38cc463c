package org.quorate.drawing;

/// Sizes and distances on the screen at every level but [Level#FULL].
final class Pixels {

    /// of a host: name, finding, vote
    static final double HOST_HEADER = 22;
    /// the lowest part of a host that shows its supplies
    static final double SUPPLIES = 17;
    /// The space below the badges of a host, which keeps them clear of the thick border of a state.
    static final double BADGE_MARGIN = 3;
    /// what a host keeps free at its foot in a what-if
    static final double SPARE_ROW = 19;
    /// of a virtual machine that shows what is inside: its name
    static final double GUEST_HEADER = 16;
    /// the same where its services would otherwise have no room
    static final double TIGHT_HEADER = 13;
    /// the lowest box in which a line of text stands free
    static final double LINE = 14;
    /// the lowest box in which a thick border leaves a line of text free
    static final double ROOMY = 20;
    /// a guest without a name
    static final double SQUARE = 16;
    /// between tiles
    static final double GAP = 4;
    /// from a host's edge to what is inside, behind its bar
    static final double INSET = 8;

    /// below this zoom, a chip that overhangs its box would cover the next one
    static final double LEAST_ZOOM_FOR_CHIPS = 0.33;

    private Pixels() {
    }
}
