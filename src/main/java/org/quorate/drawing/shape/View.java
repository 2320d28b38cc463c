package org.quorate.drawing.shape;

/// At which zoom a list is made.
///
/// @param zoom  1 is 100 %
/// @param isFull whether the level is [Level#DETAILED]
/// @param spare whether machines keep a row free for what a what-if says of them
/// @param shape the ratio of width to height of the canvas, which an overview may fill
public record View(double zoom, boolean isFull, boolean spare, double shape) {

    /// The zoom at which the detailed level begins, and how much later it ends on the way out.
    public static final double LEAST_FULL = 0.75;
    private static final double DELAY = 0.05;
    /// no text is smaller than this on the screen, in pixels
    private static final double LEAST_TEXT = 10;

    public static View at(double zoom) {
        return new View(zoom, zoom >= LEAST_FULL, false, 16.0 / 9);
    }

    /// The view after zooming; on the way out the level keeps a little longer than from a fresh start, so that it does not flicker.
    public View zoomed(double newZoom) {
        return new View(newZoom, newZoom >= (isFull ? LEAST_FULL * (1 - DELAY) : LEAST_FULL), spare, shape);
    }

    public View withSpare(boolean kept) {
        return new View(zoom, isFull, kept, shape);
    }

    /// The same for a canvas of another shape.
    public View in(double otherShape) {
        return new View(zoom, isFull, spare, otherShape);
    }

    /// What a [Pen] counts in, in world units: one at 100 %, a screen pixel at every other level.
    public double unit() {
        return isFull() ? 1 : 1 / zoom;
    }

    /// The size of a text in units of a [Pen]: never too small to be read.
    public double text(double wanted) {
        return Math.max(wanted, LEAST_TEXT / zoom / unit());
    }
}
