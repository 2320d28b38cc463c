package org.quorate.drawing.scene;

import java.util.List;
import org.quorate.layout.Box;
import org.quorate.layout.Box.Kind;
import org.quorate.layout.BoxId;
import org.quorate.layout.Cable;
import org.quorate.layout.Cabling;
import org.quorate.layout.Lead;
import org.quorate.layout.Placed;
import org.quorate.layout.Rect;
import org.quorate.text.Ranges;

/// Creates and recognises the boxes that exist only in a [FoldedLayout]. Like the tray, they stand for no object of their own.
///
/// A stack names alike cards, whose cells lie on it. A bundle card has one port for each switch to which the cards of a place are cabled.
public final class Summary {

    /// The height of a row of text, in pixels.
    public static final double ROW = 11;

    private static final String BUNDLES = "cables";

    private Summary() {
    }

    /// @param rows of text above the cells
    static Placed stack(BoxId place, int number, List<Placed> members, int rows, Rect bounds) {
        return new Placed(new Box(place.part("stack " + number), Kind.TRAY, boxes(members), rows, true), bounds, place, true);
    }

    /// @param named the cards that a heading names; empty: the cables are those of the whole place
    static Placed bundles(BoxId place, List<Lead> leads, List<Placed> named, Rect bounds) {
        Cabling cabling = new Cabling(leads, List.of(), 0, 0, 0);
        return new Placed(new Box(place.part(BUNDLES), Kind.TRAY, boxes(named), named.isEmpty() ? 0 : 1, true, cabling, false), bounds,
                place, true);
    }

    private static List<Box> boxes(List<Placed> cards) {
        return cards.stream().map(Placed::box).toList();
    }

    public static boolean is(Placed placed) {
        return placed.kind() == Kind.TRAY && placed.compact();
    }

    /// Whether a card is reduced to a cell of a stack, or to a row with its name.
    public static boolean isReduced(Placed placed) {
        return placed.compact() && isCard(placed);
    }

    static boolean isCard(Placed placed) {
        return placed.kind() == Kind.HOST || placed.kind() == Kind.STORAGE || placed.kind() == Kind.PDU
                || placed.kind() == Kind.QUORUM_DEVICE;
    }

    /// Returns `20 × ring0`.
    public static String label(Lead bundle) {
        List<String> networks = bundle.cables().stream().map(Cable::label).distinct().toList();
        return bundle.cables().size() + " × " + String.join(", ", networks);
    }

    /// Returns the name of one card, or the range of the names of several.
    public static String range(List<String> names) {
        return names.size() == 1 ? names.getFirst() : Ranges.compact(names);
    }
}
