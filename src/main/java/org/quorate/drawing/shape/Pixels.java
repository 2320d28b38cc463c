package org.quorate.drawing.shape;

/// Sizes and distances on the screen at every level but [Level#DETAILED].
public final class Pixels {
    /// The height of a box with one line of text.
    public static final double ROW = 13;
    /// The row with the name of a host, and the row with its feeds.
    public static final double HOST_HEADER = 16;
    public static final double FEEDS = 16;
    /// The row at the foot of a host that states its condition in a what-if.
    public static final double TAG_ROW = 15;
    /// The distance between the networks and uplinks that a switch lists.
    public static final double SWITCH_ROW = 10;
    /// The row with the name of a site or rack.
    public static final double TITLE = 13;
    /// The space between the border of a box and its contents.
    public static final double PADDING = 3;
    /// The side of an icon or a mark, and the width that it takes beside a name.
    public static final double ICON = 11;
    public static final double SLOT = 13;
    /// The distance between parallel lines of the overview.
    public static final double TRACK = 4;
    /// The space below the badges of a host, which keeps them clear of the thick border of a state.
    public static final double BADGE_MARGIN = 3;
    /// The lowest box in which a thick border leaves a line of text free.
    public static final double ROOMY = 20;
    /// Below this zoom, a chip that overhangs its box would cover the next one.
    public static final double LEAST_ZOOM_FOR_CHIPS = 0.33;

    private Pixels() {
    }
}
