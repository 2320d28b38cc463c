package org.quorate.drawing.look;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.drawing.scene.Directory;
import org.quorate.drawing.scene.NameSizes;
import org.quorate.drawing.scene.Scene;
import org.quorate.drawing.scene.Summary;
import org.quorate.drawing.shape.Pen;
import org.quorate.drawing.shape.Pixels;
import org.quorate.drawing.shape.Token;
import org.quorate.layout.Box;
import org.quorate.layout.Box.Kind;
import org.quorate.layout.BoxId;
import org.quorate.layout.Lead;
import org.quorate.layout.Placed;
import org.quorate.layout.cables.CableLine;
import org.quorate.model.Element;
import org.quorate.model.ElementId;
import org.quorate.text.Count;
import org.quorate.text.Ranges;

/// Draws stacks, their cells, cards that are reduced to a row, and bundle cards.
public record SummaryLook(Scene scene, Directory directory, BoxNames names) implements Look {

    private static final double INSET = 2;
    private static final double FRAMED = 7;

    @Override
    public void draw(Placed placed, Pen pen) {
        if (Summary.is(placed)) {
            pen.ground(Token.HOVER);
            range(placed.box(), pen);
            bundles(placed, pen);
        } else if (pen.width() <= Pixels.SQUARE) {
            pen.ground(Token.HOST, colour(placed));
        } else {
            row(placed, pen);
        }
    }

    /// Describes a stack or bundle card for a reader who does not see it.
    public String caption(Placed summary) {
        List<Lead> bundles = summary.box().cabling().ports();
        return bundles.isEmpty() ? "stack of " + Ranges.sorted(members(summary.box()))
                : Count.of(bundles.stream().mapToInt(bundle -> bundle.cables().size()).sum(), "cable");
    }

    private Token colour(Placed card) {
        ElementId id = card.id().element().orElseThrow();
        return card.kind() == Kind.HOST ? HostLook.color(directory.role(id)) : Token.HOST_LINE;
    }

    /// A row has a frame only if its name stays clear of that.
    private void row(Placed card, Pen pen) {
        Optional<String> name =
                pen.height() < Summary.ROW - 1 ? Optional.empty() : names.fitted(card, NameSizes.NAME, pen.right() - INSET, pen);
        if (name.isPresent() && pen.height() >= Pixels.LINE - 0.5 && pen.textWidth(name.get(), NameSizes.NAME) + FRAMED <= pen.width()) {
            pen.ground(Token.HOST, colour(card));
        } else {
            pen.ground(Token.HOVER);
            pen.bar(1, colour(card));
        }
        name.ifPresent(text -> pen.textMiddle(pen.right() / 2, pen.height() / 2 + 3.2, text, NameSizes.NAME, Token.INK));
    }

    private List<String> members(Box summary) {
        return summary.children().stream().map(directory::name).toList();
    }

    /// A range that is too wide continues in a second row: `r21n1` and `…20`, or `oss001` and `+14`.
    private void range(Box summary, Pen pen) {
        if (summary.rows() == 0) {
            return;
        }
        List<String> members = members(summary);
        String range = Summary.range(members);
        double right = pen.width() - 1;
        if (pen.whole(INSET, Summary.ROW - 1, range, NameSizes.NAME, Token.INK, right) > INSET) {
            return;
        }
        int ellipsis = range.lastIndexOf(Abbreviations.ELLIPSIS);
        String first = ellipsis > 0 ? range.substring(0, ellipsis) : members.getFirst();
        String rest = ellipsis > 0 ? range.substring(ellipsis) : "+" + (members.size() - 1);
        if (summary.rows() > 1 && pen.whole(INSET, Summary.ROW - 1, first, NameSizes.NAME, Token.INK, right) > INSET) {
            pen.whole(INSET, 2 * Summary.ROW - 1, rest, NameSizes.NAME, Token.INK, right);
        } else {
            pen.whole(INSET, Summary.ROW - 1, Integer.toString(members.size()), NameSizes.NAME, Token.INK, right);
        }
    }

    /// A bundle whose line found no free track names its switch instead.
    private void bundles(Placed card, Pen pen) {
        List<Lead> bundles = card.box().cabling().ports();
        if (bundles.isEmpty()) {
            return;
        }
        List<Lead> routed = scene.seen(pen.view()).cables().stream()
                .filter(line -> line.kind() != CableLine.Kind.TRUNK && line.from().equals(card.id())).map(CableLine::lead).toList();
        for (int i = 0; i < bundles.size(); i++) {
            Lead bundle = bundles.get(i);
            Token colour = directory.colours().ofAll(bundle.cables().stream().flatMap(cable -> cable.network().stream()).toList());
            double y = (card.port(i).y() - card.bounds().y()) / pen.view().unit();
            String count = Integer.toString(bundle.cables().size());
            String target = scene.topology().find(bundle.to().flatMap(BoxId::element), Element.class).map(Element::name).orElse("?");
            boolean hasLine = routed.contains(bundle);
            if (hasLine) {
                pen.fill(pen.width() - 2, y - 2, 4, 4, colour);
            }
            double right = pen.width() - 3;
            Stream.of(hasLine ? Summary.label(bundle) : count + " → " + target, count + " ×", count)
                    .filter(text -> pen.textWidth(text, NameSizes.DETAIL) <= right).findFirst()
                    .ifPresent(text -> pen.textEnd(right, y + 3.4, text, NameSizes.DETAIL, colour, 0));
        }
    }
}
