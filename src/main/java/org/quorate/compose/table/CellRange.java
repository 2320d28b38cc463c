package org.quorate.compose.table;

import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.quorate.compose.table.Table.Position;

/// A rectangle of cells.
///
/// @param anchor the corner at which the selection began
/// @param cursor the opposite corner
public record CellRange(Position anchor, Position cursor) {

    public static CellRange of(Position cell) {
        return new CellRange(cell, cell);
    }

    public int top() {
        return Math.min(anchor.row(), cursor.row());
    }

    public int bottom() {
        return Math.max(anchor.row(), cursor.row());
    }

    public int left() {
        return Math.min(anchor.column(), cursor.column());
    }

    public int right() {
        return Math.max(anchor.column(), cursor.column());
    }

    /// The bottom right corner.
    public Position end() {
        return new Position(bottom(), right());
    }

    public boolean contains(Position cell) {
        return cell.row() >= top() && cell.row() <= bottom() && cell.column() >= left() && cell.column() <= right();
    }

    /// Row by row.
    Stream<Position> cells() {
        return IntStream.rangeClosed(top(), bottom()).boxed()
                .flatMap(row -> IntStream.rangeClosed(left(), right()).mapToObj(column -> new Position(row, column)));
    }
}
