package org.quorate.layout;

/// An upright rectangle in world units; y grows downwards.
public record Rect(double x, double y, double width, double height) {

    public double right() {
        return x + width;
    }

    public double bottom() {
        return y + height;
    }

    public double centerX() {
        return x + width / 2;
    }

    public double centerY() {
        return y + height / 2;
    }

    public boolean contains(double px, double py) {
        return px >= x && px < right() && py >= y && py < bottom();
    }

    public boolean contains(Rect other) {
        return other.x >= x && other.y >= y && other.right() <= right() && other.bottom() <= bottom();
    }

    /// Whether the two share more than an edge.
    public boolean overlaps(Rect other) {
        return x < other.right() && other.x < right() && y < other.bottom() && other.y < bottom();
    }

    public Rect union(Rect other) {
        double left = Math.min(x, other.x);
        double top = Math.min(y, other.y);
        return new Rect(left, top, Math.max(right(), other.right()) - left, Math.max(bottom(), other.bottom()) - top);
    }

    /// Larger by a margin on each side, smaller by a negative one.
    public Rect grown(double margin) {
        return new Rect(x - margin, y - margin, width + 2 * margin, height + 2 * margin);
    }

    /// Multiplies the position and the size by a factor.
    public Rect scaled(double factor) {
        return new Rect(x * factor, y * factor, width * factor, height * factor);
    }

    /// Returns the part of one area that corresponds to this part of another.
    public Rect mapped(Rect from, Rect to) {
        double across = to.width / from.width;
        double down = to.height / from.height;
        return new Rect(to.x + (x - from.x) * across, to.y + (y - from.y) * down, width * across, height * down);
    }

    public Rect moved(double dx, double dy) {
        return new Rect(x + dx, y + dy, width, height);
    }
}
