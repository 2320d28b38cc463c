package org.quorate.drawing;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.quorate.analysis.Facts;
import org.quorate.drawing.Font.Weight;
import org.quorate.layout.Box.Kind;
import org.quorate.layout.Placed;
import org.quorate.model.Element;
import org.quorate.model.Topology;

/// Measures names in the smallest font, so that a layout in pixels can leave room for them.
final class NameSizes {

    static final Font NAME = Font.text(10, Weight.SEMI_BOLD);
    static final Font DETAIL = Font.text(10, Weight.MEDIUM);

    private static final TextMeasure FONTS = new BundledFonts();

    private final Topology topology;
    private final Facts facts;
    private @Nullable Directory directory;

    NameSizes(Topology topology, Facts facts) {
        this.topology = topology;
        this.facts = facts;
    }

    static double width(String text, Font font) {
        return Math.ceil(FONTS.width(text, font));
    }

    double width(Placed placed) {
        return width(name(placed), NAME);
    }

    /// Divides a name into two rows that fit a width, between words if possible. Empty if it fits into one row, or not into two.
    static List<String> twoRows(String name, double width) {
        List<String> rows = List.of();
        for (int at = 1; at < name.length() && width(name, NAME) > width && width(name.substring(0, at), NAME) <= width; at++) {
            boolean isBetweenWords = !Character.isLetterOrDigit(name.charAt(at - 1))
                    || Character.isDigit(name.charAt(at)) != Character.isDigit(name.charAt(at - 1));
            boolean fits = !Character.isLowSurrogate(name.charAt(at)) && width(name.substring(at), NAME) <= width;
            if (fits && (rows.isEmpty() || isBetweenWords)) {
                rows = List.of(name.substring(0, at), name.substring(at));
            }
        }
        return rows;
    }

    String name(Placed placed) {
        return placed.kind() == Kind.HOST ? BoxNames.of(placed.box(), topology, directory())
                : topology.find(placed.id().element(), Element.class).map(Element::name).orElse("");
    }

    /// Returns a key that is equal for cards of one kind and role.
    List<Object> likeness(Placed card) {
        return card.kind() == Kind.HOST ? List.of(card.kind(), directory().role(card.id().element().orElseThrow())) : List.of(card.kind());
    }

    private synchronized Directory directory() {
        if (directory == null) {
            directory = new Directory(facts);
        }
        return directory;
    }
}
