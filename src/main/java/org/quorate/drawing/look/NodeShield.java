package org.quorate.drawing.look;

import java.util.List;
import java.util.Optional;
import org.quorate.analysis.Facts;
import org.quorate.analysis.fencing.availability.Verdict;
import org.quorate.analysis.nodes.Node;
import org.quorate.drawing.scene.Detail;
import org.quorate.drawing.scene.ZoomedArrangement;
import org.quorate.drawing.shape.BundledFonts;
import org.quorate.drawing.shape.Font;
import org.quorate.drawing.shape.Font.Weight;
import org.quorate.drawing.shape.Group;
import org.quorate.drawing.shape.Icon;
import org.quorate.drawing.shape.Pen;
import org.quorate.drawing.shape.Pixels;
import org.quorate.drawing.shape.TextMeasure;
import org.quorate.drawing.shape.Token;
import org.quorate.drawing.shape.View;
import org.quorate.drawing.state.LevelMark;
import org.quorate.drawing.state.Shield;
import org.quorate.layout.Box;
import org.quorate.layout.Placed;
import org.quorate.layout.Rect;
import org.quorate.model.ElementId;
import org.quorate.model.FencingLevel;
import org.quorate.simulate.sweep.Assurance;

/// The shield on the card of a cluster node or remote node. It has the state that the Cluster view shows, and the fencing levels.
///
/// @param devices the fence devices behind it
public record NodeShield(Placed card, Shield shield, List<ElementId> devices) {

    private static final TextMeasure FONTS = new BundledFonts();
    private static final Font FONT = Font.text(10.5, Weight.MEDIUM);
    private static final double SIGN = 16;
    private static final double LEVEL = 11;
    private static final int MOST_LEVELS = 4;

    /// Guest nodes have no shield, because they are fenced via their host.
    static Optional<NodeShield> of(Placed card, Node node, Facts facts) {
        if (node.kind() == Node.Kind.GUEST || card.compact() || (card.kind() != Box.Kind.HOST && card.kind() != Box.Kind.VM)) {
            return Optional.empty();
        }
        List<ElementId> devices = facts.fencing().steps(node.name()).stream().flatMap(step -> step.devices().stream()).distinct()
                .flatMap(name -> facts.fencing().device(name).stream()).map(device -> device.primitive().id()).toList();
        return Optional.of(new NodeShield(card, Shield.of(node, facts), devices));
    }

    /// Returns the shield at a point of a card.
    public static Optional<NodeShield> at(double x, double y, Placed card, ZoomedArrangement seen, Facts facts) {
        boolean isShown = seen.detail().hasShield(card.kind());
        if (!isShown || y > top(card) + (SIGN + 6) * seen.view().unit()) {
            return Optional.empty();
        }
        return facts.nodes().all().stream()
                .filter(node -> card.id().element().equals(node.machine()) || card.id().element().equals(Optional.of(node.element())))
                .filter(_ -> card.id().isElement()).findFirst()
                .flatMap(node -> of(card, node, facts))
                .filter(found -> found.area(seen).contains(x, y));
    }

    /// Returns its place, and a text that names each level with its devices and its verdict.
    public Group hint(ZoomedArrangement seen) {
        return new Group(card.id().part("shield"), String.join("\n", shield.description()), Group.Layer.LABELS, area(seen), List.of());
    }

    /// Below the detailed level, the shield of a node is right of its mark.
    static Rect smallArea(Placed host, ZoomedArrangement seen) {
        double unit = seen.view().unit();
        double growth = host.kind() == Box.Kind.HOST && seen.detail().has(Detail.Extra.LARGE_NAMES) ? 3 : 1;
        return seen.markArea(host).moved((Pixels.ICON + growth) * unit, 0).grown(growth * unit);
    }

    private Rect area(ZoomedArrangement seen) {
        return seen.view().isFull() ? area(seen.view()) : smallArea(card, seen);
    }

    private static double top(Placed card) {
        return card.bounds().y() + (card.kind() == Box.Kind.HOST ? 7 : 3);
    }

    private Rect area(View view) {
        double text = hasLevels() ? Math.min(shield.levels().size(), MOST_LEVELS) * LEVEL
                : FONTS.width(words(), FONT.withSize(view.text(FONT.size()))) + 3;
        double right = card.bounds().right() - card.box().cabling().width() - 10;
        return new Rect(right - text - SIGN, top(card), text + SIGN, SIGN);
    }

    /// One device outside the levels has no number. Without a tick, it is named instead.
    private boolean hasLevels() {
        boolean isLoneDevice = shield.levels().size() == 1 && shield.levels().getFirst().way().level().isEmpty();
        return shield.state() != Shield.State.NONE && !(isLoneDevice && shield.state() == Shield.State.HAS_DEVICE)
                && shield.levels().stream().anyMatch(level -> !level.way().verdict().has(Verdict.Cause.TARGETS_UNKNOWN));
    }

    private String words() {
        return switch (shield.state()) {
            case NONE -> "no fencing";
            case UNKNOWN -> "unknown";
            case SINGLE -> "not needed";
            case HAS_DEVICE -> "has device";
            case WORKS, AS_HOST, LIMITED -> "";
        };
    }

    /// Returns the icon of a state. On a card, each one is a shield.
    public static Icon icon(Shield.State state) {
        return state == Shield.State.NONE ? Icon.NO_FENCING : state.icon;
    }

    /// Draws it on its card, and returns where it begins.
    double draw(Pen pen) {
        Rect area = area(pen.view()).moved(-card.bounds().x(), -card.bounds().y());
        Token ink = shield.state().ink;
        sign(area.x(), area.y(), SIGN, pen);
        double baseline = area.centerY() + pen.view().text(FONT.size()) * 0.36;
        if (hasLevels()) {
            levels(area.x() + SIGN, area.centerY(), baseline, pen);
        } else {
            pen.whole(area.x() + SIGN + 3, baseline, words(), FONT, ink, area.right() + 1);
        }
        return area.x();
    }

    /// Draws the shield without its levels.
    void sign(double x, double y, double size, Pen pen) {
        pen.icon(x, y, size, icon(shield.state()), shield.state().ink);
    }

    /// A broken or conditional level has its mark in place of its number.
    private void levels(double left, double middle, double baseline, Pen pen) {
        List<Shield.Level> levels = shield.levels();
        for (int i = 0; i < Math.min(levels.size(), MOST_LEVELS); i++) {
            double x = left + i * LEVEL;
            LevelMark mark = LevelMark.of(Assurance.of(levels.get(i).way().verdict()));
            if (i == MOST_LEVELS - 1 && levels.size() > MOST_LEVELS) {
                pen.textMiddle(x + LEVEL / 2 + 1, baseline, "+", FONT, Token.MUTED);
            } else if (mark == LevelMark.BROKEN || (mark == LevelMark.OPEN && shield.state() != Shield.State.UNKNOWN)) {
                pen.icon(x + 1, middle - LEVEL / 2, LEVEL, mark.icon, mark.ink);
            } else {
                String number = levels.get(i).way().level().map(FencingLevel::index).filter(index -> index.length() == 1)
                        .orElse(Integer.toString(i + 1));
                pen.textMiddle(x + LEVEL / 2 + 1, baseline, number, FONT, Token.MUTED);
            }
        }
    }
}
