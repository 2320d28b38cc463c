package org.quorate.drawing.shape;

/// How much is drawn at a zoom. Each level is a drawing of its own; what does not fit at a legible size is left out.
public enum Level {

    /// below 15 %: stacks of hosts
    MAP(0, 0.1, "stacks of hosts"),
    /// 15 to 28 %: names of hosts, a square for each guest
    SQUARES(0.15, 0.2, "guests as squares"),
    /// 28 to 50 %: names of hosts and guests, and of what else has room
    NAMES(0.28, 0.39, "host and VM names"),
    /// 50 to 75 %: names and supplies
    OVERVIEW(0.5, 0.6, "names and power"),
    /// 75 % and more: everything
    FULL(0.75, 1, "all details");

    /// how much later a level changes on the way out
    private static final double DELAY = 0.05;

    private final double from;
    private final double typical;
    private final String shows;

    Level(double from, double typical, String shows) {
        this.from = from;
        this.typical = typical;
        this.shows = shows;
    }

    /// A zoom at which a drawing of this level looks as intended.
    public double typical() {
        return typical;
    }

    /// The zoom at which the level begins.
    public double least() {
        return from;
    }

    /// What is drawn, in a few words.
    public String shows() {
        return shows;
    }

    /// @param zoom 1 is 100 %
    public static Level at(double zoom) {
        Level level = MAP;
        for (Level candidate : values()) {
            if (zoom >= candidate.from) {
                level = candidate;
            }
        }
        return level;
    }

    /// The level for a zoom that is reached from this level: on the way out it stays a little longer, so that it does not flicker.
    public Level next(double zoom) {
        Level wanted = at(zoom);
        return wanted.ordinal() == ordinal() - 1 && zoom >= from * (1 - DELAY) ? this : wanted;
    }
}
