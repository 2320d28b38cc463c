package org.quorate.layout.cables;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.quorate.layout.Box.Kind;
import org.quorate.layout.Placed;
import org.quorate.layout.Rect;

/// Cards above each other whose cables reach the same vertical trunks on their right.
final class CardColumn {

    /// The largest distance between two cards of a column, in world units.
    private static final double LARGEST_GAP = 3000;

    private final List<Placed> neighbours;
    private final List<Placed> cards = new ArrayList<>();
    private Rect bounds;

    private CardColumn(Placed first, List<Placed> neighbours) {
        this.neighbours = neighbours;
        cards.add(first);
        bounds = first.bounds();
    }

    /// Divides the cards with ports into columns.
    ///
    /// @param contents all boxes of one place
    static List<CardColumn> of(List<Placed> contents) {
        List<Placed> cabled = contents.stream().filter(box -> !box.box().cabling().ports().isEmpty())
                .sorted(Comparator.comparingDouble((Placed box) -> box.bounds().y()).thenComparingDouble(box -> box.bounds().x())).toList();
        List<CardColumn> columns = new ArrayList<>();
        for (Placed card : cabled) {
            if (columns.stream().noneMatch(column -> column.tryToAdd(card))) {
                columns.add(new CardColumn(card, contents));
            }
        }
        return columns;
    }

    List<Placed> cards() {
        return cards;
    }

    Rect bounds() {
        return bounds;
    }

    private boolean tryToAdd(Placed card) {
        Rect last = cards.getLast().bounds();
        Rect next = card.bounds();
        if (next.x() >= last.right() || last.x() >= next.right() || next.y() < last.bottom() || next.y() > last.bottom() + LARGEST_GAP) {
            return false;
        }
        Rect before = bounds;
        bounds = bounds.union(next);
        cards.add(card);
        if (isFreeUpTo(bounds.right() + card.box().cabling().margin())) {
            return true;
        }
        cards.removeLast();
        bounds = before;
        return false;
    }

    /// Whether no other box, and no margin of one, lies between the ports and a vertical line.
    boolean isFreeUpTo(double x) {
        Rect all = new Rect(bounds.x(), bounds.y(), x - bounds.x(), bounds.height());
        for (Placed neighbour : neighbours) {
            Rect other = neighbour.footprint();
            if (!other.overlaps(all) || neighbour.kind() == Kind.NOTE || isMember(neighbour)) {
                continue;
            }
            if (neighbour.bounds().right() > bounds.right() || !neighbour.box().cabling().ports().isEmpty() || blocksACable(other)) {
                return false;
            }
        }
        return true;
    }

    private boolean isMember(Placed box) {
        return cards.stream().anyMatch(card -> card.bounds().equals(box.bounds()));
    }

    private boolean blocksACable(Rect other) {
        return cards.stream().map(Placed::bounds)
                .anyMatch(card -> other.overlaps(new Rect(card.right(), card.y(), bounds.right() - card.right() + 1, card.height())));
    }
}
