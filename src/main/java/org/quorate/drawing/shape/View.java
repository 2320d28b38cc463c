package org.quorate.drawing.shape;

/// At which zoom a list is made.
///
/// @param zoom  1 is 100 %
/// @param spare whether machines keep a row free for what a what-if says of them
public record View(double zoom, Level level, boolean spare) {

    /// no text is smaller than this on the screen, in pixels
    private static final double LEAST_TEXT = 10;

    public static View at(double zoom) {
        return new View(zoom, Level.at(zoom), false);
    }

    /// The view after zooming; on the way out the level keeps a little longer than from a fresh start, so that it does not flicker.
    public View zoomed(double newZoom) {
        return new View(newZoom, level.next(newZoom), spare);
    }

    public View withSpare(boolean kept) {
        return new View(zoom, level, kept);
    }

    /// What a [Pen] counts in, in world units: one at 100 %, a screen pixel at every other level.
    public double unit() {
        return isFull() ? 1 : 1 / zoom;
    }

    /// The size of a text in units of a [Pen]: never too small to be read.
    public double text(double wanted) {
        return Math.max(wanted, LEAST_TEXT / zoom / unit());
    }

    public boolean isFull() {
        return level == Level.FULL;
    }
}
