package org.quorate.layout;

import org.quorate.model.Diagram.Point;

/// A box at its place.
///
/// @param bounds  absolute
/// @param parent  the box around it; for the root the root itself
/// @param compact whether it is drawn as one row, its children hidden
public record Placed(Box box, Rect bounds, BoxId parent, boolean compact) {

    public BoxId id() {
        return box.id();
    }

    public Box.Kind kind() {
        return box.kind();
    }

    /// Returns the same box with other bounds.
    public Placed at(Rect other) {
        return new Placed(box, other, parent, compact);
    }

    /// Its bounds, and the margin for the lines beside it.
    public Rect footprint() {
        return new Rect(bounds.x(), bounds.y(), bounds.width() + box.cabling().margin(), bounds.height());
    }

    /// Returns where a line leaves the right edge.
    ///
    /// @param index in the ports of the box's [Cabling]
    public Point port(int index) {
        if (kind() == Box.Kind.TRAY) {
            // A summary has rows of equal height: its heading, then its ports.
            double row = bounds.height() / (box.rows() + box.cabling().ports().size());
            return new Point(bounds.right(), bounds.y() + (box.rows() + index + 0.5) * row);
        }
        return new Point(bounds.right(), Math.floor(bounds.y() + box.cabling().portOffset(index, bounds.height())));
    }

    /// Whether it shows nothing of what is inside.
    public boolean isClosed() {
        return compact || box.folded();
    }
}
