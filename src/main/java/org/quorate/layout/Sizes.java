package org.quorate.layout;

/// Sizes and distances of the drawing, in world units. `org.quorate.drawing` draws by the same.
public final class Sizes {

    /// padding of sites, racks and hosts
    public static final double PADDING = 12;
    /// left of the hosts of a rack: for links and nothing else
    public static final double GUTTER = 46;
    /// above the band of fence devices: for links and nothing else
    public static final double CORRIDOR = 42;
    /// of a site or rack: name, tally
    public static final double HEADER = 28;
    /// the width of the texts in that header; lines enter right of it
    public static final double TITLE = 250;
    /// a folded container: header and one row of summary
    public static final double FOLDED = 50;
    public static final double SITE_WIDTH = 280;
    /// with something in it
    public static final double SITE_NARROWEST = 192;
    public static final double SITE_LEAST = 160;
    public static final double RACK_WIDTH = 264;
    public static final double RACK_LEAST = 180;
    public static final double HOST_WIDTH = 240;
    public static final double HOST_HEADER = 42;
    /// the lowest part of a host: supplies and memory
    public static final double PORT_ROW = 20;
    /// a row that a host keeps free for a guest that may arrive
    public static final double SPARE_ROW = 34;
    public static final double VM_WIDTH = 220;
    public static final double VM_HEADER = 36;
    public static final double COMPACT = 28;
    public static final double SERVICE = 26;
    public static final double GROUP_HEADER = 22;
    /// of power distribution units
    public static final double BAR = 24;
    /// between bars
    public static final double BAR_GAP = 6;
    public static final double LUN_ROW = 20;
    public static final double STORAGE_HEADER = 46;
    /// heading of the strip of fence devices and of the tray
    public static final double STRIP_HEADER = 22;

    static final double HOST_GAP_X = 20;
    static final double HOST_GAP_Y = 16;
    static final double VM_GAP = 8;
    static final double RACK_GAP = 26;
    static final double SITE_GAP = 48;
    static final double SERVICE_GAP = 4;

    private Sizes() {
    }

    /// The height that a host keeps below its contents.
    public static double foot(Box host) {
        return host.hasFoot() ? PORT_ROW : 3;
    }
}
