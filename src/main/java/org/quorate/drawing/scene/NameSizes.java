package org.quorate.drawing.scene;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.quorate.analysis.Facts;
import org.quorate.drawing.shape.BundledFonts;
import org.quorate.drawing.shape.Font;
import org.quorate.drawing.shape.Font.Weight;
import org.quorate.drawing.shape.Pixels;
import org.quorate.drawing.shape.TextMeasure;
import org.quorate.drawing.shape.View;
import org.quorate.layout.Box.Kind;
import org.quorate.layout.Lead;
import org.quorate.layout.Placed;
import org.quorate.model.Element;
import org.quorate.model.Topology;

/// Measures names in the smallest font, so that a layout in pixels can leave room for them.
public final class NameSizes {

    public static final Font NAME = Font.text(10, Weight.SEMI_BOLD);
    public static final Font DETAIL = Font.text(10, Weight.MEDIUM);

    private static final TextMeasure FONTS = new BundledFonts();
    /// The least distance between port labels below 100 %, in pixels, and the largest share of a card that they take.
    private static final double LEAST_PITCH = 8.9;
    private static final double LARGEST_SHARE = 0.36;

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

    /// Returns the width of a card's port labels below 100 %, in pixels; 0 if they have no room.
    public static double smallLabels(Placed card, View view) {
        List<Lead> leads = card.box().cabling().ports();
        if (view.isFull() || leads.isEmpty() || Summary.is(card)) {
            return 0;
        }
        double pitch = leads.size() == 1 ? card.bounds().height() : card.port(1).y() - card.port(0).y();
        if (pitch * view.zoom() < LEAST_PITCH || card.bounds().height() * view.zoom() < Pixels.LINE) {
            return 0;
        }
        double widest = 0;
        for (Lead lead : leads) {
            String label = card.isClosed() && card.kind() != Kind.HOST ? lead.cables().size() + " ×" : lead.cables().getFirst().label();
            double width = width(label, DETAIL) + 4;
            widest = width <= LARGEST_SHARE * card.bounds().width() * view.zoom() ? Math.max(widest, width) : widest;
        }
        return widest;
    }

    /// Divides a name into two rows that fit a width, between words if possible. Empty if it fits into one row, or not into two.
    public static List<String> twoRows(String name, double width) {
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
        return placed.kind() == Kind.HOST ? directory().name(placed.box())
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
